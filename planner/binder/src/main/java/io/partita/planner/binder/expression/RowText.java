package io.partita.planner.binder.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.FunctionCall;
import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Query;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.scope.Scope;
import io.partita.planner.binder.syntax.RowPredicates;
import io.partita.planner.values.expression.Conversions;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.implicit.DialectFunction;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The name of a SQL table or a derived table is a map of its row. Where that becomes text, it is spelt as PostgreSQL's row: {@code (42,"a b",)}. */
public record RowText(
        ExpressionBinder expressions, @Nullable Scope scope) {
    /** No statement can call it, because a written name has a position. */
    private static final Identifier MARK = new Identifier("row", true, Position.NONE);

    /** The query with text for the items that may be rows, or the same object if it has none. */
    public static Query inResult(Query query, List<ColumnDescription> columns, Binding binding) {
        if (!binding.has(Meaning.POSTGRESQL_TEXT) || !(query.body() instanceof Query.Select select)) {
            return query;
        }
        List<Query.SelectItem> items = select.items().stream()
                .map(item -> item instanceof Query.Output output ? marked(output, columns) : item)
                .toList();
        return items.equals(select.items())
                ? query
                : new Query(
                        query.with(),
                        query.recursive(),
                        new Query.Select(
                                select.hints(),
                                select.distinct(),
                                select.distinctOn(),
                                items,
                                select.value(),
                                select.from(),
                                select.where(),
                                select.groupBy(),
                                select.having(),
                                select.windows(),
                                select.qualify(),
                                select.position()),
                        query.orderBy(),
                        query.limit(),
                        query.offset(),
                        query.withTies(),
                        query.position());
    }

    private static Query.Output marked(Query.Output output, List<ColumnDescription> columns) {
        if (RowPredicates.row(output.expression()) != null) {
            return new Query.Output(
                    FunctionCall.of(MARK, List.of(output.expression()), output.position()),
                    output.alias().or(() -> Optional.of(MARK)),
                    output.position());
        }
        if (!(output.expression() instanceof PathExpression path)
                || !path.steps().isEmpty()) {
            return output;
        }
        Identifier label = output.alias().orElse(path.root());
        return columns.stream()
                        .anyMatch(column -> column.type() == SqlType.MAP
                                && column.attribute() == null
                                && column.label().equalsIgnoreCase(label.text()))
                ? new Query.Output(
                        FunctionCall.of(MARK, List.of(path), path.position()), Optional.of(label), output.position())
                : output;
    }

    static boolean is(FunctionCall call) {
        return call.name().equals(MARK);
    }

    /** The text of a row. Any other value stays unchanged. */
    Scalar of(Expression written, Scalar value) {
        if (scope == null || !expressions.binding().has(Meaning.POSTGRESQL_TEXT)) {
            return value;
        }
        Expression.RowValue row = expressions.rows().values(written);
        if (row != null) {
            return text(value, expressions.bindAll(row.elements()));
        }
        List<Scalar> fields = written instanceof PathExpression path
                        && path.steps().isEmpty()
                ? ofView(path.root(), value)
                        .map(name -> expressions.bind(new PathExpression(
                                path.root(), List.of(new Expression.NameStep(name, Position.NONE)), path.position())))
                        .toList()
                : List.of();
        return fields.isEmpty() ? value : text(value, fields);
    }

    /** Binds an expression whose text is wanted, which may be a row of values. */
    Scalar bind(Expression written) {
        Expression.RowValue row = RowPredicates.row(written);
        return row == null
                ? of(written, expressions.bind(written))
                : text(
                        new Scalar.Constant(AttributeValue.of(true)),
                        row.elements().stream().map(this::bind).toList());
    }

    private Scalar text(Scalar row, List<Scalar> fields) {
        DialectBinder dialect = expressions.dialect();
        return new Scalar.Call(
                DialectFunction.ROW_TEXT,
                Stream.concat(
                                Stream.of(row),
                                fields.stream().map(dialect::padded).map(dialect::text))
                        .toList());
    }

    /** The columns of a view that a statement reads alone. */
    private Stream<Identifier> ofView(Identifier name, Scalar value) {
        return value instanceof Scalar.Call row && row.function() == ScalarFunctions.MAP
                ? IntStream.range(0, row.operands().size() / 2)
                        .mapToObj(entry -> row.operands().get(2 * entry))
                        .filter(Scalar.Constant.class::isInstance)
                        .map(label -> new Identifier(Conversions.name(label), true, name.position()))
                        .filter(column -> scope.hasColumn(name, column))
                : Stream.empty();
    }
}
