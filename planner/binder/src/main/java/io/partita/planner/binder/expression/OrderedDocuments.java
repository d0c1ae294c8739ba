package io.partita.planner.binder.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.catalog.sample.UsualValue;
import io.partita.planner.values.aggregate.AggregateFunction;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.StoredValue;
import io.partita.planner.values.implicit.DocumentOrder;
import io.partita.planner.values.implicit.JsonCoercion;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.SqlType;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Lets JSON values and arrays be sorted and compared in their {@link DocumentOrder}, where the dialect has it. Undeclared times and numbers get their order here too. */
public record OrderedDocuments(ExpressionBinder expressions) {
    boolean applies(Scalar value) {
        Binding binding = expressions.binding();
        return (binding.has(Meaning.JSON_VALUES) && expressions.types().of(value) == SqlType.JSON)
                || (binding.has(Meaning.TYPED_ARRAYS) && expressions.isSqlArray(value));
    }

    /** Whether the sample of a value shows times, and the other values may be times too. */
    boolean areTimes(List<Scalar> values) {
        return values.stream().anyMatch(value -> expressions.stored().usual(value) == UsualValue.TIME)
                && values.stream()
                        .allMatch(value -> expressions.types().of(value) == SqlType.ANY
                                ? expressions.stored().usual(value) != UsualValue.NUMBER
                                : value.isConstant() && expressions.types().of(value) == SqlType.STRING);
    }

    /** What a value is sorted by. Other values stay unchanged. */
    public Scalar key(Scalar value) {
        return applies(value)
                ? key(value, value)
                : switch (expressions.stored().usual(value)) {
                    case TIME -> DocumentOrder.OF_TIME.of(value);
                    case NUMBER -> StoredValue.NUMBER_IF_FIT.of(value);
                    case UNSEEN -> DocumentOrder.IF_TIME.of(value);
                    case OTHER -> value;
                };
    }

    private Scalar key(Scalar value, Scalar model) {
        EnumOperands enums = expressions.types().enums();
        return expressions.types().of(model) == SqlType.JSON
                ? DocumentOrder.OF_JSON.of(value)
                : DocumentOrder.OF_ARRAY.of(
                        enums.ordered(value, enums.of(model)),
                        DocumentOperands.name(expressions.documents().elementType(model)));
    }

    /** Numbers that compare with their first as the values do with theirs. */
    List<Scalar> compared(List<Scalar> values) {
        Scalar model = model(values);
        Scalar first = key(values.get(0), model);
        return Stream.concat(
                        Stream.<Scalar>of(new Scalar.Constant(AttributeValue.of(0))),
                        values.stream().skip(1).map(value -> DocumentOrder.COMPARE.of(key(value, model), first)))
                .toList();
    }

    /** GREATEST or LEAST. */
    Scalar extreme(DocumentOrder function, List<Scalar> values) {
        Scalar model = model(values);
        List<Scalar> keys = values.stream()
                .map(value -> key(applies(value) ? value : read(value, model), model))
                .toList();
        return expressions
                .comparison()
                .aggregated(AggregateFunction.MAX, List.of(key(model)), new Scalar.Call(function, keys));
    }

    private Scalar read(Scalar text, Scalar model) {
        return expressions.types().of(model) == SqlType.JSON
                ? JsonCoercion.JSONB.of(text)
                : expressions.documents().besideArrays(text, List.of(model));
    }

    /** The value whose type the others take. An array of an enum goes first. */
    private Scalar model(List<Scalar> values) {
        return values.stream()
                .filter(this::applies)
                .max(Comparator.comparing(value -> expressions.types().enums().of(value) != null))
                .orElseThrow();
    }
}
