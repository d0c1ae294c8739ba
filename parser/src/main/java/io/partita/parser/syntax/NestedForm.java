package io.partita.parser.syntax;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The calls that stand for PartiQL's forms in the tree. A path with wildcards works on the list of the values that it has reached so far. */
public enum NestedForm {
    /** {@code a[*]} is {@code EACH_ELEMENT([a])}. */
    EACH_ELEMENT,
    /** {@code a.*} is {@code EACH_MEMBER([a])}. */
    EACH_MEMBER,
    /** {@code a[*].b[0]} is {@code EACH_STEP(EACH_ELEMENT([a]), 'b', 0)}. */
    EACH_STEP,
    /** {@code SELECT t.a.*} is {@code SELECT MEMBER_COLUMNS(t.a)}. */
    MEMBER_COLUMNS,
    /** {@code {t.a: 1}} is {@code MAP_OF_ENTRIES([{'name': t.a, 'value': 1}])}. PIVOT takes the entries from a query. */
    MAP_OF_ENTRIES;

    public static final String NAME = "name";
    public static final String VALUE = "value";

    private static final Map<String, NestedForm> BY_NAME =
            Stream.of(values()).collect(Collectors.toUnmodifiableMap(Enum::name, form -> form));

    public Expression call(List<Expression> arguments, Position position) {
        return Expression.FunctionCall.of(new Identifier(name(), false, position), arguments, position);
    }

    /** Returns null for any other expression. */
    public static @Nullable NestedForm of(Expression expression) {
        if (!(expression instanceof Expression.FunctionCall call)) {
            return null;
        }
        NestedForm form = BY_NAME.get(call.name().text());
        boolean fits = form != null
                && (form == EACH_STEP
                        ? call.arguments().size() > 1
                        : call.arguments().size() == 1)
                && call.equals(Expression.FunctionCall.of(call.name(), call.arguments(), call.position()));
        return fits ? form : null;
    }
}
