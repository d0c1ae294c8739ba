package io.partita.planner.values.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PlainSpellingsTest {
    @ParameterizedTest
    @ValueSource(strings = {"0", "-0", "007", "10.50", "-3.25", "999999999999999999", "-0.0000000000000001"})
    void aPlainNumberHasItsValueAndScale(String text) {
        assertThat(PlainSpellings.number(text)).isEqualTo(new BigDecimal(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-", ".5", "5.", "1.2.3", "1e3", " 1", "+1", "--1", "1,5", "٣", "9999999999999999999"})
    void anyOtherNumberIsLeftToTheParser(String text) {
        assertThat(PlainSpellings.number(text)).isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "2024-02-29,true,true",
        "0001-01-01,true,true",
        "1900-02-29,false,false",
        "0000-01-01,false,false",
        "2026-13-01,false,false",
        "2026-04-31,false,false",
        "2026/04/01,false,false",
        "2026-4-1,false,false",
        "2026-04-01 10:00:00.5,false,true",
        "2026-04-01T10:00,false,true",
        "2026-04-01 10:00Z,false,false",
        "2026-04-01 10:00-02,false,false",
        "2026-04-01 10:00 UTC,false,false"
    })
    void onlyExistingDatesWithoutAZoneArePlain(String text, boolean isDate, boolean isLocal) {
        assertThat(PlainSpellings.isDate(text)).isEqualTo(isDate);
        assertThat(PlainSpellings.isLocal(text)).isEqualTo(isLocal);
    }
}
