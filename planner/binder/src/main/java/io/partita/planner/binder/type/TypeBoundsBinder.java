package io.partita.planner.binder.type;

import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.TypeName;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.TimePrecision;
import io.partita.planner.values.type.IntegerRange;
import io.partita.planner.values.type.SqlType;
import java.util.List;
import java.util.Set;

/** What the type of a CAST says beside its kind: a length, a precision and scale, or that it is a narrower one. */
public final class TypeBoundsBinder {
    private static final Set<String> ONE_CHARACTER = Set.of("CHAR", "CHARACTER");
    private static final Set<String> SINGLE = Set.of("REAL", "FLOAT4");

    /** FLOAT(p) of up to so many binary digits is REAL. */
    private static final int SINGLE_PRECISION = 24;

    private TypeBoundsBinder() {}

    public static List<Scalar> bounds(TypeName written, SqlType type) {
        List<Integer> arguments = written.arguments();
        return switch (type) {
            case NUMBER -> numbers(checked(written));
            case STRING ->
                written.name().equals("TIMETZ")
                        ? List.of()
                        : numbers(
                                arguments.isEmpty() && ONE_CHARACTER.contains(written.name())
                                        ? List.of(1)
                                        : checked(written));
            case INTEGER -> {
                IntegerRange range = IntegerRange.of(written.name());
                yield range == null || range == IntegerRange.INTEGER ? List.of() : word(range.name());
            }
            case DOUBLE -> {
                boolean isSingle = SINGLE.contains(written.name())
                        || (written.name().equals("FLOAT")
                                && !arguments.isEmpty()
                                && arguments.get(0) <= SINGLE_PRECISION);
                yield isSingle ? word("REAL") : List.of();
            }
            case BINARY -> written.name().equals("BYTEA") ? word("BYTEA") : List.of();
            default -> TimePrecision.rounds(type, arguments) ? numbers(arguments) : List.of();
        };
    }

    private static List<Integer> checked(TypeName type) {
        List<Integer> bounds = type.arguments();
        if (bounds.size() > 1 && bounds.get(1) > bounds.get(0)) {
            throw BindingRefusals.invalid("a precision is at least its scale", type.position());
        } else if (!bounds.isEmpty() && bounds.get(0) == 0) {
            throw BindingRefusals.invalid("a length or precision is at least 1", type.position());
        }
        return bounds;
    }

    private static List<Scalar> numbers(List<Integer> bounds) {
        return bounds.stream()
                .<Scalar>map(bound -> new Scalar.Constant(AttributeValue.of(bound)))
                .toList();
    }

    private static List<Scalar> word(String name) {
        return List.of(new Scalar.Constant(AttributeValue.of(name)));
    }
}
