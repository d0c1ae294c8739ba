package io.partita.engine.api.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ConversionTest {
    private static final List<Conversion> STEPS = List.of(
            new Conversion(Map.of("a", "b"), Set.of(), Map.of()),
            new Conversion(Map.of("b", "c"), Set.of(), Map.of()),
            new Conversion(Map.of("c", "a"), Set.of(), Map.of()),
            new Conversion(Map.of("a", "b", "b", "a"), Set.of(), Map.of()),
            new Conversion(Map.of(), Set.of("a"), Map.of()),
            new Conversion(Map.of(), Set.of("b"), Map.of("b", AttributeValue.of(7))),
            new Conversion(Map.of(), Set.of(), Map.of("a", AttributeValue.of(8))),
            new Conversion(Map.of(), Set.of(), Map.of("c", AttributeValue.of(9))));

    @Test
    void aCompositionHasTheEffectOfItsSteps() {
        for (Item item : List.of(
                Item.EMPTY,
                Item.of(Map.of("a", AttributeValue.of(1))),
                Item.of(Map.of("b", AttributeValue.of(2))),
                Item.of(Map.of("a", AttributeValue.of(1), "b", AttributeValue.of(2), "c", AttributeValue.of(3))))) {
            check(item, Conversion.NONE, item, 4);
        }
    }

    private static void check(Item original, Conversion composed, Item expected, int stepsLeft) {
        assertThat(composed.apply(original)).as("%s of %s", composed, original).isEqualTo(expected);
        if (stepsLeft > 0) {
            STEPS.forEach(step -> check(original, composed.andThen(step), step.apply(expected), stepsLeft - 1));
        }
    }
}
