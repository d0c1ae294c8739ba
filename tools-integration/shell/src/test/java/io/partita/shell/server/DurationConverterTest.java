package io.partita.shell.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class DurationConverterTest {
    private final DurationConverter converter = new DurationConverter();

    @ParameterizedTest
    @CsvSource({"500ms,PT0.5S", "10s,PT10S", "10 S,PT10S", "5m,PT5M", "2h,PT2H", "1d,P1D", "PT1M30S,PT90S", "pt0s,PT0S"
    })
    void readsBothForms(String text, Duration expected) {
        assertThat(converter.convert(text)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "10", "s", "-1s", "1w", "99999999999999999999d"})
    void showsTheFormsForAnythingElse(String text) {
        assertThatThrownBy(() -> converter.convert(text)).hasMessageContaining("write 500ms, 10s");
    }
}
