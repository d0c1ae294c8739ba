package io.partita.planner.values.form;

import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Moments;
import io.partita.planner.values.expression.TimeValues;
import io.partita.planner.values.text.TemporalParser;
import io.partita.planner.values.type.SqlType;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Times that people have typed, such as {@code 2024-3-1 9:00} and {@code 2024/03/01}. They are read as times, but their texts sort anywhere. */
public final class LooseTimes {
    /** The groups are the separator of the date, the one after it, what follows the hour, and the zone. */
    private static final Pattern PARTS =
            Pattern.compile("\\s*\\d{4}([-/])\\d\\d?[-/]\\d\\d?(?:([Tt ] *)\\d\\d?(:[\\d:.]+)(.*)|\\s*)");

    private static final DateTimeFormatter AFTER_HOUR = DateTimeFormatter.ofPattern(":mm:ss.SSSSSSSSS", Locale.ROOT);

    private LooseTimes() {}

    /** The example that stands for the spelling of such a time; null for a time in a usual form, and for any other text. */
    public static @Nullable StringValue exampleOf(StringValue text) {
        Matcher parts = PARTS.matcher(text.value());
        try {
            if (!parts.matches()
                    || StoredTime.formOf(text) != null
                    || TemporalParser.parse(text.value()) instanceof LocalTime) {
                return null;
            }
        } catch (DateTimeException noTime) {
            return null;
        }
        return new StringValue(String.join(parts.group(1), "2020", "1", "1")
                + (parts.group(2) == null
                        ? ""
                        : parts.group(2) + "0" + parts.group(3).replaceAll("\\d", "0") + parts.group(4)));
    }

    /** The texts of a time in the spelling of an example, with and without leading zeros. There are none if it has too few digits for that time. */
    static Stream<StringValue> spellings(StringValue time, StringValue example, Arguments arguments) {
        Matcher parts = PARTS.matcher(example.value());
        if (!parts.matches()) {
            return Stream.empty();
        }
        OffsetDateTime moment = (OffsetDateTime) Moments.of(TimeValues.stored(time, SqlType.TIMESTAMPTZ, arguments));
        LocalDateTime clock = moment.atZoneSameInstant(
                        TemporalParser.parse(example.value()) instanceof OffsetDateTime zoned
                                ? zoned.getOffset()
                                : arguments.timeZone())
                .toLocalDateTime();
        String digits = AFTER_HOUR.format(clock);
        String afterHour = parts.group(2) == null
                ? ""
                : digits.substring(0, Math.min(digits.length(), parts.group(3).length()));
        return Stream.of("%d", "%02d")
                .map(day -> String.format(
                        Locale.ROOT,
                        String.join(parts.group(1), "%04d", day, day),
                        clock.getYear(),
                        clock.getMonthValue(),
                        clock.getDayOfMonth()))
                .flatMap(date -> parts.group(2) == null
                        ? Stream.of(date)
                        : Stream.of("%d", "%02d")
                                .map(hour -> date
                                        + parts.group(2)
                                        + String.format(Locale.ROOT, hour, clock.getHour())
                                        + afterHour
                                        + parts.group(4)))
                .map(StringValue::new)
                .filter(text -> TimeValues.ordered(text, arguments).equals(TimeValues.ordered(time, arguments)));
    }
}
