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
    /** All are text or the numbers of times, and some are times whose text can sort wrongly. */
    TIME,

    /** No sample tells, so each value has to speak for itself. */
    UNSEEN,

    OTHER;

    /** Judges the values that some items have at a path. */
    record Question(Path path) implements Function<List<Item>, UsualValue> {
        @Override
        public UsualValue apply(List<Item> items) {
            List<AttributeValue> values =
                    items.stream().map(path::in).filter(Truth::isKnown).toList();
            if (values.isEmpty()) {
                return UNSEEN;
            } else if (values.stream()
                            .allMatch(value -> value instanceof StringValue || TimeForm.exampleOf(value) != null)
                    && values.stream()
                            .anyMatch(value -> value instanceof StringValue text
                                    && (TimeForm.exampleOf(text) != null || LooseTimes.exampleOf(text) != null))) {
                return TIME;
            }
            long numbers = values.stream()
                    .filter(value -> StoredValue.read(value, AttributeType.N) != null)
                    .count();
            return values.stream().anyMatch(value -> value.type() == AttributeType.N)
                            && numbers >= SampledForms.AGREEMENT * values.size()
                    ? NUMBER
                    : OTHER;
        }
    }
}
