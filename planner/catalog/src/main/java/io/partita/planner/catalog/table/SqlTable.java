package io.partita.planner.catalog.table;

import io.partita.engine.api.gate.ForeignTimes;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.restore.RestoreMark;
import io.partita.engine.api.system.StoredNames;
import io.partita.engine.api.table.Fence;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSchema;
import io.partita.parser.syntax.Position;
import io.partita.planner.catalog.constraint.PendingChange;
import io.partita.planner.catalog.constraint.RowRules;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.constraint.TableIntent;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.catalog.entity.Entity;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.form.TimeForm;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import io.partita.planner.values.type.ValueOrigin;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A table as statements see it.
 *
 * @param description what the store says
 * @param columns declared columns in their order, then index keys, then sampled attributes by name; a document table
 *     has its key columns first
 * @param collections what is known of its item collections
 */
public record SqlTable(TableDescription description, List<Column> columns, CollectionSizes collections, KeptRules kept)
        implements Named {

    /** The SQLSTATE of the warning about a schema record that is damaged or forbidden. */
    public static final String UNREADABLE_SCHEMA = "01P20";

    public SqlTable {
        columns = List.copyOf(columns);
    }

    /** A table without rules, of whose item collections nothing is known. */
    public SqlTable(TableDescription description, List<Column> columns) {
        this(description, columns, CollectionSizes.UNKNOWN, KeptRules.NONE);
    }

    @Override
    public String name() {
        return description.name();
    }

    @Override
    public NameCase nameCase() {
        return NameCase.of(description.definition());
    }

    public TableDefinition definition() {
        return description.definition();
    }

    public TableRules rules() {
        return kept.stored();
    }

    /**
     * Its rules, bound.
     *
     * @throws io.partita.planner.values.error.QueryException INVALID_DEFINITION if this release cannot read them
     */
    public RowRules rowRules() {
        return kept.bound();
    }

    /**
     * This table, for a statement that changes it.
     *
     * @throws io.partita.planner.values.error.QueryException INVALID_DEFINITION if its rules belong to another prefix or to a later release
     */
    public SqlTable writable(Position position) {
        kept.requireUsable(position);
        return this;
    }

    public boolean isMaterialized() {
        return TableTraits.isMaterialized(definition());
    }

    /** Whether it is a materialized view that cannot be read before its next refresh. */
    public boolean isUnpopulated() {
        return definition().tags().containsKey(TableTraits.UNPOPULATED_TAG) && isMaterialized();
    }

    /**
     * This table, for a statement that does not apply to a materialized view.
     *
     * @throws QueryException WRONG_OBJECT
     */
    public SqlTable ordinary(Position position) {
        if (isMaterialized()) {
            throw new QueryException(
                    QueryErrorCode.WRONG_OBJECT,
                    "\"" + StoredNames.shown(name())
                            + "\" is a materialized view, which only has the rows of its query; change its tables and run REFRESH MATERIALIZED VIEW, or drop it by DROP MATERIALIZED VIEW",
                    position);
        }
        return this;
    }

    /** The message for a statement that needs a view. The cure ends with the verb of the right statement. */
    public String wrongKind(String cure) {
        String kind = isMaterialized() ? "materialized view" : "table";
        return '"' + StoredNames.shown(name()) + "\" is a " + kind + "; " + cure + " " + kind.toUpperCase(Locale.ROOT);
    }

    public SqlTable with(CollectionSizes sizes) {
        return new SqlTable(description, columns, sizes, kept);
    }

    /** This table as a statement writes it through a view that makes its keys. */
    public SqlTable through(Entity view) {
        return new SqlTable(description, columns, collections, kept.through(view));
    }

    /** The table as one statement writes it, with a further check. */
    public SqlTable checking(Scalar.Call check) {
        return new SqlTable(description, columns, collections, kept.with(check));
    }

    /** This table as a statement writes it whose sample shows several spellings for some timestamps of the primary key. */
    public SqlTable withKeySpellings(Map<String, List<StringValue>> examples) {
        return examples.isEmpty() ? this : new SqlTable(description, columns, collections, kept.spelt(examples));
    }

    /** Whether the row of a write may be stored under another primary key, which has the same time in another form. */
    public boolean hasSeveralKeys() {
        return entity() == null ? !kept.keySpellings().isEmpty() : entity().hasSeveralKeys();
    }

    /** The items of a row under those other keys. */
    public List<Item> underOtherKeys(Item row, Arguments arguments) {
        if (entity() != null) {
            return entity().underOtherKeys(row, arguments);
        }
        List<Item> all = new ArrayList<>(List.of(row));
        kept.keySpellings().forEach((name, examples) -> {
            if (row.get(name) instanceof StringValue time) {
                for (Item spelt : List.copyOf(all)) {
                    TimeForm.inOtherForms(time, examples, arguments).forEach(other -> {
                        Map<String, AttributeValue> attributes = new HashMap<>(spelt.attributes());
                        attributes.put(name, other);
                        all.add(Item.of(attributes));
                    });
                }
            }
        });
        return all.subList(1, all.size());
    }

    /** The view of {@link #through}, or null. */
    public @Nullable Entity entity() {
        return kept.entity();
    }

    /** The columns of its primary key that no view makes. */
    public List<String> givenKey() {
        return primaryKey().stream()
                .filter(column -> entity() == null
                        || !(entity().makes(column)
                                || entity().rules().defaults().containsKey(column)))
                .toList();
    }

    /** The columns of its primary key, in their order; none if it has no primary key. */
    public List<String> primaryKey() {
        return kept.derived(definition().key(), any -> true, () -> TableKeys.primaryKey(definition(), rules()));
    }

    /** The unique constraints whose rows a query can find by their guards. A restored table has none until these are rebuilt. */
    public List<TableConstraint.Unique> unindexedUniques() {
        return rules().lackGuards(description.created())
                ? List.of()
                : rules().all(TableConstraint.Unique.class).stream()
                        .filter(TableConstraint.Unique::isUnindexed)
                        .toList();
    }

    /** Whether a statement has to wait for a change, or for new guards. */
    public boolean isUnsettled(TableIntent intent) {
        PendingChange change = rules().change();
        return (change != null && change.holdsUp(intent))
                || isFilling()
                || (intent != TableIntent.READ && (rules().lackGuards(description.created()) || awaitsAdoption()));
    }

    /** Whether it was restored, and has yet to get its own sequences or its place among its relatives. */
    public boolean awaitsAdoption() {
        return RestoreMark.in(definition().rules()) != null
                && kept.isDecoded()
                && RestoreMark.reachesBeyondTable(definition().schema());
    }

    /** Whether it awaits adoption, but can be written without that. */
    public boolean lacksOnlyAdoption() {
        return awaitsAdoption() && rules().change() == null && !rules().needGuards() && !isFilling();
    }

    /** Whether it has yet to get its rows back after a change of its key. */
    public boolean isFilling() {
        return definition().tags().containsKey(TableTraits.FILLING_TAG);
    }

    /** Whether it has no record, and tags that this user may not read. It could then be filling without showing it. */
    public boolean mayLackRecord() {
        return description.schemaStatus().fault() != null && !fence().delay().isZero();
    }

    public Fence fence() {
        return description.schemaStatus().fence();
    }

    /** Whether CREATE TABLE made it without PARTITION KEY. Every other table is a document table. */
    public boolean isSqlTable() {
        return TableTraits.isSqlTable(description.definition());
    }

    /** Whether reports are an ordinary use of it. That holds for a SQL table and for a mirror, but not for the table of an application. */
    public boolean expectsScans() {
        return isSqlTable() || isMirror();
    }

    public boolean isMirror() {
        return Long.toString(description.created().toEpochMilli())
                .equals(definition().tags().get(TableSchema.MIRROR));
    }

    /** The origin of the values of its columns. */
    public ValueOrigin origin() {
        return isSqlTable() ? ValueOrigin.SQL_TABLE : ValueOrigin.UNKNOWN;
    }

    /** The declared type of a column if this is a SQL table; otherwise null. */
    public @Nullable String declaredType(@Nullable String attribute) {
        return attribute == null || !isSqlTable()
                ? null
                : column(attribute).map(Column::declaredType).orElse(null);
    }

    /** The form of the values of a column. A document table keeps any text, whatever kind it declares. */
    public ValueForm form(String attribute) {
        return column(attribute)
                .map(Column::form)
                .filter(form -> !form.isKindOfText() || isSqlTable())
                .orElse(ValueForm.NONE);
    }

    /** Whether it has the option {@code columns = 'closed'}, which refuses undeclared attributes. */
    public boolean isClosed() {
        return TableTraits.isClosed(description.definition());
    }

    /** The options of a write that was planned for this table. A store that can refuses it if the schema has changed since. */
    public WriteOptions guard(WriteOptions options) {
        TableDescription.SchemaStatus status = description.schemaStatus();
        return status.takesVersions() ? options.withSchemaVersion(status.version()) : options;
    }

    /** The text of the warning that its schema record cannot be read, if that is so. */
    public Optional<String> schemaWarning() {
        return Optional.ofNullable(description.schemaStatus().fault())
                .map(fault -> "columns, defaults and constraints of table \"" + name() + "\" may be missing: " + fault);
    }

    /** The column of exactly this name. */
    public Optional<Column> column(String attribute) {
        for (int i = 0; i < columns.size(); i++) {
            if (columns.get(i).name().equals(attribute)) {
                return Optional.of(columns.get(i));
            }
        }
        return Optional.empty();
    }

    /** Whether a key, or the hidden key or the filter of an index, is made of an attribute. */
    public boolean isIndexed(String attribute) {
        return definition().key().contains(attribute)
                || definition().indexes().stream().anyMatch(index -> index.key().contains(attribute))
                || definition().vectorIndexes().stream()
                        .anyMatch(index -> index.attributes().contains(attribute))
                || (kept.isDecoded()
                        && rowRules().packed().values().stream()
                                .anyMatch(key -> key.attributes().contains(attribute)));
    }

    /** Whether a column holds timestamps, of whichever kind. */
    public boolean isTimestamp(String attribute) {
        return column(attribute).filter(column -> column.type().isTimestamp()).isPresent();
    }

    /** Whether a column may hold local times beside instants, so that the order of its text is not that of time. */
    public boolean mayMixTimestamps(String attribute) {
        return isTimestamp(attribute) && !holdsInstants(attribute);
    }

    /** Whether SQL stores only instants in a column. */
    public boolean holdsInstants(String attribute) {
        return column(attribute)
                .filter(column -> TableTraits.writtenAs(column.type(), definition()) == SqlType.TIMESTAMPTZ)
                .isPresent();
    }

    /** Whether every row has a value for an attribute. In a document table, NOT NULL holds only for rows that SQL has written since. */
    public boolean requires(String attribute) {
        return isSqlTable()
                ? column(attribute).filter(column -> !column.isNullable()).isPresent()
                : primaryKey().contains(attribute);
    }

    /** As {@link #requires}, for {@code *}, which may show the entries of an index that leaves attributes out. */
    public boolean requiresInStar(String attribute) {
        return primaryKey().contains(attribute)
                || (requires(attribute)
                        && definition().indexes().stream()
                                .allMatch(index -> index.projection().kind() == IndexProjection.Kind.ALL));
    }

    /** Whether the timestamps in its keys have only the spellings that SQL writes. */
    public boolean hasOwnTimes() {
        return isSqlTable() && ForeignTimes.of(definition()) == ForeignTimes.NONE;
    }
}
