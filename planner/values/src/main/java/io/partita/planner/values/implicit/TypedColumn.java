package io.partita.planner.values.implicit;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.ScalarText;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.SqlType;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A column to which an entity view gives a type. The first operand is the stored value. The others are the key of its item, which a failure names.
 *
 * @param conversion converts its only operand as a declared column does
 * @param forms examples of the forms in which times are stored, of which writes use the first; empty if they are not known
 * @param keepsText whether it shows all stored text as it is
 * @param reachesKeys whether a key that holds the stored value can be searched by a value of the type
 */
public record TypedColumn(
        String view,
        ScalarFunction conversion,
        List<AttributeValue> forms,
        boolean keepsText,
        boolean reachesKeys,
        List<String> key)
        implements ScalarFunction {
    public Scalar around(Scalar stored) {
        return new Scalar.Call(
                this,
                Stream.concat(Stream.of(stored), key.stream().map(name -> new Scalar.Attribute(Path.of(name))))
                        .toList());
    }

    /** Returns null unless the scalar is such a column. */
    public static @Nullable TypedColumn of(Scalar scalar) {
        return scalar instanceof Scalar.Call call && call.function() instanceof TypedColumn column ? column : null;
    }

    public static boolean is(Scalar scalar) {
        return of(scalar) != null;
    }

    /** The stored value of such a column, or else the scalar itself. */
    public static Scalar strip(Scalar scalar) {
        return is(scalar) ? ((Scalar.Call) scalar).operands().get(0) : scalar;
    }

    /** A value that is written to the column, in its type. */
    public Scalar converted(Scalar value) {
        return new Scalar.Call(conversion, List.of(value));
    }

    /** Returns null for a value that does not fit. */
    public @Nullable AttributeValue tryConvert(AttributeValue value, Arguments arguments) {
        try {
            return converted(new Scalar.Constant(value)).evaluate(Row.EMPTY, arguments);
        } catch (QueryException unfit) {
            return null;
        }
    }

    @Override
    public String symbol() {
        return conversion.symbol();
    }

    @Override
    public SqlType resultType() {
        return Objects.requireNonNull(conversion.resultType());
    }

    @Override
    public boolean isImplicit() {
        return true;
    }

    @Override
    public boolean isStrict(int place) {
        return place == 0;
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        try {
            return conversion.evaluate(operands, row, arguments);
        } catch (QueryException unfit) {
            if (!unfit.isOfValue() && unfit.code() != QueryErrorCode.TYPE_MISMATCH) {
                throw unfit;
            }
            String item = IntStream.range(0, key.size())
                    .mapToObj(place -> key.get(place) + " = "
                            + ScalarText.of(operands.get(place + 1).evaluate(row, arguments)))
                    .collect(Collectors.joining(" AND "));
            // Only the failure of a value spares a row that another condition excludes.
            throw QueryException.of(
                    unfit.isOfValue() ? unfit.code() : QueryErrorCode.INVALID_TEXT,
                    "in the item " + item + ", " + unfit.getMessage()
                            + "; correct the item, or give the column the type ANY in the view. CHECK VIEW " + view
                            + " lists all such items",
                    unfit);
        }
    }
}
