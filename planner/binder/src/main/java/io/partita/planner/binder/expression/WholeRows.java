package io.partita.planner.binder.expression;

import io.partita.engine.api.item.AttributeType;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.FunctionCall;
import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.NestedForm;
import io.partita.parser.syntax.Position;
import io.partita.planner.binder.scope.Scope;
import io.partita.planner.binder.syntax.RowPredicates;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.SqlType;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The name of a table, a view or a derived table as a value. It is a map of its columns, or NULL if an outer join has found no row. */
record WholeRows(ExpressionBinder expressions, @Nullable Scope scope) {
    /** The row of a source, or with a second argument one of its values. No statement can call it, because a written name has a position. */
    private static final Identifier MARK = new Identifier("whole row", true, Position.NONE);

    static boolean is(FunctionCall call) {
        return call.name().equals(MARK);
    }

    Scalar bind(FunctionCall marked) {
        PathExpression name = (PathExpression) marked.arguments().get(0);
        SqlTable table = Objects.requireNonNull(scope).tableOfStar(name.root());
        if (table != null) {
            return table.isSqlTable() ? ofTable(name, table) : scope.wholeItem(name);
        }
        Scalar.Call row = Objects.requireNonNull(scope.row(name));
        return marked.arguments().size() == 1
                ? complete(name, row)
                : row.operands()
                        .get(2
                                        * ((Expression.NumberLiteral)
                                                        marked.arguments().get(1))
                                                .value()
                                                .intValue()
                                + 1);
    }

    /** Completes what a name was resolved to, if that is the row of a derived table or a view. */
    Scalar complete(PathExpression name, Scalar value) {
        return value instanceof Scalar.Call row && row.function() == ScalarFunctions.MAP
                ? ifPresent(name, expressions.documents().withAllColumns(row))
                : value;
    }

    private Scalar ifPresent(PathExpression name, Scalar row) {
        Scalar marker = Objects.requireNonNull(scope).presence(name);
        return marker == null
                ? row
                : ScalarFunctions.CASE.of(ScalarFunctions.NOT.of(ScalarFunctions.IS_NULL.of(marker)), row);
    }

    /** The row that {@code t} or {@code t.*} stands for. Any other expression stays unchanged. */
    Expression orRow(Expression written) {
        PathExpression name = starred(written);
        return name == null && tableCalled(written) == null ? written : marked(name == null ? written : name);
    }

    Expression orStarredRow(Expression written) {
        return starred(written) == null ? orPlainValue(written) : orRow(written);
    }

    /** A function in FROM that gives plain values has no rows around them. */
    private Expression orPlainValue(Expression written) {
        PathExpression name = beforeStar(written);
        AttributeType type = name == null
                ? null
                : expressions.types().of(expressions.bind(name)).stored();
        if (type != AttributeType.S && type != AttributeType.N && type != AttributeType.BOOL) {
            return written;
        } else if (Objects.requireNonNull(scope).tableOfStar(name.root()) != null) {
            throw new QueryException(
                    QueryErrorCode.AMBIGUOUS_NAME,
                    name.root().text() + " is both a document table and a column; name its columns, such as its key",
                    name.position());
        }
        return name;
    }

    private @Nullable PathExpression beforeStar(Expression written) {
        return scope != null
                        && NestedForm.of(written) == NestedForm.EACH_MEMBER
                        && ((FunctionCall) written).arguments().get(0) instanceof Expression.ListLiteral first
                        && first.elements().size() == 1
                        && first.elements().get(0) instanceof PathExpression name
                        && name.steps().isEmpty()
                ? name
                : null;
    }

    private static Expression marked(Expression... arguments) {
        return FunctionCall.of(MARK, List.of(arguments), arguments[0].position());
    }

    private boolean isSqlTable(Expression written) {
        SqlTable table = tableCalled(written);
        return table != null && table.isSqlTable();
    }

    private @Nullable SqlTable tableCalled(Expression written) {
        return scope != null
                        && written instanceof PathExpression path
                        && path.steps().isEmpty()
                ? scope.tableCalled(path.root())
                : null;
    }

