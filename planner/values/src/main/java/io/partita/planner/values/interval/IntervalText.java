package io.partita.planner.values.interval;

import io.partita.planner.values.error.PostgresqlState;
import io.partita.planner.values.error.QueryException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads and writes intervals in PostgreSQL's notation: {@code 1 year 2 mons -3 days +04:05:06.5}. */
public final class IntervalText {
    private static final int MAX_LENGTH = 500;
    private static final Pattern TERM = Pattern.compile(
            "\\s*(?<sign>[+-]?)\\s*(?:"
                    + "(?<hours>\\d{1,20}):(?<minutes>\\d{2})(?::(?<seconds>\\d{2}(?:\\.\\d{1,9})?))?(?!\\S)"
                    + "|(?<count>(?:\\d{1,30}(?:\\.\\d{0,30})?|\\.\\d{1,30})(?:e[+-]?\\d{1,2})?)\\s*(?:sql_tsi_)?(?<unit>[a-z]+))");
    private static final String AGO = " ago";

    private IntervalText() {}

    /**
     * Reads an interval.
     *
     * @throws QueryException INVALID_VALUE if the text is not one
     */
    public static Interval parse(String text) {
        Interval interval = tryParse(text);
        if (interval == null) {
            throw PostgresqlState.INVALID_TIME.invalid("'" + (text.length() > 60 ? text.substring(0, 60) + "…" : text)
                    + "' is not an interval; write numbers with units from years to microseconds,"
                    + " such as '1 month 2 days' or '1 day 02:30'");
        }
        return interval;
    }

    /** Returns null if the text is not an interval. */
    public static @Nullable Interval tryParse(String text) {
        if (text.isBlank() || text.length() > MAX_LENGTH) {
            return null;
        }
        String words = text.strip().toLowerCase(Locale.ROOT);
        if (words.length() > 2 && words.charAt(0) == 'p') {
            // In ISO-8601, as in P1M2DT3M, an M before the T means months.
            words = words.substring(1).replaceFirst("^([^tm]*)m", "$1mon").replace('t', ' ');
        }
        if (words.equals("0")) {
            return Interval.ZERO;
        }
        boolean isAgo = words.endsWith(AGO);
        int end = words.length() - (isAgo ? AGO.length() : 0);
        Interval sum = Interval.ZERO;
        Matcher matcher = TERM.matcher(words);
        for (int at = 0; at < end; at = matcher.end()) {
            Interval term = matcher.region(at, end).lookingAt() ? term(matcher) : null;
            if (term == null) {
                return null;
            }
            sum = matcher.group("sign").equals("-") == isAgo ? sum.plus(term) : sum.minus(term);
        }
        return sum;
    }

    private static @Nullable Interval term(Matcher term) {
        if (term.group("count") != null) {
            return units(new BigDecimal(term.group("count")), term.group("unit"));
        }
        return Interval.ofSeconds(new BigDecimal(term.group("hours"))
                .multiply(Interval.HOUR_SECONDS)
                .add(new BigDecimal(term.group("minutes")).multiply(Interval.MINUTE_SECONDS))
                .add(new BigDecimal(Objects.requireNonNullElse(term.group("seconds"), "0"))));
    }

    private static @Nullable Interval units(BigDecimal count, String unit) {
        return switch (unit) {
            case "year", "years", "yr", "yrs", "y" -> months(count.multiply(Interval.YEAR_MONTHS));
            case "quarter", "quarters" -> months(count.multiply(BigDecimal.valueOf(3)));
            case "month", "months", "mon", "mons" -> months(BigDecimal.ONE).times(count);
            case "week", "weeks", "w" -> days(count.multiply(BigDecimal.valueOf(7)));
            case "day", "days", "d" -> days(count);
            case "hour", "hours", "hr", "hrs", "h" -> Interval.ofSeconds(count.multiply(Interval.HOUR_SECONDS));
            case "minute", "minutes", "min", "mins", "m" -> Interval.ofSeconds(count.multiply(Interval.MINUTE_SECONDS));
            case "second", "seconds", "sec", "secs", "s" -> Interval.ofSeconds(count);
            case "millisecond", "milliseconds", "ms" -> Interval.ofSeconds(count.movePointLeft(3));
            case "microsecond", "microseconds", "us" -> Interval.ofSeconds(count.movePointLeft(6));
            default -> null;
        };
    }

    private static Interval months(BigDecimal count) {
        return new Interval(count, BigDecimal.ZERO, BigDecimal.ZERO);
    }

    private static Interval days(BigDecimal count) {
        return count.scale() <= 0
                ? new Interval(BigDecimal.ZERO, count, BigDecimal.ZERO)
                : days(BigDecimal.ONE).times(count);
    }

    static String format(Interval interval) {
        BigDecimal[] years = interval.months().divideAndRemainder(Interval.YEAR_MONTHS);
        List<String> terms = new ArrayList<>();
        addCount(terms, years[0], " year");
        addCount(terms, years[1], " mon");
        addCount(terms, interval.days(), " day");
        if (terms.isEmpty() || interval.seconds().signum() != 0) {
            BigDecimal[] hours =
                    interval.seconds().abs().stripTrailingZeros().divideAndRemainder(Interval.HOUR_SECONDS);
            BigDecimal[] minutes = hours[1].divideAndRemainder(Interval.MINUTE_SECONDS);
            terms.add(sign(terms, interval.seconds()) + padded(hours[0]) + ":" + padded(minutes[0]) + ":"
                    + padded(minutes[1]));
        }
        return String.join(" ", terms);
    }

    /** The interval in ISO-8601, where each part has its own sign: {@code P1Y2M-3DT4H5M6.5S}. */
    public static String iso(Interval interval) {
        BigDecimal[] years = interval.months().divideAndRemainder(Interval.YEAR_MONTHS);
        BigDecimal[] hours = interval.seconds().divideAndRemainder(Interval.HOUR_SECONDS);
        BigDecimal[] minutes = hours[1].divideAndRemainder(Interval.MINUTE_SECONDS);
        String date = isoPart(years[0], 'Y') + isoPart(years[1], 'M') + isoPart(interval.days(), 'D');
        String time = isoPart(hours[0], 'H') + isoPart(minutes[0], 'M') + isoPart(minutes[1], 'S');
        if (time.isEmpty()) {
            return date.isEmpty() ? "PT0S" : "P" + date;
        }
        return "P" + date + "T" + time;
    }

    private static String isoPart(BigDecimal count, char unit) {
        return count.signum() == 0 ? "" : count.stripTrailingZeros().toPlainString() + unit;
    }

    private static void addCount(List<String> terms, BigDecimal count, String unit) {
        if (count.signum() != 0) {
            terms.add(sign(terms, count)
                    + count.abs().toPlainString()
                    + unit
                    + (count.compareTo(BigDecimal.ONE) == 0 ? "" : "s"));
        }
    }

    /** A positive term has a sign only after a negative one. */
    private static String sign(List<String> before, BigDecimal number) {
        if (number.signum() < 0) {
            return "-";
        }
        return !before.isEmpty() && before.get(before.size() - 1).startsWith("-") ? "+" : "";
    }

    private static String padded(BigDecimal number) {
        return (number.compareTo(BigDecimal.TEN) < 0 ? "0" : "")
                + number.stripTrailingZeros().toPlainString();
    }
}
