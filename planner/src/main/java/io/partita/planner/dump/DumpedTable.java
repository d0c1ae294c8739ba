package io.partita.planner.dump;

import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSchema;
import io.partita.planner.model.catalog.DefinitionText;
import io.partita.planner.model.catalog.SqlCatalog;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.catalog.TableKeys;
import io.partita.planner.model.constraint.CatalogNotes;
import io.partita.planner.model.constraint.RuleText;
import io.partita.planner.model.constraint.TableConstraint;
import io.partita.planner.model.type.Domain;
import io.partita.planner.model.type.SqlType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The definition of one table: the statements before its rows, and those after them. */
final class DumpedTable {
    private final SqlTable table;
    private final DumpedPart part;
    private final String name;
    private final DefinitionText text;
    private final DumpedSequences sequences;

    DumpedTable(SqlTable source, DumpedPart part, SqlCatalog catalog, DumpedSequences sequences) {
        this.part = part;
        this.table = part.renamed(source, catalog);
        this.name = RuleText.ofName(table.name());
        this.sequences = sequences;
        this.text = DefinitionText.forDump(
                catalog.withCapacity(source.definition()).withName(table.name()),
                catalog.timeToLive(source.name()),
                catalog.historyDays(source.name()),
                sequences.identityOptions(table));
    }

    static String names(Collection<String> names) {
        return names.stream().map(RuleText::ofName).collect(Collectors.joining(", ", "(", ")"));
    }

    List<String> creation() {
        List<String> statements = new ArrayList<>(List.of(text.statement()));
        statements.addAll(sequences.after(table));
        CatalogNotes notes = table.rules().declarations().notes();
        new TreeMap<>(table.rules().declarations().idleIndexes())
                .forEach((index, columns) ->
                        statements.add("CREATE INDEX " + RuleText.ofName(index) + " ON " + name + " USING "
                                + Optional.ofNullable(notes.methods().get(TableKeys.indexName(index)))
                                        .filter(method -> !method.equals("BTREE"))
                                        .orElse("gin")
                                + " " + names(columns)));
        String comment = table.definition().schema().comment();
        if (comment != null) {
            statements.add("COMMENT ON TABLE " + name + " IS " + StoredLiteral.text(comment));
        }
        table.definition().columns().forEach(column -> addDetails(column, statements));
        return statements;
    }

    /** A new column takes the default and NOT NULL of its domain, which this one may have dropped. */
    private void addDetails(ColumnDefinition column, List<String> statements) {
        String columnName = RuleText.ofName(column.name());
        if (table.rules().declarations().types().get(column.name()) instanceof Domain domain) {
            String drop = "ALTER TABLE " + name + " ALTER COLUMN " + columnName + " DROP ";
            if (domain.byDefault() != null && column.byDefault() == null) {
                statements.add(drop + "DEFAULT");
            }
            if (domain.isRequired() && column.nullability() != ColumnDefinition.Nullability.NOT_NULL) {
                statements.add(drop + "NOT NULL");
            }
        }
        if (column.comment() != null) {
            statements.add(
                    "COMMENT ON COLUMN " + name + "." + columnName + " IS " + StoredLiteral.text(column.comment()));
        }
    }

    /** These come after all rows, so that duplicates from an SDK keep no row from loading. */
    List<String> uniques() {
        return text.lateUniques();
    }

    List<String> replicas() {
        return table.definition().settings().replication().others().keySet().stream()
                .map(region -> "ALTER TABLE " + name + " ADD REPLICA " + StoredLiteral.text(region))
                .toList();
    }

    /**
     * Checks and foreign keys come after all rows, so that tables may refer to each other. They do not validate the rows, because the
     * source may have rows that are older than a constraint, or that an SDK has written.
     */
    List<String> constraints(boolean hasRows) {
        Stream<String> added = table.rules().constraints().stream()
                .filter(constraint -> !(constraint instanceof TableConstraint.Unique) && !isLeftOut(constraint))
                .map(constraint -> "ALTER TABLE " + name + " ADD " + text.constraint(constraint)
                        + (hasRows && constraint.isEnforced() ? " NOT VALID" : ""));
        return Stream.concat(added, constraintComments()).toList();
    }

    private boolean isLeftOut(TableConstraint constraint) {
        return constraint instanceof TableConstraint.ForeignKey key && !part.hasParent(key.parent());
    }

    /** A warning for each foreign key whose parent is not in the dump. */
    List<String> foreignKeysLeftOut() {
        return table.rules().constraints().stream()
                .filter(this::isLeftOut)
                .map(key -> "a foreign key is left out; once its parent is there, run ALTER TABLE " + name + " ADD "
                        + text.constraint(key))
                .toList();
    }

    private Stream<String> constraintComments() {
        Map<String, String> comments = table.rules().declarations().notes().comments();
        return Stream.concat(
                        Stream.of(TableKeys.keyName(table.definition())),
                        table.rules().constraints().stream()
                                .filter(constraint -> !isLeftOut(constraint))
                                .map(TableConstraint::name))
                .flatMap(constraint -> Stream.ofNullable(comments.get(TableKeys.indexName(constraint)))
                        .map(comment -> "COMMENT ON CONSTRAINT " + RuleText.ofName(constraint) + " ON " + name + " IS "
                                + StoredLiteral.text(comment)));
    }

    /** A new table holds only instants in such columns, and a local time does not say in which zone it was meant. */
    Optional<String> localTimes() {
        return table.columns().stream()
                .filter(column -> table.isSqlTable()
                        && column.type() == SqlType.TIMESTAMPTZ
                        && !table.holdsInstants(column.name()))
                .map(column ->
                        "ALTER COLUMN %1$s TYPE TIMESTAMPTZ USING %1$s".formatted(RuleText.ofName(column.name())))
                .reduce((first, second) -> first + ", " + second)
                .map(changes -> "\"" + table.name()
                        + "\" is of release 0.3.0 and may have local times; after the load, run in the time zone of its writers: ALTER TABLE "
                        + name + " " + changes);
    }

    /** Names what the table has, and what no statement sets. */
    Optional<String> omissions(List<String> attachments) {
        TableDefinition definition = table.definition();
        List<String> lost = new ArrayList<>();
        if (!TableSchema.otherTags(definition.tags()).isEmpty()) {
            lost.add("tags");
        }
        if (definition.settings().deletionProtected()) {
            lost.add("deletion protection");
        }
        if (definition.settings().infrequentAccess()) {
            lost.add("the class STANDARD_INFREQUENT_ACCESS");
        }
        lost.addAll(attachments);
        return lost.isEmpty()
                ? Optional.empty()
                : Optional.of("\"" + table.name() + "\" has settings that SQL cannot express: "
                        + String.join(", ", lost) + "; set them with an SDK after the load");
    }
}
