package io.partita.planner.model.system;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.model.catalog.Column;
import io.partita.planner.model.catalog.SqlCatalog;
import io.partita.planner.model.expression.Arguments;
import io.partita.planner.model.expression.Tuple;
import io.partita.planner.model.session.PostgresqlSettings;
import io.partita.planner.model.type.CatalogForm;
import io.partita.planner.model.type.ColumnDescription;
import io.partita.planner.model.type.SqlType;
import io.partita.planner.model.type.ValueForm;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A view of {@code information_schema} or {@code pg_catalog}. It has a row for each object of some kind. */
public final class CatalogView implements PgRelation {
    /** Begins the name of each view of {@code pg_catalog}. */
    public static final String PREFIX = "pg_";

    static final long PG_CLASS = 1259;
    static final long PG_CONSTRAINT = 2606;

    /** Clients have these numbers in their code. */
    private static final Map<String, Long> KNOWN_OIDS = Map.of(
            "pg_type",
            1247L,
            "pg_proc",
            1255L,
            "pg_class",
            PG_CLASS,
            "pg_namespace",
            2615L,
            "pg_constraint",
            PG_CONSTRAINT);

    private static final long FIRST_OID = 12_000;

    private final Definition<?> definition;
    private final long oid;

    CatalogView(Definition<?> definition, int number) {
        this.definition = definition;
        this.oid = KNOWN_OIDS.getOrDefault(definition.name, FIRST_OID + number);
    }

    static <T> Definition<T> of(String name, Function<SchemaObjects, Stream<T>> source) {
        return new Definition<>(name, "", (objects, only) -> source.apply(objects));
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

    public List<ColumnDescription> descriptions() {
        return List.copyOf(definition.columns);
    }

    @Override
    public List<Column> columns() {
        return definition.columns.stream().map(Column::ofView).toList();
    }

    /** Whether a condition on this column spares the description of other tables. */
    public boolean isKey(int column) {
        return definition.columns.get(column).label().equals(definition.key);
    }

    /**
     * Reads the rows.
     *
     * @param only the wanted value of the key column, or null. The caller still has to test its condition
     */
    public List<Tuple> rows(SqlCatalog catalog, Arguments arguments, @Nullable AttributeValue only) {
        return definition.rows(SchemaObjects.of(catalog, arguments), only);
    }

    @Override
    public String toString() {
        return text();
    }

    /** Collects the columns. Each method takes one name, or several with spaces between them for columns of the same value. */
    static final class Definition<T> {
        private final String name;
        private final String key;
        private final BiFunction<SchemaObjects, @Nullable AttributeValue, Stream<T>> source;
        private final List<ColumnDescription> columns = new ArrayList<>();
        private final List<BiFunction<SchemaObjects, T, ?>> values = new ArrayList<>();

        private Definition(
                String name, String key, BiFunction<SchemaObjects, @Nullable AttributeValue, Stream<T>> source) {
            this.name = name;
            this.key = key;
            this.source = source;
        }

        Definition<T> text(String names, Function<T, @Nullable String> value) {
            return text(names, (objects, row) -> value.apply(row));
        }

        Definition<T> text(String names, BiFunction<SchemaObjects, T, @Nullable String> value) {
            return add(names, SqlType.STRING, ValueForm.NONE, value);
        }

        Definition<T> bigint(String names, Function<T, @Nullable Number> value) {
            return bigint(names, (objects, row) -> value.apply(row));
        }

        Definition<T> bigint(String names, BiFunction<SchemaObjects, T, @Nullable Number> value) {
            return add(names, SqlType.BIGINT, ValueForm.NONE, value);
        }

        Definition<T> integer(String names, Function<T, @Nullable Number> value) {
            return add(names, SqlType.INTEGER, ValueForm.NONE, (objects, row) -> value.apply(row));
        }

        Definition<T> flag(String names, Predicate<T> value) {
            return add(names, SqlType.BOOLEAN, ValueForm.NONE, (objects, row) -> value.test(row));
        }

        Definition<T> numbers(String names, Function<T, @Nullable List<Integer>> value) {
            return add(names, SqlType.LIST, ValueForm.NONE.array(SqlType.INTEGER), (objects, row) -> value.apply(row));
        }

        Definition<T> as(CatalogForm form, String names, Function<T, ?> value) {
            return add(names, form.type(), form.form(), (objects, row) -> value.apply(row));
        }

        /** Adds columns that are NULL in every row. A LIST is an array of text. */
        Definition<T> nulls(SqlType type, String names) {
            return add(
                    names,
                    type,
                    type == SqlType.LIST ? ValueForm.NONE.array(SqlType.STRING) : ValueForm.NONE,
                    (objects, row) -> null);
        }

        /** Adds the three columns by which {@code information_schema} names an object. */
        Definition<T> qualified(String prefix, Function<T, @Nullable String> value) {
            return text(prefix + "_catalog", (objects, row) -> objects.database())
                    .text(prefix + "_schema", row -> PostgresqlSettings.SCHEMA)
                    .text(prefix + "_name", value);
        }

        private Definition<T> add(String names, SqlType type, ValueForm form, BiFunction<SchemaObjects, T, ?> value) {
            for (String label : names.split(" ", -1)) {
                columns.add(new ColumnDescription(label, type, null, null).withForm(form));
                values.add(value);
            }
            return this;
        }

        private List<Tuple> rows(SchemaObjects objects, @Nullable AttributeValue only) {
            return source.apply(objects, only)
                    .map(row -> new Tuple(values.stream()
                            .map(value -> SystemCatalog.value(value.apply(objects, row)))
                            .toArray(AttributeValue[]::new)))
                    .toList();
        }
    }
}
