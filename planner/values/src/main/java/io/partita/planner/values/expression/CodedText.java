package io.partita.planner.values.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.error.PostgresqlState;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.text.TemporalParser;
import io.partita.planner.values.type.BinaryAddresses;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The types whose values are stored as text in one spelling, and do not sort as that text does. As a function, it gives that
 * spelling to a text, and leaves any other value unchanged.
 */
public enum CodedText implements ScalarFunction {
    INET(ValueForm.INET, "192.168.0.1/24"),
    CIDR(ValueForm.CIDR, "192.168.0.0/24"),
    MACADDR(ValueForm.MACADDR, "08:00:2b:01:02:03"),
    TIMETZ(ValueForm.TIMETZ, "09:30:00+02");

    /** The parser reads 24:00 as midnight. */
    private static final String END_OF_DAY = "24:";

    private static final Pattern TIME_AND_OFFSET = Pattern.compile("(\\d\\d:\\d\\d:\\d\\d\\.\\d+)([-+][\\d:]+)");

    private static final DateTimeFormatter TIME = new DateTimeFormatterBuilder()
            .appendPattern("H:mm[:ss]")
            .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
            .appendPattern("[ ]")
            .parseLenient()
            .optionalStart()
            .appendOffset("+H", "Z")
            .toFormatter(Locale.ROOT);

    @SuppressWarnings("ImmutableEnumChecker")
    private final ValueForm form;

    private final String example;

    CodedText(ValueForm form, String example) {
        this.form = form;
        this.example = example;
    }

    /** The one of a form or of the elements of an array, or null. */
    public static @Nullable CodedText of(ValueForm form) {
        ValueForm single = form.element() == null ? form : form.ofElement();
        return Stream.of(values())
                .filter(type -> type.form.equals(single))
                .findFirst()
                .orElse(null);
    }

    public ValueForm form() {
        return form;
    }

    /** The one that holds the values of both. */
    public CodedText beside(@Nullable CodedText other) {
        return this == CIDR && other == INET ? INET : this;
    }

    /** Rounds the second of a time with a zone in the one spelling. */
    public static AttributeValue rounded(AttributeValue time, int digits) {
        Matcher parts = TIME_AND_OFFSET.matcher(time instanceof StringValue text ? text.value() : "");
        return parts.matches()
                        && TimePrecision.round(AttributeValue.of(parts.group(1)), digits) instanceof StringValue local
                ? AttributeValue.of(local.value() + parts.group(2))
                : time;
    }

    public Scalar of(Scalar text) {
        return new Scalar.Call(this, List.of(text));
    }

    /**
     * The value in the one spelling.
     *
     * @throws QueryException INVALID_VALUE if the text is none of the type and the dialect has strict types
     */
    public AttributeValue read(AttributeValue value, Arguments arguments) {
        if (value instanceof AttributeValue.ListValue list) {
            return AttributeValue.of(list.elements().stream()
                    .map(element -> read(element, arguments))
                    .toList());
        }
        if (!(value instanceof StringValue text)) {
            return value;
        }
        String written = text.value().strip();
        try {
            return AttributeValue.of(
                    switch (this) {
                        case INET, CIDR ->
                            BinaryAddresses.read(
                                    BinaryAddresses.write(written, this == CIDR).flip(), this == CIDR);
                        case MACADDR -> BinaryAddresses.readMac(BinaryAddresses.writeMac(written));
                        case TIMETZ -> spelt(time(written, arguments), written.startsWith(END_OF_DAY));
                    });
        } catch (IllegalArgumentException | DateTimeException malformed) {
            if (arguments.has(Meaning.STRICT_TYPES)) {
                throw (this == TIMETZ ? PostgresqlState.INVALID_TIME : PostgresqlState.INVALID_TEXT)
                        .invalid(ScalarText.of(value) + " is no " + name() + "; write it as '" + example + "'");
            }
            return value;
        }
    }

