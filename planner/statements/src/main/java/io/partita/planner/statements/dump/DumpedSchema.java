package io.partita.planner.statements.dump;

import io.partita.engine.api.scope.Databases;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.TableDescription;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.TypeName;
import io.partita.planner.binder.definition.RuleSpellings;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.constraint.TableIntent;
import io.partita.planner.catalog.table.DefinitionText;
import io.partita.planner.catalog.table.RuleSpelling;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.row.Hidden;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.text.StoredLiteral;
import io.partita.planner.values.type.DeclaredType;
import io.partita.planner.values.type.Domain;
import io.partita.planner.values.type.EnumType;
import io.partita.planner.values.type.UserType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * All definitions of a database as the store has them now, as statements in an order that runs.
 *
 * @param positions the statements that set the sequences
 * @param warnings what the statements do not recreate
 */
public record DumpedSchema(
        List<SqlTable> tables,
        List<String> beforeRows,
        List<String> afterRows,
        List<String> positions,
        List<String> warnings) {

    public static DumpedSchema read(SqlCatalog catalog, SessionOptions options, DumpedPart part, boolean hasRows) {
        catalog.invalidateAll();
        List<SqlTable> tables = (part.isWhole()
                        ? catalog.tableNames().stream().filter(name -> !SystemTable.contains(name))
                        : part.tables().keySet().stream().sorted())
                .map(name -> requireReadable(catalog.settled(catalog.table(name), TableIntent.READ, options), part))
                .filter(table -> !part.isWhole() || catalog.queryOf(table).isEmpty())
                .map(table -> asOrdinary(table, catalog))
                .toList();
        DumpedSequences sequences = new DumpedSequences(
                part.sequences(tables, catalog),
                tables.stream().map(table -> part.renamed(table, catalog)).toList());
        List<String> before = new ArrayList<>();
        List<String> after = new ArrayList<>();
        for (UserType type : types(catalog, tables, part)) {
            if (type instanceof Domain domain) {
                RuleSpelling spelling = new RuleSpellings(catalog, SessionOptions.Dialect.SQL).of(domain);
                before.add(domain(domain, spelling));
                after.addAll(checks(domain, spelling, hasRows));
            } else {
                before.add(enumType((EnumType) type));
            }
        }
        List<String> constraints = new ArrayList<>();
        List<String> replicas = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        before.addAll(sequences.creation());
        for (SqlTable table : tables) {
            DumpedTable dumped = new DumpedTable(table, part, catalog, sequences);
            before.addAll(dumped.creation());
            after.addAll(dumped.lateIndexes());
            constraints.addAll(dumped.constraints(hasRows));
            replicas.addAll(part.isWhole() ? dumped.replicas() : List.of());
            table.schemaWarning().ifPresent(warnings::add);
            warnings.addAll(dumped.notes());
            warnings.addAll(dumped.foreignKeysLeftOut());
            dumped.omissions(catalog.attachments(table.name())).ifPresent(warnings::add);
            dumped.localTimes().ifPresent(warnings::add);
        }
        after.addAll(constraints);
        after.addAll(
                part.isWhole()
                        ? DumpedViews.creation(
                                catalog,
                                table -> new DumpedTable(table, part, catalog, sequences),
                                hasRows,
                                warnings::add)
                        : List.of());
        after.addAll(replicas);
        if (!replicas.isEmpty()) {
            warnings.add(
                    "the dump ends with ADD REPLICA, which creates tables in other regions; remove those statements to load it into one region only");
        }
        List<String> others = part.isWhole() && catalog.databases().current().equals(Databases.DEFAULT)
                ? catalog.databases().names().stream()
                        .filter(name -> !name.equals(Databases.DEFAULT))
                        .toList()
                : List.of();
        if (!others.isEmpty()) {
            warnings.add("a dump has one database; dump each of " + String.join(", ", others)
                    + " with the property database");
        }
        return new DumpedSchema(tables, before, after, sequences.positions(), warnings);
    }

    /** Whether another reading has the same definitions. Auto scaling and sequences may have gone on. */
    boolean hasDefinitionsOf(DumpedSchema other) {
        return versions().equals(other.versions())
                && afterRows.equals(other.afterRows)
                && beforeRows.size() == other.beforeRows.size();
    }

    private Map<String, List<Object>> versions() {
        return tables.stream()
                .collect(Collectors.toMap(
                        SqlTable::name,
                        table -> List.of(
                                table.description().created(),
                                table.description().schemaStatus().version())));
    }

    /** A materialized view that is copied without its query becomes a table. */
    private static SqlTable asOrdinary(SqlTable table, SqlCatalog catalog) {
        TableDescription stored = table.description();
        return table.isMaterialized()
                ? catalog.of(new TableDescription(
                        table.definition()
                                .withSchema(table.definition().schema().withOption(TableTraits.MATERIALIZED_TAG, null)),
                        stored.status(),
                        stored.version(),
                        stored.created(),
                        stored.size(),
                        stored.indexes(),
                        stored.schemaStatus()))
                : table;
    }

    /** A dump without the rules of a table would look complete. */
    private static SqlTable requireReadable(SqlTable table, DumpedPart part) {
        boolean hasPlainKey =
                table.definition().key().attributes().stream().noneMatch(key -> Hidden.isName(key.name()));
        table.schemaWarning()
                .filter(fault -> part.purpose() == DumpedPart.Purpose.DUMP || !hasPlainKey)
                .ifPresent(fault -> {
                    throw new QueryException(QueryErrorCode.INVALID_DEFINITION, fault);
                });
        if (SystemTable.holdsDriverState(table.name())) {
            throw new QueryException(
                    QueryErrorCode.INVALID_DEFINITION,
                    "\"" + table.name()
                            + "\" belongs to the tables of a prefix; dump each prefix by itself, with the property tablePrefix");
        }
        return table.writable(Position.NONE);
    }

    /** A restored table may have the only copy of a type. */
    private static List<UserType> types(SqlCatalog catalog, List<SqlTable> tables, DumpedPart part) {
        Map<String, UserType> types =
                new TreeMap<>(part.isWhole() ? catalog.types().all() : Map.of());
        tables.forEach(table ->
                table.rules().declarations().types().values().forEach(type -> types.putIfAbsent(type.name(), type)));
        types.keySet().removeAll(part.present());
        return List.copyOf(types.values());
    }

    private static String enumType(EnumType type) {
        return "CREATE TYPE " + TypeName.quoted(type.name()) + " AS ENUM "
                + type.labels().stream().map(StoredLiteral::text).collect(Collectors.joining(", ", "(", ")"));
    }

    private static String domain(Domain domain, RuleSpelling spelling) {
        DeclaredType base = DeclaredType.of(domain.base());
        return "CREATE DOMAIN " + TypeName.quoted(domain.name()) + " AS "
                + (domain.alias() == null
                        ? DefinitionText.exactType(base, base.shown(), false)
                        : domain.alias() + (base.element() == null ? "" : "[]"))
                + (domain.isRequired() ? " NOT NULL" : "")
                + (domain.byDefault() == null
                        ? ""
                        : " DEFAULT " + spelling.ofDefault().apply(domain.byDefault()));
    }

    /** They follow the rows, as the checks of tables do, because a stored row may break them. */
    private static List<String> checks(Domain domain, RuleSpelling spelling, boolean hasRows) {
        return new TreeMap<>(domain.checks())
                .entrySet().stream()
                        .map(check -> "ALTER DOMAIN " + TypeName.quoted(domain.name()) + " ADD CONSTRAINT "
                                + RuleText.ofName(check.getKey()) + " CHECK ("
                                + spelling.ofRow().apply(check.getValue()) + ")"
                                + (hasRows ? " NOT VALID" : ""))
                        .toList();
    }
}
