package io.partita.planner.values.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.text.TemporalParser;
import io.partita.planner.values.type.SqlType;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoField;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Times as keys. A key is found by its bytes, and a timestamp has three spellings that the driver has written: {@code
 * 2024-05-17T09:30:00} for a clock on the wall, the same with a blank for the T, and {@code 2024-05-17T07:30:00.000Z} for a
 * moment. So a time is looked up in all of them, and a range of times is a range of each. What is found is compared as
 * times again.
 *
 * <p>As a function, which stands in plans only, it makes the keys of a time, and they spread; the first is the one that is
 * written now.
 */
public enum TimeKeys implements ScalarFunction {
    SPELLINGS,
    /** Adds what Java, JavaScript and Python write, for the keys of a document table. */
    OF_APPLICATIONS;

    /** Behind every text that a time begins with, and every digit. */
    private static final String END = "~";

    private static final DateTimeFormatter OF_PYNAMODB =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSSxx", Locale.ROOT);

    private static final Pattern FIRST_DAY = Pattern.compile("(-01)?-01$");
    private static final int DATE = 10;
    public static final int SECOND = 19;
    private static final int MICROSECOND = 26;

    /** The length of a timestamp up to its milliseconds. */
    public static final int MILLISECOND = 23;

    /** A range of texts, both bounds included. */
    public record TextRange(String low, String high) {}

    /** What the text of a timestamp names. */
    public enum Kind {
        LOCAL_TIME,
        INSTANT;

        public static Kind of(String text) {
            return text.endsWith("Z") || text.endsWith("+00:00") || text.endsWith("+0000") ? INSTANT : LOCAL_TIME;
        }
    }

    public static TimeKeys in(boolean hasOwnTimes) {
        return hasOwnTimes ? SPELLINGS : OF_APPLICATIONS;
    }

    /**
     * The keys that may name a time.
     *
     * @param time a constant by which times are compared
     * @param type of the key's column
     */
    public Scalar of(Scalar time, SqlType type) {
        return new Scalar.Call(this, List.of(time, new Scalar.Constant(AttributeValue.of(type.name()))));
    }

    /** The time of which a scalar makes keys; null if it does not. */
    public static @Nullable Scalar time(Scalar scalar) {
        return scalar instanceof Scalar.Call call && call.function() instanceof TimeKeys
                ? call.operands().get(0)
                : null;
    }

    /** The type of the column whose keys a scalar makes. */
    public static SqlType type(Scalar spellings) {
        return type(((Scalar.Call) spellings).operands());
    }

    private static SqlType type(List<Scalar> operands) {
        return TimeValues.type(operands);
    }

    @Override
    public String symbol() {
        return "spellings";
    }

