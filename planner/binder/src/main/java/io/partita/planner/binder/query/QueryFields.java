package io.partita.planner.binder.query;

import io.partita.engine.api.expression.Path;
import io.partita.parser.syntax.Expression;
import io.partita.planner.binder.bound.BoundField;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The fields of one SELECT: the columns of its sources that it reads, and the values that it gets from elsewhere. */
final class QueryFields {
    private final Binding binding;
    private final List<FromSource> sources;
    private final List<Field> fields = new ArrayList<>();
    private final Map<SourceColumn, Scalar.Column> fieldsOfSources = new HashMap<>();

    /** @param sources of the query, which may still grow */
    QueryFields(Binding binding, List<FromSource> sources) {
        this.binding = binding;
        this.sources = sources;
    }

    /**
     * @param meaning asked for once all sources are complete
     * @param written what the statement calls it
     */
    record Field(Object identity, Supplier<BoundField> meaning, ColumnDescription column, Expression written) {}

    /** A column of a source. */
    record SourceColumn(FromSource source, int column) {}

    /** The field that a column of a source is. */
    Scalar.Column field(FromSource source, int column, Expression written) {
        binding.work().add(1);
        return fieldsOfSources.computeIfAbsent(
                new SourceColumn(source, column),
                identity -> append(new Field(
                        identity,
                        () -> new BoundField.Input(offset(source) + column),
                        source.describe(column),
                        written)));
    }

    /** A field that is no column of a source. */
    Scalar.Column field(BoundField meaning, SqlType type, Expression written) {
        return field(meaning, () -> meaning, type, written);
    }

    /** A field whose meaning is known only when the statement is. */
    Scalar.Column field(Object identity, Supplier<BoundField> meaning, SqlType type, Expression written) {
        return field(identity, meaning, new ColumnDescription("", type, null, null), written);
    }

    Scalar.Column field(Object identity, Supplier<BoundField> meaning, ColumnDescription column, Expression written) {
        for (int i = 0; i < fields.size(); i++) {
            if (fields.get(i).identity().equals(identity)) {
                return new Scalar.Column(i);
            }
        }
        return append(new Field(identity, meaning, column, written));
    }

    private Scalar.Column append(Field field) {
        fields.add(field);
        return new Scalar.Column(fields.size() - 1);
    }

    private int offset(FromSource source) {
        int offset = 0;
        for (FromSource each : sources) {
            if (each == source) {
                return offset;
            }
            offset += each.width();
        }
        throw new IllegalStateException("no source of this scope");
    }

    /** What all fields mean, now that the sources are complete. */
    List<BoundField> meanings() {
        return fields.stream().map(field -> field.meaning().get()).toList();
    }

    Field get(Scalar.Column field) {
        return fields.get(field.index());
    }

    /** The column of a source that a scalar is, or null. */
    @Nullable
    SourceColumn sourceColumn(Scalar scalar) {
        return scalar instanceof Scalar.Column field && get(field).identity() instanceof SourceColumn of ? of : null;
    }

    ColumnDescription describe(Scalar.Column field) {
        return fields.get(field.index()).column();
    }

    /** Whether a scalar is a column of a source that no outer join fills with NULL. */
    boolean isInEveryRow(Scalar scalar) {
        return scalar instanceof Scalar.Column field
                && fields.get(field.index()).identity() instanceof SourceColumn of
                && !of.source().isOptional();
    }

    /** Whether a field is read of a row, so that it has no meaning for a group of rows. */
    boolean isOfRow(Scalar.Column field) {
        return fields.get(field.index()).identity() instanceof SourceColumn;
    }

    /** The fields of the primary key of the table that a field is read of; empty if its source is no table. */
    List<Scalar> primaryKey(Scalar.Column field) {
        if (!(fields.get(field.index()).identity() instanceof SourceColumn of)
                || !(of.source() instanceof FromSource.OfTable table)) {
            return List.of();
        }
        return table.scope().table().primaryKey().stream()
                .<Scalar>map(key -> field(
                        table,
                        table.column(new Scalar.Attribute(Path.of(key))),
                        get(field).written()))
                .toList();
    }

    /** Notes that the query takes a field as determined by the primary key of its table. */
    void relyOnKey(Scalar.Column field) {
        if (fields.get(field.index()).identity() instanceof SourceColumn of
                && of.source() instanceof FromSource.OfTable table) {
            binding.definitions().addKey(table.scope().table());
        }
    }

    /** What a field stands for that is a subquery, or null. */
    @Nullable
    BoundField asSubquery(Scalar.Column field) {
        Object identity = fields.get(field.index()).identity();
        return identity instanceof BoundField.In || identity instanceof BoundField.Quantified
                ? (BoundField) identity
                : null;
    }
}
