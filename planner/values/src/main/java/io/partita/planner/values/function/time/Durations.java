package io.partita.planner.values.function.time;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.function.declaration.Inputs;
import io.partita.planner.values.interval.Interval;
import io.partita.planner.values.interval.IntervalText;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Intervals from numbers and as text. */
final class Durations {
    private static final List<Interval> UNITS = Stream.of("year", "month", "week", "day", "hour", "minute", "second")
            .map(unit -> IntervalText.parse("1 " + unit))
            .toList();
    private static final Map<String, String> PARTS =
            Map.of("YYYY", "YEAR", "MM", "MONTH", "DD", "DAY", "HH24", "HOUR", "MI", "MINUTE", "SS", "SECOND");
    private static final Pattern PLACE =
            Pattern.compile("(?i)\"([^\"]*)\"|(FM)?(YYYY|MM|DD(?!D)|HH24|MI|SS(?!S))|\\p{L}");

    private Durations() {}

    static AttributeValue made(Inputs in) {
        return IntStream.range(0, in.count())
                .mapToObj(place -> UNITS.get(place).times(in.number(place)))
                .reduce(Interval.ZERO, Interval::plus)
                .value();
    }

    static String fill(String pattern, Interval interval) {
        return PLACE.matcher(pattern).replaceAll(place -> {
            if (place.group(1) != null) {
                return Matcher.quoteReplacement(place.group(1));
            } else if (place.group(3) == null) {
                throw Templates.unknown("an interval", pattern, place.start(), "YYYY, MM, DD, HH24, MI and SS");
            }
            String name = place.group(3).toUpperCase(Locale.ROOT);
            long number = interval.part(PARTS.get(name)).longValue();
            int width = place.group(2) != null ? 1 : name.equals("YYYY") ? 4 : 2;
            return (number < 0 ? "-" : "") + String.format(Locale.ROOT, "%0" + width + "d", Math.abs(number));
        });
    }
}
