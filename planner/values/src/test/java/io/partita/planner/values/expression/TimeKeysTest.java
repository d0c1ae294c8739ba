package io.partita.planner.values.expression;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.expression.TimeKeys.TextRange;
import io.partita.planner.values.type.SqlType;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every spelling of a time is compared as that time, and lies in the ranges that are read for it. */
class TimeKeysTest {
    private static final Instant START = Instant.parse("2024-01-01T00:00:00Z");
    private static final int SECONDS_OF_A_YEAR = 366 * 86_400;

    private static Arguments arguments(String zone) {
        return new Arguments(List.of(), Instant.EPOCH, ZoneId.of(zone));
    }

    private static String time(String text, Arguments arguments) {
        AttributeValue time = TimeValues.comparable(AttributeValue.of(text), arguments);
        assertThat(time).as(text).isNotNull();
        return ((StringValue) time).value();
    }

    /** As clocks show the moment, and as itself. */
    private static List<String> spellings(Instant moment, ZoneId zone) {
        LocalDateTime wall = LocalDateTime.ofInstant(moment, zone);
        List<String> spellings = new ArrayList<>();
        spellings.add(StoredTimeText.of(wall));
        spellings.add(StoredTimeText.of(wall).replace('T', ' '));
        spellings.add(wall.toString());
        spellings.add(StoredTimeText.of(moment.atOffset(java.time.ZoneOffset.UTC)));
        spellings.add(moment.toString());
        return spellings;
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTC", "America/Los_Angeles", "Asia/Kolkata", "Pacific/Kiritimati"})
    void theRangesHoldEverySpellingOfWhatLiesBetween(String zone) {
        Random random = new Random(zone.hashCode());
        Arguments arguments = arguments(zone);
        for (int i = 0; i < 2_000; i++) {
            Instant first = START.plusSeconds(random.nextInt(SECONDS_OF_A_YEAR));
            Instant last = first.plusSeconds(random.nextInt(random.nextBoolean() ? 600 : 200_000));
            Instant moment =
                    first.plusMillis((long) (random.nextDouble() * (last.toEpochMilli() - first.toEpochMilli())));
            String low = time(first.toString(), arguments);
            String high = time(last.toString(), arguments);
            List<TextRange> ranges = TimeKeys.ranges(
                    random.nextInt(4) == 0 ? null : low,
                    random.nextInt(4) == 0 ? null : high,
                    SqlType.TIMESTAMP,
                    arguments);
            for (String spelling : spellings(moment, ZoneId.of(zone))) {
                String time = time(spelling, arguments);
                if (time.compareTo(low) >= 0 && time.compareTo(high) <= 0) {
                    assertThat(ranges.stream().filter(range -> holds(range, spelling)))
                            .as("%s from %s to %s in %s", spelling, low, high, ranges)
                            .hasSize(1);
                }
            }
        }
    }

    private static boolean holds(TextRange range, String text) {
        return text.compareTo(range.low()) >= 0 && text.compareTo(range.high()) <= 0;
    }

    @Test
    void fiveMinutesTakeFiveMinutesOfEachSpelling() {
        assertThat(TimeKeys.ranges("2024-05-01T09:30:00", "2024-05-01T09:35:00", SqlType.TIMESTAMP, arguments("UTC")))
                .containsExactlyInAnyOrder(
                        new TextRange("2024-05-01T09:30", "2024-05-01T09:35:00~"),
                        new TextRange("2024-05-01 09:30", "2024-05-01 09:35:00~"));
    }

    @Test
    void theHourThatClocksShowTwiceIsInTheOrderOfTime() {
        Arguments arguments = arguments("America/Los_Angeles");
        List<String> times = new ArrayList<>();
        for (Instant moment = Instant.parse("2024-11-03T07:00:00Z");
                moment.isBefore(Instant.parse("2024-11-03T12:00:00Z"));
                moment = moment.plusSeconds(600)) {
            times.add(time(moment.toString(), arguments));
        }
        assertThat(times).isSorted().doesNotHaveDuplicates();
        assertThat(times).allSatisfy(time -> assertThat(time(time, arguments)).isEqualTo(time));
    }
}
