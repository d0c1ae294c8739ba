package io.partita.planner.catalog.sample;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.values.expression.StoredValue;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.form.LooseTimes;
import io.partita.planner.values.form.TimeForm;
import java.util.List;
import java.util.function.Function;

/** What the sampled values at a path of documents stand for. */
public enum UsualValue {
    /** Some are numbers, and nearly all others spell one. */
    NUMBER,
    /** All are text, and some are times whose text can sort wrongly. */
    TIME,
    OTHER;

    /** Judges the values that some items have at a path. */
    record Question(Path path) implements Function<List<Item>, UsualValue> {
        @Override
        public UsualValue apply(List<Item> items) {
            List<AttributeValue> values =
                    items.stream().map(path::in).filter(Truth::isKnown).toList();
            if (values.stream().anyMatch(value -> value.type() == AttributeType.N)) {
                long numbers = values.stream()
                        .filter(value -> StoredValue.read(value, AttributeType.N) != null)
                        .count();
                return numbers >= SampledForms.AGREEMENT * values.size() ? NUMBER : OTHER;
            }
            return values.stream().allMatch(StringValue.class::isInstance)
                            && values.stream()
                                    .map(StringValue.class::cast)
                                    .anyMatch(text ->
                                            TimeForm.exampleOf(text) != null || LooseTimes.exampleOf(text) != null)
                    ? TIME
                    : OTHER;
        }
    }
}
