package io.partita.jdbc.metadata;

import io.partita.engine.api.scope.Databases;
import io.partita.jdbc.value.TypeMapping;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.session.PostgresqlSettings;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The database that metadata describes in a dialect. The name and version of the driver are the same in all.
 *
 * @param catalog of all tables, or null if there are no catalogs
 * @param schema of all tables, or null if there are no schemas
 * @param foldsNames whether unquoted names are stored and found in lower case
 */
public record ReportedProduct(
        String name,
        ProductVersion version,
        @Nullable String catalog,
        @Nullable String schema,
        boolean foldsNames) {
    public static final ReportedProduct PARTITA =
            new ReportedProduct("Partita", ProductVersion.ofThisBuild(), null, null, false);

    private static final ReportedProduct POSTGRESQL = new ReportedProduct(
            PostgresqlSettings.PRODUCT,
            new ProductVersion(PostgresqlSettings.VERSION, PostgresqlSettings.MAJOR_VERSION, 0),
            Databases.DEFAULT,
            PostgresqlSettings.SCHEMA,
            true);

    private static final ReportedProduct WITH_SCHEMA =
            new ReportedProduct(PARTITA.name, PARTITA.version, null, PostgresqlSettings.SCHEMA, false);

    public static ReportedProduct of(TypeMapping mapping) {
        if (mapping.dialect().has(Meaning.POSTGRESQL_METADATA)) {
            return POSTGRESQL;
        }
        return mapping.namesSchema() ? WITH_SCHEMA : PARTITA;
    }

    /** The same for a connection to some database. */
    public ReportedProduct in(String database) {
        return catalog == null ? this : new ReportedProduct(name, version, database, schema, foldsNames);
    }

    /** Whether the arguments of a listing select the tables. */
    public boolean isSelectedBy(@Nullable String catalogName, @Nullable String schemaPattern) {
        return (SearchPattern.matchesNothing(catalogName) || Objects.equals(catalogName, catalog))
                && SearchPattern.matchesSchema(schemaPattern);
    }

    public Listing catalogs(Databases databases) {
        return catalog == null
                ? Listing.empty(ListingColumns.CATALOGS)
                : Listing.of(
                        ListingColumns.CATALOGS,
                        databases.names().stream()
                                .map(database -> new Object[] {database})
                                .toList());
    }

    public Listing schemas() {
        return listing(ListingColumns.SCHEMAS, schema, catalog);
    }

    private static Listing listing(ListingColumns columns, @Nullable Object... row) {
        return row[0] == null ? Listing.empty(columns) : Listing.of(columns, List.<@Nullable Object[]>of(row));
    }

    /** Gives the tables in a listing their catalog and schema. PostgreSQL's functions are not in that schema. */
    public Listing qualify(Listing listing) {
        return listing.with("TABLE_CAT", catalog)
                .with("TABLE_SCHEM", schema)
                .with("FUNCTION_SCHEM", equals(WITH_SCHEMA) ? schema : null);
    }
}
