package io.partita.planner.catalog.sample;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.values.expression.Moments;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.form.LooseTimes;
import io.partita.planner.values.form.TimeForm;
import java.util.List;
import java.util.function.Function;

/**
 * The kinds of times that the sampled values at a path of documents have.
 *
 * @param timestamps as text
 * @param dates as text without a time of day
 * @param numbers since 1970, or such as 20240501
 */
public record SampledTimes(boolean timestamps, boolean dates, boolean numbers) {
    /** Finds them in some items. */
    record Question(Path path) implements Function<List<Item>, SampledTimes> {
        @Override
        public SampledTimes apply(List<Item> items) {
            List<AttributeValue> values =
                    items.stream().map(path::in).filter(Truth::isKnown).toList();
            return new SampledTimes(
                    values.stream()
                            .anyMatch(value -> value instanceof StringValue text
                                    && (TimeForm.exampleOf(text) != null || LooseTimes.exampleOf(text) != null)),
                    values.stream()
                            .anyMatch(value -> value instanceof StringValue text
                                    && TimeForm.exampleOf(text) == null
                                    && TimeForm.isTime(text)),
                    values.stream()
                            .anyMatch(value -> value instanceof AttributeValue.NumberValue
                                    && (TimeForm.exampleOf(value) != null || Moments.ofDigits(value) != null)));
        }
    }
}
