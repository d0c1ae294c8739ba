package io.partita.planner.binder.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Position;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.catalog.system.CatalogFunction;
import io.partita.planner.values.dialect.TypedInput;
import io.partita.planner.values.error.PostgresqlState;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Conversions;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.SpelledTimes;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.IntStream;

/** Refuses what PostgreSQL's types forbid. It judges only literals and the columns of SQL tables, whose types are certain. */
public record StrictTypes(ExpressionBinder expressions) {
    private boolean applies() {
        return expressions.binding().has(Meaning.STRICT_TYPES);
    }

    /** The type of a value, or ANY if it is not certain. The catalog has other types than PostgreSQL's. */
    private SqlType type(Scalar value) {
        boolean isUncertain = value.has(part -> part instanceof Scalar.Call call
                ? call.function() instanceof CatalogFunction
                : !(part instanceof Scalar.Constant || part instanceof Scalar.Now)
                        && expressions.spelling().declaredType(part) == null);
        return isUncertain
                ? SqlType.ANY
                : expressions.types().describe("", value).inItsForm().type();
    }

    private SqlType type(Expression written, Scalar value) {
        return written instanceof Expression.StringLiteral
                ? SqlType.ANY
                : written instanceof Expression.NumberLiteral && value instanceof Scalar.Argument
                        ? SqlType.NUMBER
                        : type(value);
    }

    /** One type for all that can be compared with each other. */
    private static SqlType family(SqlType type) {
        return switch (type.general()) {
            case NUMBER, INTEGER, BIGINT, DOUBLE -> SqlType.NUMBER;
            case DATE, TIMESTAMP -> SqlType.TIMESTAMP;
            case STRING, BOOLEAN -> type;
            default -> SqlType.ANY;
        };
    }

    /** Requires values that are compared, or are chosen from, to have related types. */
    void requireRelated(List<Expression> written, List<Scalar> values, QueryErrorCode code) {
        if (!applies() || written.size() != values.size()) {
            return;
        }
        SqlType first = SqlType.ANY;
        for (int place = 0; place < values.size(); place++) {
            SqlType type = type(written.get(place), values.get(place));
            if (family(first) == SqlType.ANY) {
                first = type;
            } else {
                requireRelated(first, type, code, written.get(place).position());
            }
        }
    }

    /** The same for a value and the column of a subquery. */
    public void requireRelated(Expression written, Scalar value, ColumnDescription column) {
        if (applies()
                && (column.table() == null
                        || expressions.spelling().declaredType(column.table(), column.attribute()) != null)) {
            requireRelated(
                    type(written, value), column.certainType(), QueryErrorCode.UNKNOWN_FUNCTION, written.position());
        }
    }

    private static void requireRelated(SqlType left, SqlType right, QueryErrorCode code, Position position) {
        if (family(left) != SqlType.ANY && family(right) != SqlType.ANY && family(left) != family(right)) {
            throw new QueryException(
                    code,
                    "the types " + left.sqlName() + " and " + right.sqlName() + " do not match; cast one of the values",
                    position);
        }
    }

    /** Requires a quoted literal to spell a value of the type of the number or the boolean beside it. */
    void requireFit(Expression written, Scalar beside) {
        if (applies()
                && written instanceof Expression.StringLiteral text
                && !type(beside).isTemporal()) {
            requireFit(AttributeValue.of(text.value()), type(beside), text.position());
        }
    }

    /** Requires a text to spell a value of a type. */
    public static void requireFit(AttributeValue text, SqlType type, Position position) {
        if (family(type) == SqlType.ANY || type == SqlType.STRING) {
            return;
        }
        Arguments anySession = new Arguments(List.of(), Instant.EPOCH, ZoneOffset.UTC);
        try {
            Conversions.convert(
                    SpelledTimes.read(TypedInput.TEXT.read(text, type, anySession), type, anySession),
                    type,
                    anySession);
        } catch (QueryException unfit) {
            throw BindingRefusals.at(unfit, position);
        }
    }

    /** Checks the values of CASE, COALESCE or an array. */
    void requireCommon(List<Expression> written, List<Scalar> values) {
        requireRelated(written, values, QueryErrorCode.TYPE_MISMATCH);
        if (applies() && written.size() == values.size()) {
            SqlType common = IntStream.range(0, values.size())
                    .filter(place -> !(written.get(place) instanceof Expression.StringLiteral
                            || written.get(place) instanceof Expression.NullLiteral))
                    .mapToObj(place -> type(values.get(place)))
                    .reduce(CommonType::of)
                    .orElse(SqlType.ANY);
            for (Expression each : written) {
                if (each instanceof Expression.StringLiteral text) {
                    requireFit(AttributeValue.of(text.value()), common, text.position());
                }
            }
        }
    }

    /** Refuses a quoted literal for a window function that takes its type from that argument alone. */
    void requireTyped(Expression.FunctionCall call) {
        if (applies()
                && call.name().text().matches("(?i)(FIRST|LAST|NTH)_VALUE|LAG|LEAD")
                && call.arguments().size() < 3
                && !call.arguments().isEmpty()
                && call.arguments().get(0) instanceof Expression.StringLiteral text) {
            throw new QueryException(
                    QueryErrorCode.TYPE_MISMATCH,
                    "this literal has no type; cast it, as in 'a'::text",
                    text.position());
        }
    }

    /** Refuses a cast between a number and a time. */
    void requireCast(Expression.Cast cast, Scalar value, SqlType target) {
        boolean isOfSqlTables = expressions.types().areOfSqlTables(List.of(value));
        SqlType source =
                applies() ? type(value) : isOfSqlTables ? expressions.types().of(value) : SqlType.ANY;
        boolean isUndefined = (family(source) == SqlType.NUMBER && target.isTemporal())
                || (source.isTemporal() && family(target) == SqlType.NUMBER);
        if (isUndefined && (applies() || expressions.binding().hasOnSqlTables(Meaning.MATCHED_TYPES))) {
            throw new QueryException(
                            QueryErrorCode.TYPE_MISMATCH,
                            source.sqlName() + " cannot be cast to " + target.sqlName()
                                    + "; use TO_TIMESTAMP or EXTRACT(EPOCH FROM ...)",
                            cast.position())
                    .inPostgresql(PostgresqlState.NO_SUCH_CAST);
        }
    }
}
