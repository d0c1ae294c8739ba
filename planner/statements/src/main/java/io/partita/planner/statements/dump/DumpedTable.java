package io.partita.planner.statements.dump;

import io.partita.engine.api.capacity.CapacitySettings;
import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.gate.GatedTables;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.api.table.TableSettings;
import io.partita.engine.api.table.TimeToLive;
import io.partita.planner.binder.definition.RuleSpellings;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.constraint.CatalogNotes;
import io.partita.planner.catalog.constraint.IdleIndex;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.table.CapacityText;
import io.partita.planner.catalog.table.DefinitionText;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableKeys;
import io.partita.planner.values.error.Permitted;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.text.StoredLiteral;
import io.partita.planner.values.type.Domain;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The definition of one table: the statements before its rows, and those after them. */
final class DumpedTable {
    private final SqlTable table;
    private final DumpedPart part;
    private final String name;
    private final DefinitionText text;
    private final DumpedSequences sequences;
    private final List<String> notes = new ArrayList<>();

    /** The foreign keys whose parents expire without regard to them. Only an older release has made such keys. */
    private final List<TableConstraint> orphaning = new ArrayList<>();

    DumpedTable(SqlTable source, DumpedPart part, SqlCatalog catalog, DumpedSequences sequences) {
        this.part = part;
        this.table = part.renamed(source, catalog);
        this.name = RuleText.ofName(table.name());
        this.sequences = sequences;
        TableDefinition definition =
                readable("capacity", () -> catalog.withCapacity(source.definition()), source.definition());
        TimeToLive expiry = readable("time to live", () -> catalog.timeToLive(source.name()), TimeToLive.NONE);
        if (part.purpose() != DumpedPart.Purpose.DUMP) {
            noteCosts(definition.settings(), expiry);
        }
        if (part.purpose() == DumpedPart.Purpose.INERT_COPY) {
            definition = definition.withSettings(
                    definition.settings().withThroughput(null, Map.of()).withCapacity(CapacitySettings.NONE));
            expiry = TimeToLive.NONE;
        }
        this.text = DefinitionText.forDump(
                definition.withName(table.name()),
                expiry,
                readable("point-in-time recovery", () -> catalog.historyDays(source.name()), 0),
                new RuleSpellings(catalog, SessionOptions.Dialect.SQL).of(source),
                catalog.capabilities().hasGate(),
                sequences.identityOptions(table));
        for (TableConstraint.ForeignKey key : source.rules().all(TableConstraint.ForeignKey.class)) {
            if (key.isEnforced()
                    && !GatedTables.isStrict(definition)
                    && Permitted.answer(() -> catalog.timeToLive(key.parent()).attribute())
                            .findAny()
                            .isPresent()) {
                orphaning.add(key);
            }
        }
    }

    private <T> T readable(String setting, Supplier<T> reading, T otherwise) {
        try {
            return reading.get();
        } catch (QueryException failure) {
            if (!failure.isDenial() || part.purpose() == DumpedPart.Purpose.DUMP) {
                throw failure;
            }
            notes.add("the copy has no " + setting + ", because this user may not read that of the source");
            return otherwise;
        }
    }

    private void noteCosts(TableSettings settings, TimeToLive expiry) {
        boolean isInert = part.purpose() == DumpedPart.Purpose.INERT_COPY;
        String cure = isInert ? "; --settings keep copies that" : "; --settings drop leaves that out";
        if (expiry.attribute() != null) {
            notes.add((isInert
                            ? "the copy keeps its items when they expire by "
                            : "the copy deletes its items when they expire by ")
                    + expiry.attribute()
                    + cure);
        }
        String units = Stream.concat(
                        Stream.of(Dimension.TABLE),
                        table.definition().indexes().stream()
                                .filter(IndexDefinition::isGlobal)
                                .map(IndexDefinition::name))
                .flatMap(index -> CapacityText.options(settings, index).stream())
                .collect(Collectors.joining(", "));
        if (!units.isEmpty()) {
            notes.add((isInert
                            ? "the copy is on demand, and its source has "
                            : "the copy is charged for the capacity of its source: ")
                    + units
                    + cure);
        }
    }

    /** What a copy takes over or leaves out that its user may not expect. */
    List<String> notes() {
        return notes;
    }

    static String names(Collection<String> names) {
        return names.stream().map(RuleText::ofName).collect(Collectors.joining(", ", "(", ")"));
    }

    List<String> creation() {
        List<String> statements = new ArrayList<>(text.statements());
        statements.addAll(sequences.after(table));
        CatalogNotes declared = table.rules().declarations().notes();
        new TreeMap<>(table.rules().declarations().idleIndexes())
                .forEach((index, columns) ->
                        statements.add("CREATE INDEX " + RuleText.ofName(index) + " ON " + name + " USING "
                                + Optional.ofNullable(declared.methods().get(TableKeys.indexName(index)))
                                        .filter(method -> !method.equals("BTREE"))
                                        .orElse("gin")
                                + " " + idleParts(declared.idle().get(TableKeys.indexName(index)), columns)));
        String comment = table.definition().schema().comment();
        if (comment != null) {
            statements.add((table.isMaterialized() ? "COMMENT ON MATERIALIZED VIEW " : "COMMENT ON TABLE ") + name
                    + " IS " + StoredLiteral.text(comment));
        }
        table.definition().columns().forEach(column -> addDetails(column, statements));
        return statements;
    }

    /** A new column takes the default and NOT NULL of its domain, which this one may have dropped. */
    private void addDetails(ColumnDefinition column, List<String> statements) {
        String columnName = RuleText.ofName(column.name());
        if (table.rules().declarations().types().get(column.name()) instanceof Domain domain
                && !table.isMaterialized()) {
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

    /** Unique and vector indexes come after all rows, so that duplicates and wrong types from an SDK keep no row from loading. */
    List<String> lateIndexes() {
        return Stream.concat(text.lateUniques().stream(), text.vectorIndexes().stream())
                .toList();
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
                .map(constraint -> "ALTER TABLE " + name + " ADD "
                        + (orphaning.contains(constraint) ? RuleText.DOCUMENT_RULES_MARK : "")
                        + text.constraint(constraint) + (hasRows && constraint.isEnforced() ? " NOT VALID" : ""));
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

    private String idleParts(@Nullable IdleIndex index, List<String> columns) {
        if (index == null) {
            return names(columns);
        }
        List<String> parts = index.partsWithClasses(part -> RuleText.column(part) == null ? "(" + part + ")" : part);
        return "(" + String.join(", ", parts) + ")" + (index.condition() == null ? "" : " WHERE " + index.condition());
    }
}
