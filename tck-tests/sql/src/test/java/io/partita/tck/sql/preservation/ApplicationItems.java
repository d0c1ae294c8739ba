package io.partita.tck.sql.preservation;

import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Draws items as applications write them. Their times lie close together, near the end of summer time in Europe or at a midnight. */
record ApplicationItems(Random random) {
    private static final DateTimeFormatter OF_JAVASCRIPT =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT);

    @SafeVarargs
    final <T> T oneOf(T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    LocalDateTime time() {
        return LocalDateTime.parse(oneOf("2026-03-01T23:59:59", "2026-10-25T00:29:59", "2026-10-25T01:29:59"))
                .plusSeconds(random.nextInt(3))
                .withNano(oneOf(0, 0, 500_000_000, 17_000_000, 17_500_000, 999_999_000));
    }

    /** The programs that write one attribute. */
    enum Writers {
        INSTANTS,
        LOCAL_TIMES,
        PYTHON_TEXTS,
        ALL
    }

    String spelt(LocalDateTime time) {
        return spelt(time, Writers.ALL);
    }

    /** Spells a time as Java's Instant, OffsetDateTime or LocalDateTime, as JavaScript's Date, or as Python's isoformat or str. */
    String spelt(LocalDateTime time, Writers writers) {
        String ofPython = DateTimeFormatter.ofPattern(
                        "uuuu-MM-dd'T'HH:mm:ss" + (time.equals(time.withNano(0)) ? "" : ".SSSSSS"), Locale.ROOT)
                .format(time);
        return switch (writers) {
            case INSTANTS ->
                oneOf(time.toInstant(ZoneOffset.UTC).toString(), OF_JAVASCRIPT.format(time), ofPython + "+00:00");
            case LOCAL_TIMES -> oneOf(time.toString(), ofPython);
            case PYTHON_TEXTS -> ofPython.replace('T', ' ');
            case ALL ->
                oneOf(
                        spelt(time, Writers.INSTANTS),
                        spelt(time, Writers.LOCAL_TIMES),
                        ofPython.replace('T', ' ') + oneOf("", "+00:00"),
                        oneOf(time + "Z", time.plusHours(9) + "+09:00"));
        };
    }

    String text() {
        return oneOf("a", "A", "a b", "it's", "007", "null", "[1]", "é", "\uFFFD", "\uD83D\uDE00");
    }

    String number() {
        return oneOf("0", "1", "-1", "1.5", "10", "-0.001", "12345678901234567890123456789012345678");
    }

    SdkBytes bytes() {
        return SdkBytes.fromByteArray(
                oneOf(new byte[] {0}, new byte[] {0, 0}, new byte[] {127}, new byte[] {-128}, new byte[] {-1, 1}));
    }

    AttributeValue value(int depth) {
        return switch (random.nextInt(depth == 0 ? 9 : 12)) {
            case 0 -> AttributeValue.fromNul(true);
            case 1 -> AttributeValue.fromBool(random.nextBoolean());
            case 2 -> AttributeValue.fromS(text());
            case 3 -> AttributeValue.fromS(spelt(time()));
            case 4 -> AttributeValue.fromN(number());
            case 5 -> AttributeValue.fromB(bytes());
            case 6 -> AttributeValue.fromSs(some(this::text));
            case 7 -> AttributeValue.fromNs(some(this::number));
            case 8 -> AttributeValue.fromBs(some(this::bytes));
            case 9 -> AttributeValue.fromL(some(() -> value(depth - 1)));
            default -> AttributeValue.fromM(Map.of("x", value(depth - 1), "y", value(depth - 1)));
        };
    }

    <T> List<T> some(Supplier<T> element) {
        return Stream.generate(element).limit(1L + random.nextInt(3)).distinct().toList();
    }

    /** Returns the items of a table as sorted text, in which maps and sets are sorted too. */
    static List<String> stored(DynamoDbClient sdk, String table) {
        return sdk.scanPaginator(scan -> scan.tableName(table).consistentRead(true)).items().stream()
                .map(item -> shown(AttributeValue.fromM(item)))
                .sorted()
                .toList();
    }

    private static String shown(AttributeValue value) {
        return switch (value.type()) {
            case M ->
                value.m().entrySet().stream()
                        .map(entry -> entry.getKey() + "=" + shown(entry.getValue()))
                        .sorted()
                        .collect(Collectors.joining(", ", "{", "}"));
            case L -> value.l().stream().map(ApplicationItems::shown).toList().toString();
            case SS, NS, BS ->
                value.type()
                        + Stream.of(value.ss(), value.ns(), value.bs())
                                .flatMap(List::stream)
                                .map(String::valueOf)
                                .sorted()
                                .toList()
                                .toString();
            default -> value.toString().replace("AttributeValue", "");
        };
    }
}
