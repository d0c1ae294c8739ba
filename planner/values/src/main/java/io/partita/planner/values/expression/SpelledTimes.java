package io.partita.planner.values.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.type.SqlType;
import java.time.LocalDate;
import java.time.Month;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The further spellings of dates that a CAST and a SQL table take: {@code 20240105}, {@code Jan 5, 2024}, {@code 5 January 2024}, and the words now,
 * today, yesterday and tomorrow. Stored text is never read so.
 */
public final class SpelledTimes {
    private static final String TIME = "(?<time>[ T].{1,60})?";
    private static final List<Pattern> DATES = Stream.of(
                    "(?<year>\\d{4})(?<month>\\d\\d)(?<day>\\d\\d)",
                    "(?<month>[a-z]{3,9}) (?<day>\\d\\d?),? (?<year>\\d{4})",
                    "(?<day>\\d\\d?)[ -](?<month>[a-z]{3,9})[ -](?<year>\\d{4})")
            .map(date -> Pattern.compile(date + TIME, Pattern.CASE_INSENSITIVE))
            .toList();
    private static final Pattern LOCAL_WITH_OFFSET =
            Pattern.compile("( *[\\d/-]{8,10} |[\\dTt /-]{0,20}\\d:[\\d:.]{2,40} *)(?:[Zz]|[+-][\\d:]{1,8}) *");
    private static final List<String> DAYS = List.of("yesterday", "today", "tomorrow");

    private SpelledTimes() {}

    /** Whether a text is one of the words, whose value depends on the clock. */
    public static boolean readsClock(String text) {
        return text.equalsIgnoreCase("now") || DAYS.contains(text.toLowerCase(Locale.ROOT));
    }

    /** The value in ISO-8601 if it is such a text for a date or a timestamp. Any other value is returned as it is. */
    public static AttributeValue read(AttributeValue value, SqlType type, Arguments arguments) {
        if (!(type == SqlType.DATE || type.isTimestamp())
                || !(value instanceof AttributeValue.StringValue text)
                || text.value().startsWith("-", 4)) {
            return value;
        } else if (!readsClock(text.value())) {
            return AttributeValue.of(inIso(text.value()));
        }
        ZoneId zone = arguments.timeZone();
        int day = DAYS.indexOf(text.value().toLowerCase(Locale.ROOT));
        return AttributeValue.of(
                day < 0
                        ? arguments.now().atZone(zone).toOffsetDateTime().toString()
                        : LocalDate.ofInstant(arguments.now(), zone)
                                .plusDays(day - 1L)
                                .toString());
    }

    /** The same for a text that is not one of the words. */
    public static String inIso(String text) {
        return DATES.stream()
                .map(date -> date.matcher(text))
                .filter(Matcher::matches)
                .findFirst()
                .map(date -> date.group("year") + "-" + month(date.group("month")) + "-" + date.group("day")
                        + Objects.requireNonNullElse(date.group("time"), ""))
                .orElse(text);
    }

    /** PostgreSQL's driver adds an offset to dates and local times, and the server ignores it. */
    public static String withoutOffset(String text) {
        Matcher local = LOCAL_WITH_OFFSET.matcher(text);
        return local.matches() ? local.group(1).strip() : text;
    }

    private static String month(String written) {
        return Stream.of(Month.values())
                .filter(month -> month.name().startsWith(written.toUpperCase(Locale.ROOT)))
                .findFirst()
                .map(month -> String.valueOf(month.getValue()))
                .orElse(written);
    }
}
