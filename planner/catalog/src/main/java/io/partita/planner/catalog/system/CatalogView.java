package io.partita.planner.catalog.system;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.row.Tuple;
import io.partita.planner.values.session.PostgresqlSettings;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A view of {@code information_schema} or {@code pg_catalog}. It has a row for each object of some kind. */
public final class CatalogView implements PgRelation {
    /** Begins the name of each view of {@code pg_catalog}. */
    public static final String PREFIX = "pg_";

    static final long PG_CLASS = 1259;
    static final long PG_CONSTRAINT = 2606;
    static final long PG_NAMESPACE = 2615;

    private static final long FIRST_OID = 12_000;

    private final Definition<?> definition;
    private final long oid;
    private final int shown;
    private final List<ColumnDescription> columns;
    private final List<RelationShape.Slot> slots;

    CatalogView(RelationShape shape, Definition<?> definition, int number) {
        this.definition = definition;
        this.oid = shape.oid() == 0 ? FIRST_OID + number : shape.oid();
        this.shown = shape.slots().size();
        this.slots = Stream.concat(shape.slots().stream(), shape.systemSlots().stream())
                .toList();
        this.columns = slots.stream()
                .map(slot -> definition.retyped.getOrDefault(slot.column().label(), slot.column()))
                .map(column -> column.form().isTextOfCatalog() || column.form().equals(ValueForm.OID)
                        ? column.withForm(ValueForm.NONE)
                        : column)
                .toList();
        if (!columns.stream().map(ColumnDescription::label).toList().containsAll(definition.values.keySet())) {
            throw new IllegalStateException(shape.name() + " defines a column that relations.txt lacks");
        }
    }

    static <T> Definition<T> of(String name, Function<SchemaObjects, Stream<T>> source) {
        return new Definition<>(name, "", (objects, only) -> source.apply(objects));
    }

    /** A view whose rows name their values after its columns. */
    static <T extends Map<String, ?>> Definition<T> ofMaps(String name, Function<SchemaObjects, Stream<T>> source) {
        Definition<T> definition = of(name, source);
        definition.otherwise = (row, slot) -> row.get(slot.column().label());
        return definition;
    }

    /** A view whose source reads less if a condition gives the value of its key column. Without one, the source gets null. */
    static <T> Definition<T> keyed(
            String name, String key, BiFunction<SchemaObjects, @Nullable AttributeValue, Stream<T>> source) {
        return new Definition<>(name, key, source);
    }

    @Override
    public long oid() {
        return oid;
    }

    @Override
    public String name() {
        return definition.name;
    }

    @Override
    public String kind() {
        return "v";
    }

    @Override
    public PgNamespace namespace() {
        return isOnSearchPath() ? PgNamespace.PG_CATALOG : PgNamespace.INFORMATION_SCHEMA;
    }

    /** Whether it is found without its schema. */
    boolean isOnSearchPath() {
        return name().startsWith(PREFIX);
    }

    /** Its name in a statement. */
    public String text() {
        return namespace().text() + "." + name();
    }

    /** Its columns, and then the system columns. */
    public List<ColumnDescription> descriptions() {
        return columns;
    }

    /** The columns with PostgreSQL's types, where the dialect sql has plainer ones. */
    public List<ColumnDescription> exactDescriptions() {
        return slots.stream().map(RelationShape.Slot::column).toList();
    }

    /** How many of its columns a star stands for. */
    public int shown() {
        return shown;
    }

    @Override
    public List<Column> columns() {
        return columns.stream().limit(shown).map(Column::ofView).toList();
    }

    /** Whether a condition on this column spares the description of other tables. */
    public boolean isKey(int column) {
        return columns.get(column).label().equals(definition.key);
    }

    /**
     * Reads the rows.
     *
     * @param only the wanted value of the key column, or null. The caller still has to test its condition
     */
    public List<Tuple> rows(SqlCatalog catalog, Arguments arguments, @Nullable AttributeValue only) {
        return definition.rows(slots, SchemaObjects.of(catalog, arguments), only);
    }

    /** Reads the rows whose key column has one of some values. */
    public List<Tuple> rowsWith(Collection<AttributeValue> keys, SqlCatalog catalog, Arguments arguments) {
        int column = IntStream.range(0, columns.size())
                .filter(this::isKey)
                .findFirst()
                .orElseThrow();
        return keys.stream()
                .flatMap(key -> rows(catalog, arguments, key).stream().filter(row -> key.equals(row.value(column))))
                .toList();
    }

    @Override
    public String toString() {
        return text();
    }

    /** Collects the values of the columns. Each method takes one name, or several with spaces between them for columns of the same value. */
    static final class Definition<T> {
        private final String name;
        private final String key;
        private final BiFunction<SchemaObjects, @Nullable AttributeValue, Stream<T>> source;
        private final Map<String, ColumnDescription> retyped = new HashMap<>();
        private final Map<String, BiFunction<SchemaObjects, T, ?>> values = new HashMap<>();
        private BiFunction<T, RelationShape.Slot, ?> otherwise = (row, slot) -> slot.blank();

        private Definition(
                String name, String key, BiFunction<SchemaObjects, @Nullable AttributeValue, Stream<T>> source) {
            this.name = name;
            this.key = key;
            this.source = source;
        }

        String name() {
            return name;
        }

        Definition<T> with(String names, Function<T, ?> value) {
            return with(names, (objects, row) -> value.apply(row));
        }

        Definition<T> with(String names, BiFunction<SchemaObjects, T, ?> value) {
            Stream.of(names.split(" ", -1)).forEach(label -> values.put(label, value));
            return this;
        }

        /** Gives columns their type in the dialect {@code sql}, where PostgreSQL has a related one. */
        Definition<T> typed(SqlType type, String names) {
            Stream.of(names.split(" ", -1))
                    .forEach(label -> retyped.put(label, new ColumnDescription(label, type, null, null)));
            return this;
        }

        /** Adds the three columns by which {@code information_schema} names a table or view. */
        Definition<T> ofRelation(Function<T, PgRelation> relation) {
            return qualified("table", row -> relation.apply(row).name())
                    .with("table_schema", row -> relation.apply(row).namespace().text());
        }

        /** Adds the three columns by which {@code information_schema} names an object. */
        Definition<T> qualified(String prefix, Function<T, @Nullable String> value) {
            return with(prefix + "_catalog", (objects, row) -> value.apply(row) == null ? null : objects.database())
                    .with(prefix + "_schema", row -> value.apply(row) == null ? null : PostgresqlSettings.SCHEMA)
                    .with(prefix + "_name", value);
        }

        private List<Tuple> rows(List<RelationShape.Slot> slots, SchemaObjects objects, @Nullable AttributeValue only) {
            List<BiFunction<SchemaObjects, T, ?>> cells = new ArrayList<>();
            slots.forEach(slot ->
                    cells.add(values.getOrDefault(slot.column().label(), (any, row) -> otherwise.apply(row, slot))));
            return source.apply(objects, only)
                    .map(row -> new Tuple(cells.stream()
                            .map(value -> SystemCatalog.value(value.apply(objects, row)))
                            .toArray(AttributeValue[]::new)))
                    .toList();
        }
    }
}
