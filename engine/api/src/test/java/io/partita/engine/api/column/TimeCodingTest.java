package io.partita.engine.api.column;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.item.AttributeValue;
import java.time.LocalDate;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class TimeCodingTest {
    private final TimeCoding dates = Objects.requireNonNull(TimeCoding.of(AttributeValue.of("2024-01-01")));

    @Test
    void theCodeOfADateCountsItsDaysSince1970() {
        assertThat(LocalDate.of(1, 1, 1)
                        .datesUntil(LocalDate.of(2500, 1, 1))
                        .filter(day -> dates.code(AttributeValue.of(day.toString())) != day.toEpochDay()))
                .isEmpty();
    }

    @Test
    void aDayThatItsMonthLacksHasNoCode() {
        assertThat(dates.code(AttributeValue.of("2100-02-29"))).isEqualTo(ValueVector.OTHER);
        assertThat(dates.code(AttributeValue.of("2024-04-31"))).isEqualTo(ValueVector.OTHER);
    }
}
