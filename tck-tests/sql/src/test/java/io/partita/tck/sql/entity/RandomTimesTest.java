package io.partita.tck.sql.entity;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.Level;
import io.partita.tck.fixtures.Seeds;
import io.partita.tck.sql.estimates.Client;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Whatever forms the times in its keys have, a proposed view gives the rows that a SQL table with those times gives. */
class RandomTimesTest {
    private static final List<Function<Instant, String>> INSTANTS = List.of(
            text("uuuu-MM-dd'T'HH:mm:ss.SSSX", "Z"),
            time -> "'" + time + "'",
            text("uuuu-MM-dd'T'HH:mm:ss.SSSSSSxx", "Z"),
            text("uuuu-MM-dd HH:mm:ss.SSSxxx", "-05:00"),
            text("uuuu-MM-dd'T'HH:mm:ss.SSSxxx", "Europe/Berlin"),
            text("uuuu-MM-dd'T'HH:mm:ss.SSSxxx'['VV']'", "Europe/Berlin"),
            time -> String.valueOf(time.toEpochMilli()),
            time -> BigDecimal.valueOf(time.toEpochMilli(), 3).toPlainString());

    /** Clocks in Berlin jump at both. */
    private static final List<Instant> JUMPS =
            List.of(Instant.parse("2026-03-29T01:00:00Z"), Instant.parse("2026-10-25T01:00:00Z"));

    private Random random;

    static LongStream seeds() {
        return Seeds.several(Integer.getInteger("times.seeds", Level.pick(3, 100)));
    }

    private static Function<Instant, String> text(String pattern, String zone) {
        return time ->
                "'" + DateTimeFormatter.ofPattern(pattern, Locale.ROOT).format(time.atZone(ZoneId.of(zone))) + "'";
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void agreeWithASqlTable(long seed) throws SQLException {
        random = new Random(new SplittableRandom(seed).nextLong());
        String type = pick(List.of("TIMESTAMPTZ", "TIMESTAMPTZ", "TIMESTAMPTZ", "TIMESTAMP", "DATE"));
        Function<Instant, String> usual = type.equals("TIMESTAMPTZ")
                ? pick(INSTANTS)
                : text(type.equals("DATE") ? "uuuu-MM-dd" : "uuuu-MM-dd HH:mm:ss.SSS", "Z");
        Function<Instant, String> rare =
                type.equals("TIMESTAMPTZ") && random.nextInt(4) == 0 ? pick(INSTANTS.subList(0, 4)) : usual;
        boolean isNumber = !usual.apply(JUMPS.get(0)).startsWith("'") && rare.equals(usual);
        String key = pick(List.of(
                "'sk': 'AT#' || @ || '#' || %1$s",
                "'sk': 'N#' || %1$s, 'gsi1pk': 'B#' || %2$s, 'gsi1sk': 'AT#' || @", "'sk': 'N#' || %1$s"));
        boolean isKeyItself =
                !key.contains("@") && (isNumber || usual.apply(JUMPS.get(0)).startsWith("'"));
        try (Client client = new Client("jdbc:partita:mem:?scanPolicy=allow&timeZone="
                + pick(List.of("UTC", "Europe/Berlin")) + "&dialect=" + pick(List.of("sql", "postgresql")))) {
            client.script(
                    "CREATE TABLE log (pk STRING PARTITION KEY, sk STRING SORT KEY, GLOBAL INDEX gsi1 (gsi1pk STRING PARTITION KEY, gsi1sk STRING SORT KEY)"
                            + (isKeyItself
                                    ? ", GLOBAL INDEX by_time (box STRING PARTITION KEY, seen "
                                            + (isNumber ? "NUMBER" : "STRING") + " SORT KEY))"
                                    : ")")
                            + "\nCREATE TABLE model (nr INT PRIMARY KEY, box TEXT, seen " + type + ")");
            for (int nr = 100; nr < 160; nr++) {
                Instant time = time();
                String box = "'b" + nr % 2 + "'";
                String stored = (nr % 20 == 0 ? rare : usual).apply(time);
                client.run(("INSERT INTO log VALUE {'pk': 'BOX#' || %2$s, 'box': %2$s, 'nr': %1$s, 'seen': @, " + key
                                + "}")
                        .formatted(nr, box)
                        .replace("@", stored));
                client.run("INSERT INTO model VALUES (" + nr + ", " + box + ", "
                        + (type.equals("TIMESTAMPTZ") ? "'" + time + "'" : stored) + ")");
            }
            String proposal = Proposals.create(client, "log");
            String view = Proposals.of(client, "log", "view_name").get(0);
            int answered = 0;
            for (int turn = 0; turn < 40; turn++) {
                String query = query();
                List<String> expected = client.run(query.replace("shown", "model"));
                assertThat(client.run(query.replace("shown", view)))
                        .as("seed %d: %s; %s", seed, proposal, query)
                        .isEqualTo(expected);
                answered += expected.isEmpty() ? 0 : 1;
            }
            assertThat(answered).isPositive();
        }
    }

    private Instant time() {
        return pick(JUMPS)
                .plusSeconds(pick(List.of(-86_400, -3_600, -1_800, -1, 0, 1_800, 3_600, 82_800)))
                .plusMillis(pick(List.of(0, 0, 500)));
    }

    private String query() {
        StringBuilder query = new StringBuilder("SELECT nr FROM shown WHERE box = 'b1'");
        for (String piece : pick(List.of(
                        "> $",
                        ">= $",
                        "< $",
                        "<= $",
                        "= $",
                        "IN ($, $)",
                        "BETWEEN $ AND $",
                        ">= $ AND seen < $",
                        "IS NOT NULL"))
                .transform(test -> " AND seen " + test + " ")
                .split("(?=\\$)", -1)) {
            query.append(piece.replace("$", bound()));
        }
        return query + pick(List.of("ORDER BY nr", "ORDER BY seen, nr LIMIT 5", "ORDER BY seen DESC, nr LIMIT 5"));
    }

    private String bound() {
        Instant time = time();
        String local = time.atOffset(ZoneOffset.ofHours(random.nextInt(3)))
                .toLocalDateTime()
                .toString()
                .replace('T', ' ');
        return pick(List.of(
                "TIMESTAMPTZ '" + time + "'",
                "'" + local + "'",
                "TIMESTAMP '" + local + "'",
                "DATE '" + local.substring(0, 10) + "'"));
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