    /** The name in {@code t.*}. In PartiQL, a star after a column gives its members, also if a table has the same name. */
    private @Nullable PathExpression starred(Expression written) {
        PathExpression name = beforeStar(written);
        if (name == null || scope == null) {
            return null;
        }
        SqlTable table = scope.tableOfStar(name.root());
        if (table != null) {
            return table.isSqlTable()
                            && (isSqlTable(name) || expressions.binding().hasOnSqlTables(Meaning.DECLARED_NAMES))
                    ? name
                    : null;
        }
        return (expressions.binding().has(Meaning.DECLARED_NAMES) && scope.row(name) != null)
                        || scope.isRow(name.root())
                ? name
                : null;
    }

    /** The columns of the row that an expression stands for, or null if it is another value. */
    Expression.@Nullable RowValue values(Expression written) {
        PathExpression name = starred(written);
        if (name == null
                && scope != null
                && written instanceof PathExpression path
                && path.steps().isEmpty()
                && (isSqlTable(path) || scope.isRow(path.root()))) {
            name = path;
        }
        return name == null ? null : new Expression.RowValue(columns(name), written.position());
    }

    private List<Expression> columns(PathExpression name) {
        SqlTable table = Objects.requireNonNull(scope).tableOfStar(name.root());
        if (table != null) {
            return table.columns().stream()
                    .map(each -> column(name, each.name()))
                    .toList();
        }
        return IntStream.range(
                        0, Objects.requireNonNull(scope.row(name)).operands().size() / 2)
                .mapToObj(place -> marked(name, new Expression.NumberLiteral(BigDecimal.valueOf(place), Position.NONE)))
                .toList();
    }

    /** As in PostgreSQL, IS NULL and IS DISTINCT FROM look at each column of a row. Returns any other predicate unchanged. */
    Expression ofColumns(Expression predicate) {
        if (!expressions.binding().has(Meaning.DECLARED_NAMES)) {
            return predicate;
        } else if (predicate instanceof Expression.Is is && is.test() == Expression.IsState.NULL) {
            Expression.RowValue row = values(is.operand());
            return row == null ? is : new Expression.Is(row, is.test(), is.negated(), is.position());
        } else if (predicate instanceof Expression.DistinctFrom distinct) {
            Expression.RowValue left = values(distinct.left());
            Expression.RowValue right = values(distinct.right());
            Expression first = left == null ? distinct.left() : left;
            Expression second = right == null ? distinct.right() : right;
            return RowPredicates.row(first) == null || RowPredicates.row(second) == null
                    ? distinct
                    : new Expression.DistinctFrom(first, second, distinct.negated(), distinct.position());
        }
        return predicate;
    }

    /** The name of a SQL table stands for all its columns, also those that an item lacks. */
    private Scalar ofTable(PathExpression name, SqlTable table) {
        Position at = name.position();
        Expression none = new Expression.NullLiteral(at);
        Expression row = new Expression.MapLiteral(
                table.columns().stream()
                        .map(each -> new Expression.MapEntry(
                                each.name(),
                                CallSpellings.of(
                                        "COALESCE",
                                        each.type().isTimestamp()
                                                        || each.type() == SqlType.INTERVAL
                                                        || each.form().element() == SqlType.INTERVAL
                                                        || (each.form().type() == SqlType.STRING
                                                                && each.form().element() == null)
                                                        || each.type() == SqlType.BINARY
                                                        || each.form().element() == SqlType.BINARY
                                                ? CallSpellings.of("TO_JSONB", column(name, each.name()))
                                                : column(name, each.name()),
                                        none),
                                at))
                        .toList(),
                at);
        return ifPresent(name, expressions.bind(row));
    }

    private static Expression column(PathExpression table, String name) {
        Position at = table.position();
        return new PathExpression(
                table.root(), List.of(new Expression.NameStep(new Identifier(name, true, at), Position.NONE)), at);
    }
}
