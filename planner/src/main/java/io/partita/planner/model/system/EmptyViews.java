package io.partita.planner.model.system;

import io.partita.planner.model.type.CatalogForm;
import io.partita.planner.model.type.SqlType;
import java.util.List;
import java.util.stream.Stream;

/** The views of the kinds of objects that Partita does not have. Clients join them with the others. */
final class EmptyViews {
    static final List<CatalogView.Definition<?>> ALL = List.of(
            view("pg_auth_members", "roleid member"),
            view("pg_extension", "oid extnamespace").nulls(SqlType.STRING, "extname extversion"),
            view("pg_foreign_table", "ftrelid ftserver"),
            view("pg_inherits", "inhrelid inhparent inhseqno").nulls(SqlType.BOOLEAN, "inhdetachpending"),
            CatalogView.of("pg_matviews", objects -> Stream.empty())
                    .nulls(SqlType.STRING, "schemaname matviewname matviewowner definition"),
            view("pg_opclass", "oid").nulls(SqlType.STRING, "opcname").nulls(SqlType.BOOLEAN, "opcdefault"),
            view("pg_policy", "oid polrelid")
                    .nulls(SqlType.STRING, "polname polcmd polqual polwithcheck")
                    .nulls(SqlType.BOOLEAN, "polpermissive")
                    .numbers("polroles", none -> null),
            view("pg_publication", "oid").nulls(SqlType.STRING, "pubname").nulls(SqlType.BOOLEAN, "puballtables"),
            view("pg_publication_namespace", "oid pnpubid pnnspid"),
            view("pg_publication_rel", "oid prpubid prrelid")
                    .nulls(SqlType.STRING, "prqual")
                    .as(CatalogForm.VECTOR, "prattrs", none -> null),
            view("pg_range", "rngtypid rngsubtype rngmultitypid"),
            view("pg_rewrite", "oid ev_class").nulls(SqlType.STRING, "rulename ev_enabled"),
            view("pg_statistic_ext", "oid stxrelid stxnamespace stxstattarget")
                    .nulls(SqlType.STRING, "stxname")
                    .nulls(SqlType.LIST, "stxkind"),
            view("pg_trigger", "oid tgrelid tgparentid tgconstraint")
                    .nulls(SqlType.STRING, "tgname tgenabled")
                    .nulls(SqlType.BOOLEAN, "tgisinternal"));

    private EmptyViews() {}

    private static CatalogView.Definition<Object> view(String name, String numberColumns) {
        return CatalogView.of(name, objects -> Stream.empty()).nulls(SqlType.BIGINT, numberColumns);
    }
}
