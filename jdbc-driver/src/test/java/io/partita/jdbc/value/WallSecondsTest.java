package io.partita.jdbc.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.item.AttributeValue;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WallSecondsTest {
    @ParameterizedTest
    @ValueSource(strings = {"UTC", "+05:45", "Etc/GMT+8"})
    void aTimestampOfEachDayNamesItsMoment(String zone) throws SQLException {
        TemporalReading reading = new TemporalReading(ZoneId.of(zone));
        for (LocalDateTime wall = LocalDateTime.of(1969, 12, 30, 0, 0);
                wall.getYear() < 2038;
                wall = wall.plusSeconds(86_333)) {
            assertThat(reading.timestamp(AttributeValue.of(StoredTimes.of(wall)), null)
                            .toInstant())
                    .isEqualTo(wall.atZone(ZoneId.of(zone)).toInstant());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2023-02-29T00:00:00",
                "2024-13-01T00:00:00",
                "2024-00-01T00:00:00",
                "2024-01-00T00:00:00",
                "2024-01-0xT00:00:00",
                "20/4-01-01T00:00:00",
                "2024-01-01T24:00:00",
                "2024-01-01T00:60:00",
                "2024-01-01T00:00:60",
                "2024-01-01T00:00:00Z"
            })
    void otherTextIsLeftToTheParser(String text) {
        assertThat(WallSeconds.of(text)).isEqualTo(-1);
    }
}