    /** A time without an offset has that of the session today, and a timestamp gives its time of day. */
    private static OffsetTime time(String text, Arguments arguments) {
        TemporalAccessor time = text.startsWith("-", 4) ? TemporalParser.parse(text) : TIME.parse(text);
        return time.isSupported(ChronoField.OFFSET_SECONDS)
                ? OffsetTime.from(time)
                : LocalTime.from(time).atOffset(arguments.timeZone().getRules().getOffset(arguments.now()));
    }

    private static String spelt(OffsetTime time, boolean endsDay) {
        String offset = time.getOffset().getId();
        return (endsDay ? END_OF_DAY + "00:00" : StoredTimeText.of(time.toLocalTime()))
                + (offset.equals("Z") ? "+00" : offset.replaceFirst(":00$", ""));
    }

    @Override
    public boolean isStrict(int place) {
        return true;
    }

    @Override
    public String symbol() {
        return name();
    }

    @Override
    public boolean isImplicit() {
        return true;
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        // A cast to TIMETZ may name the digits after the second.
        return Spread.map(
                operands.get(0),
                row,
                arguments,
                value -> operands.size() > 1
                                && operands.get(1).evaluate(row, arguments) instanceof AttributeValue.NumberValue digits
                        ? rounded(read(value, arguments), digits.value().intValue())
                        : read(value, arguments));
    }

    /** What a value in the one spelling is sorted by. The text of a MACADDR sorts rightly itself. */
    public Scalar key(Scalar value) {
        return this == MACADDR
                ? value
                : new Scalar.Call(this == TIMETZ ? Order.OF_TIME : Order.OF_ADDRESS, List.of(value));
    }

    /** A key is digits that sort as the value does, a blank, and the value. A text that is no value of its type sorts last. */
    public enum Order implements ScalarFunction {
        /** By family, network, length of the mask, and address. */
        OF_ADDRESS,
        /** By the time in UTC, and then from east to west. */
        OF_TIME,
        /** The value of a key. */
        VALUE;

        private static final long NANOS_OF_SECOND = 1_000_000_000L;
        private static final int HEADER_BYTES = 4;

        /** The value of which a scalar is the key, or else the scalar itself. */
        public static Scalar unordered(Scalar key) {
            return key instanceof Scalar.Call call && call.function() instanceof Order order && order != VALUE
                    ? call.operands().get(0)
                    : key;
        }

        private String apply(String text, Arguments arguments) {
            if (this == VALUE) {
                return text.substring(text.indexOf(' ') + 1);
            }
            try {
                return (this == OF_TIME
                                ? digits(time(text, arguments), text.startsWith(END_OF_DAY))
                                : digits(BinaryAddresses.write(text, false).array()))
                        + " " + text;
            } catch (IllegalArgumentException | DateTimeException malformed) {
                return "~ " + text;
            }
        }

        private static String digits(OffsetTime time, boolean endsDay) {
            long west =
                    (long) ZoneOffset.MAX.getTotalSeconds() - time.getOffset().getTotalSeconds();
            long nanos = endsDay
                    ? LocalTime.MAX.toNanoOfDay() + 1
                    : time.toLocalTime().toNanoOfDay();
            return "%015d%06d".formatted(nanos + west * NANOS_OF_SECOND, west);
        }

        private static String digits(byte[] binary) {
            int bits = Byte.toUnsignedInt(binary[1]);
            String address = new BigInteger(1, Arrays.copyOfRange(binary, HEADER_BYTES, binary.length))
                    .setBit((binary.length - HEADER_BYTES) * Byte.SIZE)
                    .toString(2)
                    .substring(1);
            return binary[0] + address.substring(0, bits) + "/" + address.substring(bits);
        }

        @Override
        public boolean isStrict(int place) {
            return true;
        }

        @Override
        public String symbol() {
            return this == VALUE ? "value" : "order";
        }

        @Override
        public SqlType resultType() {
            return SqlType.STRING;
        }

        @Override
        public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
            return Spread.map(
                    operands.get(0),
                    row,
                    arguments,
                    value -> value instanceof StringValue text
                            ? AttributeValue.of(apply(text.value(), arguments))
                            : value);
        }
    }
}