    @Override
    public AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        Scalar time = operands.get(0);
        AttributeValue value = time.evaluate(row, arguments);
        Set<AttributeValue> keys = new LinkedHashSet<>();
        Collection<AttributeValue> given = given(time, row, arguments);
        if (given.size() == 1 && isMoment(given.iterator().next())) {
            keys.addAll(given);
        }
        Collection<AttributeValue> times =
                value == null ? List.of() : Spread.isSpread(time) ? Spread.elements(value) : List.of(value);
        times.forEach(each -> keys.addAll(spellings(each, operands, arguments)));
        keys.addAll(given);
        return AttributeValue.of(List.copyOf(keys));
    }

    /** The texts that the time was made of, as they are: a key may have been written so. */
    private static Collection<AttributeValue> given(Scalar time, Row row, Arguments arguments) {
        if (!(time instanceof Scalar.Call call) || call.function() != ScalarFunctions.TIME_ORDER) {
            return List.of();
        }
        return Spread.elements(call.operands().get(0).evaluate(row, arguments)).stream()
                .filter(StringValue.class::isInstance)
                .toList();
    }

    private static boolean isMoment(AttributeValue text) {
        return ((StringValue) text).value().endsWith("Z");
    }

    /** The keys of one of the times that the operands of a call stand for. */
    public List<AttributeValue> spellings(AttributeValue time, List<Scalar> operands, Arguments arguments) {
        if (!(time instanceof StringValue text)) {
            return List.of();
        }
        SqlType type = type(operands);
        String shown = text.value();
        if (type != SqlType.TIMESTAMP || shown.length() <= DATE) {
            return List.of(AttributeValue.of(type == SqlType.DATE ? date(shown) : shown));
        }
        List<AttributeValue> keys = new ArrayList<>();
        if (shown.indexOf(END) < 0) {
            keys.add(time);
            keys.add(AttributeValue.of(date(shown) + ' ' + shown.substring(DATE + 1)));
        }
        OffsetDateTime moment = moment(shown, arguments);
        if (isWritable(moment)) {
            keys.add(AttributeValue.of(StoredTimeText.of(moment)));
            if (moment.get(ChronoField.NANO_OF_SECOND) == 0) {
                // Other programs leave out a fraction of zeros.
                keys.add(AttributeValue.of(moment.toInstant().toString()));
            }
        }
        if (this == OF_APPLICATIONS) {
            if (shown.indexOf(END) < 0) {
                addForeign(LocalDateTime.parse(shown), "", "", keys);
            }
            if (isWritable(moment)) {
                addForeign(moment.toLocalDateTime(), "Z", "+00:00", keys);
                keys.add(AttributeValue.of(OF_PYNAMODB.format(moment)));
            }
        }
        return keys;
    }

    /** Java writes digits in threes, and may leave out the seconds. Python writes six digits or none, after a T or a blank. */
    private static void addForeign(
            LocalDateTime time, String zoneOfJava, String zoneOfPython, List<AttributeValue> keys) {
        String text = StoredTimeText.of(time);
        String micros = text.length() == SECOND ? text : text + "0".repeat(Math.max(0, MICROSECOND - text.length()));
        Stream.of(
                        time + zoneOfJava,
                        micros + zoneOfJava,
                        micros + zoneOfPython,
                        micros.replace('T', ' ') + zoneOfPython)
                .map(AttributeValue::of)
                .filter(key -> !keys.contains(key))
                .forEachOrdered(keys::add);
    }

    /** Whether a text is long enough for a timestamp with seconds, and has its separators. */
    public static boolean hasSeconds(String text) {
        return text.length() >= SECOND
                && text.charAt(SECOND - 3) == ':'
                && (text.charAt(DATE) == 'T' || text.charAt(DATE) == ' ');
    }

    /** Whether two keys of one kind are in different seconds, so that their texts have the order of their times. */
    public static boolean areApart(String one, String other) {
        if (!hasSeconds(one) || !hasSeconds(other) || one.charAt(DATE) != 'T' || other.charAt(DATE) != 'T') {
            return false;
        }
        // Neighbours mostly differ in their last digits.
        for (int i = SECOND - 1; i >= 0; i--) {
            if (one.charAt(i) != other.charAt(i)) {
                return true;
            }
        }
        return false;
    }

    /** The millisecond of such a text, with a T and three digits. */
    public static String millisecond(String text) {
        char[] millisecond = new char[MILLISECOND];
        text.getChars(0, SECOND, millisecond, 0);
        millisecond[DATE] = 'T';
        millisecond[SECOND] = '.';
        boolean isDigit = text.startsWith(".", SECOND);
        for (int i = SECOND + 1; i < MILLISECOND; i++) {
            isDigit = isDigit && i < text.length() && Character.isDigit(text.charAt(i));
            millisecond[i] = isDigit ? text.charAt(i) : '0';
        }
        return new String(millisecond);
    }

    /** A time, as times are compared, that no key of one kind precedes which the store reads after this text. */
    public static AttributeValue horizon(String text, Kind kind, boolean ascending, Arguments arguments) {
        String edge;
        if (!hasSeconds(text) || (ascending && text.charAt(DATE) == ' ')) {
            edge = date(text) + (ascending ? "T00:00:00" : "T23:59:59.999999999");
        } else if (ascending) {
            edge = withoutZeros(millisecond(text));
        } else {
            // The Z of a whole second sorts after all its fractions.
            edge = text.startsWith("Z", SECOND)
                    ? text.substring(0, SECOND) + ".999999999"
                    : millisecond(text) + "999999";
        }
        return kind == Kind.LOCAL_TIME
                ? AttributeValue.of(edge)
                : TimeValues.ordered(AttributeValue.of(edge + 'Z'), arguments);
    }

    /** A timestamp with a fraction, without the zeros at its end. */
    static String withoutZeros(String text) {
        int end = text.length();
        while (text.charAt(end - 1) == '0') {
            end--;
        }
        return text.substring(0, end == SECOND + 1 ? SECOND : end);
    }

    /** Whether a time, as times are compared, is the beginning of its day. */
    public static boolean isMidnight(String time) {
        return time.length() == SECOND && time.endsWith("T00:00:00");
    }

    /** The day of a time. */
    public static String date(String text) {
        return text.length() > DATE ? text.substring(0, DATE) : text;
    }

    /** The moment at which clocks of the session show so; the earlier one of two. */
    private static OffsetDateTime moment(String shown, Arguments arguments) {
        int again = shown.indexOf(END);
        LocalDateTime wall = (LocalDateTime) TemporalParser.parse(shown.substring(again + 1));
        return (again < 0
                        ? wall.atZone(arguments.timeZone())
                        : wall.atZone(arguments.timeZone()).withLaterOffsetAtOverlap())
                .toOffsetDateTime()
                .withOffsetSameInstant(ZoneOffset.UTC);
    }

    /**
     * The ranges in which all keys of a range of times lie; no two of them overlap.
     *
     * @param low by which times are compared, or null
     * @param high not below it, or null
     * @param type of the key's column
     */
    public static List<TextRange> ranges(
            @Nullable String low, @Nullable String high, SqlType type, Arguments arguments) {
        List<TextRange> ranges = withBlanks(low, high, type);
        if (type != SqlType.TIMESTAMP || arguments.isInUtc()) {
            return ranges;
        }
        ranges.add(ofInstants(low, high, arguments));
        return merged(ranges);
    }

    /** The same for timestamps that may be written with any offset. */
    public static List<TextRange> rangesWithOffsets(@Nullable String low, @Nullable String high, Arguments arguments) {
        return withBlanks(
                low == null ? null : shifted(firstShown(low, arguments), ZoneOffset.MIN, arguments),
                high == null ? null : shifted(high, ZoneOffset.MAX, arguments),
                SqlType.TIMESTAMP);
    }

    /** What clocks with an offset show at a time of the session. Returns null beyond the ends of the calendar. */
    private static @Nullable String shifted(String shown, ZoneOffset offset, Arguments arguments) {
        OffsetDateTime moment = moment(shown, arguments).withOffsetSameInstant(offset);
        return isWritable(moment) ? StoredTimeText.of(moment.toLocalDateTime().withNano(0)) : null;
    }

    /**
     * As {@link #horizon}, for keys with any offset.
     *
     * @return null if the text does not begin with a date
     */
    public static @Nullable AttributeValue horizonWithOffsets(String text, boolean ascending, Arguments arguments) {
        // The texts of a day that have a blank sort before all those with a T.
        boolean isOfT = hasSeconds(text) && text.charAt(DATE) == 'T';
        String edge = !ascending
                ? date(text) + "T23:59:59.999999999"
                : isOfT ? text.substring(0, SECOND) : date(text) + "T00:00:00";
        return TimeValues.comparable(
                AttributeValue.of(edge + (ascending ? ZoneOffset.MAX : ZoneOffset.MIN)), arguments);
    }

    /** The ranges of the texts between two bounds, with a T or a blank. */
    private static List<TextRange> withBlanks(@Nullable String low, @Nullable String high, SqlType type) {
        List<TextRange> ranges = new ArrayList<>();
        ranges.add(ofLocalTimes(low, high, type));
        if (type == SqlType.TIMESTAMP && low != null && !low.endsWith("T00:00:00")) {
            // Behind the first day, the range above has the days with a blank, too.
            String day = date(low) + ' ';
            boolean isOneDay = high != null && high.startsWith(date(low));
            ranges.add(new TextRange(
                    day + begun(low, type).substring(DATE + 1),
                    day + (isOneDay ? ended(high, type).substring(DATE + 1) : END)));
        }
        return ranges;
    }

    /** The range of the keys without a zone, as SQL writes them. */
    public static TextRange ofLocalTimes(@Nullable String low, @Nullable String high, SqlType type) {
        return new TextRange(low == null ? "" : begun(low, type), high == null ? END : ended(high, type));
    }

    /** The range of the keys that are instants. */
    public static TextRange ofInstants(@Nullable String low, @Nullable String high, Arguments arguments) {
        return ofLocalTimes(
                low == null ? null : utc(firstShown(low, arguments), arguments),
                high == null ? null : utc(high, arguments),
                SqlType.TIMESTAMP);
    }

    /** The time itself, or the first one after it if clocks skip it. */
    private static String firstShown(String time, Arguments arguments) {
        ZoneOffsetTransition change = time.contains(END)
                ? null
                : arguments.timeZone().getRules().getTransition((LocalDateTime) TemporalParser.parse(time));
        return change != null && change.isGap() ? StoredTimeText.of(change.getDateTimeAfter()) : time;
    }

    /** The earlier or the later of a time that clocks of the session show, and what they show in UTC at that moment. */
    static String localOrUtc(String shown, boolean isEarlier, Arguments arguments) {
        if (shown.length() <= DATE) {
            return shown;
        }
        String local = shown.substring(shown.indexOf(END) + 1);
        String utc = utc(shown, arguments);
        return (local.compareTo(utc) < 0) == isEarlier ? local : utc;
    }

    private static boolean isWritable(OffsetDateTime moment) {
        return moment.getYear() >= 0 && moment.getYear() <= 9999;
    }

    /** What clocks show in UTC; at the ends of the calendar the same. */
    private static String utc(String shown, Arguments arguments) {
        OffsetDateTime moment = moment(shown, arguments);
        return isWritable(moment) ? StoredTimeText.of(moment.toLocalDateTime()) : shown;
    }

    /** What no text of the time, or of a later one, is before: a time may be written without its seconds. */
    private static String begun(String time, SqlType type) {
        String shown = time.indexOf(END) < 0 ? time : time.substring(0, time.indexOf(END));
        if (type == SqlType.DATE || shown.endsWith("T00:00:00")) {
            // A month or a year stands for its first day.
            return FIRST_DAY.matcher(date(shown)).replaceFirst("");
        }
        return shown.endsWith(":00") ? shown.substring(0, shown.length() - 3) : shown;
    }

    /** What no text of the time, or of an earlier one, is behind. */
    private static String ended(String time, SqlType type) {
        // The Z of a whole second sorts after all its fractions.
        return (type == SqlType.DATE ? date(time) : time.substring(0, Math.min(time.length(), SECOND))) + END;
    }

    private static List<TextRange> merged(List<TextRange> ranges) {
        ranges.sort((left, right) -> left.low().compareTo(right.low()));
        List<TextRange> merged = new ArrayList<>();
        for (TextRange range : ranges) {
            TextRange last = merged.isEmpty() ? null : merged.get(merged.size() - 1);
            if (last != null && range.low().compareTo(last.high()) <= 0) {
                String high = range.high().compareTo(last.high()) > 0 ? range.high() : last.high();
                merged.set(merged.size() - 1, new TextRange(last.low(), high));
            } else {
                merged.add(range);
            }
        }
        return merged;
    }
}
