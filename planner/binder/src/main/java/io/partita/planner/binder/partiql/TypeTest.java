package io.partita.planner.binder.partiql;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.Expression;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.TypeNames;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** What stands behind IS: NULL, MISSING or a type, by the names that the language has for it. */
final class TypeTest {
    private static final Map<String, List<AttributeType>> TYPES = Map.ofEntries(
            Map.entry("BOOL", List.of(AttributeType.BOOL)),
            Map.entry("BOOLEAN", List.of(AttributeType.BOOL)),
            Map.entry("INT", List.of(AttributeType.N)),
            Map.entry("INTEGER", List.of(AttributeType.N)),
            Map.entry("DECIMAL", List.of(AttributeType.N)),
            Map.entry("NUMERIC", List.of(AttributeType.N)),
            Map.entry("FLOAT", List.of(AttributeType.N)),
            Map.entry("STRING", List.of(AttributeType.S)),
            Map.entry("SYMBOL", List.of(AttributeType.S)),
            Map.entry("BLOB", List.of(AttributeType.B)),
            Map.entry("LIST", List.of(AttributeType.L)),
            Map.entry("STRUCT", List.of(AttributeType.M)),
            Map.entry("TUPLE", List.of(AttributeType.M)),
            Map.entry("BAG", List.of(AttributeType.SS, AttributeType.NS, AttributeType.BS)));

    private TypeTest() {}

    /** Without the NOT that may stand before it. */
    static Scalar of(Scalar operand, Expression.Is is, PartiqlBinding binding) {
        Supplier<QueryException> refusal = () -> PartiqlRefusals.operator("IS", is.position());
        if (is.test() instanceof Expression.IsType test) {
            List<AttributeType> types = TYPES.get(test.type().name().toUpperCase(Locale.ROOT));
            if (types == null || !test.type().arguments().isEmpty()) {
                binding.extension(refusal);
                types = List.of(Optional.ofNullable(TypeNames.find(test.type().name()))
                        .map(SqlType::stored)
                        .orElseThrow(refusal));
            }
            List<Scalar> tests = types.stream()
                    .map(type ->
                            ScalarFunctions.HAS_TYPE.of(operand, new Scalar.Constant(AttributeValue.of(type.name()))))
                    .toList();
            return tests.size() == 1 ? tests.get(0) : new Scalar.Call(ScalarFunctions.OR, tests);
        } else if (is.test() != Expression.IsState.NULL && is.test() != Expression.IsState.MISSING) {
            binding.extension(refusal);
        }
        return switch ((Expression.IsState) is.test()) {
            case NULL -> ScalarFunctions.IS_NULL_EXACT.of(operand);
            case MISSING -> ScalarFunctions.IS_MISSING.of(operand);
            case UNKNOWN -> ScalarFunctions.IS_NULL.of(operand);
            case TRUE -> ScalarFunctions.IS_TRUE.of(operand);
            case FALSE -> ScalarFunctions.IS_TRUE.of(ScalarFunctions.NOT.of(operand));
        };
    }
}
