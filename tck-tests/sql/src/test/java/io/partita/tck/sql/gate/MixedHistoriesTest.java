package io.partita.tck.sql.gate;

import static io.partita.tck.sql.gate.Clients.deleteOf;
import static io.partita.tck.sql.gate.Clients.item;
import static io.partita.tck.sql.gate.Clients.putOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import io.partita.engine.server.PartitaServer;
import io.partita.engine.server.protocol.Authentication;
import io.partita.tck.fixtures.Level;
import io.partita.tck.fixtures.Seeds;
import io.partita.tck.sql.golden.home.ClusterHome;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Three clients mix SQL, the protocol and expiry on one table. The lowest bits of a seed choose its options. */
@Tag("ci")
class MixedHistoriesTest {
    private static final int STEPS = Integer.getInteger("gate.steps", 50);
    private static final int IDS = 12;

    static LongStream seeds() {
        return Seeds.orElse(LongStream.range(0, Long.getLong("gate.seeds", Level.pick(1, 6))));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void onAServer(long seed) {
        try (ItemStore store = new EmbeddedItemStoreProvider().open(new StoreLocation.Memory());
                PartitaServer server = Clients.serve(store, Authentication.NONE)) {
            history(Clients.url(server), seed);
        }
    }

    @Test
    @Tag("cluster")
    @Tag("extended")
    void inACluster(@TempDir Path directory) throws Exception {
        ClusterHome cluster = new ClusterHome(directory, 4);
        try {
            seeds().forEach(seed -> history(cluster.open(), seed));
        } finally {
            cluster.stop();
        }
    }

    private static void history(String url, long seed) {
        boolean isStrict = (seed & 1) == 1;
        String table = "seed" + Long.toUnsignedString(seed);
        try (Clients clients = new Clients(url + "?consistentReads=true")) {
            // Without the mark of an older definition, only a strict table takes a ttl beside a foreign key.
            clients.run(
                    "CREATE TABLE " + table
                            + " (id INT PRIMARY KEY, a INT, b INT, c INT CHECK (c < 4), mail TEXT UNIQUE, boss INT, ends BIGINT, INDEX abc (a, b, c))"
                            + " WITH (ttl = ends, ordered = "
                            + ((seed & 2) == 2) + ", unique_indexes = " + ((seed & 4) == 0) + ", constraints = '"
                            + (isStrict ? "always" : "sql") + "')",
                    "ALTER TABLE " + table + " ADD /* document rules */ FOREIGN KEY (boss) REFERENCES " + table
                            + " ON DELETE " + (seed % 3 == 0 ? "SET NULL" : "CASCADE"),
                    "CREATE UNIQUE INDEX by_upper ON " + table + " (UPPER(mail))",
                    "CREATE INDEX partly ON " + table + " (b) WHERE c > 1");
            Clients.together(3, client -> {
                Random random = new Random(3 * seed + client);
                try (Clients own = new Clients(url + (client == 0 ? "?execution=driver" : ""))) {
                    for (int i = 0; i < STEPS; i++) {
                        String answer = step(own, table, random);
                        assertThat(answer).doesNotContain("!XX", "!42", "InternalFailure", "cannot be kept");
                        assertThat(isStrict || !answer.contains("Validation"))
                                .as(answer)
                                .isTrue();
                    }
                }
            });
            Clients.eventually(() -> assertThat(clients.sql("SELECT id FROM " + table + " WHERE ends > 0"))
                    .isEmpty());
            compareIndexes(clients, table);
            checkGuards(clients, table, isStrict);
        }
    }

    private static String step(Clients at, String table, Random random) {
        int id = random.nextInt(IDS);
        int other = (id + 1 + random.nextInt(IDS - 1)) % IDS;
        String where = " WHERE id = " + id;
        return switch (random.nextInt(13)) {
            case 0 -> at.sql("UPSERT INTO %s VALUES (%d, 1, 0, 2, 'm%d', NULL, NULL)".formatted(table, id, other));
            case 1 -> at.sql("UPDATE " + table + " SET b = 1 - b, boss = " + other + where);
            case 2 -> at.sql("DELETE FROM " + table + where);
            case 3 -> at.update(table, id, "ADD c :v", ":v=1");
            case 4 -> at.update(table, id, "SET mail = :v REMOVE b", ":v=m" + other);
            case 5 ->
                at.update(table, id, "SET ends = :v", ":v=" + (Instant.now().getEpochSecond() - 600));
            case 6 -> at.delete(table, id);
            case 7 -> at.partiql("UPDATE " + table + " SET b = 1 SET boss = " + other + where);
            case 8 ->
                at.send(
                        "BatchWriteItem",
                        "{'RequestItems':{'%s':[{'PutRequest':{'Item':%s}},{'PutRequest':{'Item':%s}}]}}"
                                .formatted(table, item(row(id, random)), item(row(other, random))));
            case 9 ->
                at.send(
                        "TransactWriteItems",
                        "{'TransactItems':[{'Put':%s},{'Delete':%s}]}"
                                .formatted(putOf(table, row(id, random)), deleteOf(table, other)));
            default -> at.put(table, row(id, random));
        };
    }

    private static String row(int id, Random random) {
        return "id=%d a=%d b=%d c=%d mail=m%d"
                        .formatted(id, random.nextInt(2), random.nextInt(2), random.nextInt(5), random.nextInt(IDS))
                + (random.nextBoolean() ? "" : " boss=" + random.nextInt(IDS));
    }

    private static void compareIndexes(Clients at, String table) {
        Map<String, String> indexes = new TreeMap<>();
        for (int i = 0; i < IDS; i++) {
            indexes.put("a = " + i % 2, "abc");
            indexes.put("a = " + i % 2 + " AND b = " + i / 2 % 2 + " AND c >= " + i / 4, "abc");
            indexes.put("c > 1 AND b = " + i % 2, "partly");
            indexes.put("UPPER(mail) = 'M" + i + "'", "by_upper");
            String byMail = "SELECT id FROM " + table + " WHERE mail = 'm" + i + "' ORDER BY id";
            assertThat(at.sql("EXPLAIN " + byMail)).contains(table + "." + table + "_mail_key");
            assertThat(at.sql(byMail))
                    .as(byMail)
                    .doesNotStartWith("!")
                    .isEqualTo(at.sql(byMail.replace("mail", "TRIM(mail)")));
        }
        indexes.forEach((condition, index) -> {
            String rest = " id FROM " + table + " WHERE " + condition + " ORDER BY id";
            assertThat(at.sql("SELECT /*+ INDEX(" + table + " " + index + ") */" + rest))
                    .as(rest)
                    .doesNotStartWith("!")
                    .isEqualTo(at.sql("SELECT /*+ NO_INDEX(" + table + ") */" + rest));
        });
    }

    /** Exactly the stored values are taken, and each parent finds its children. CHECK TABLE comes last, because it repairs. */
    private static void checkGuards(Clients at, String table, boolean isStrict) {
        for (int i = 0; i < IDS; i++) {
            boolean isTaken = !at.sql("SELECT id FROM " + table + " WHERE mail = 'm" + i + "'")
                    .isEmpty();
            at.run("BEGIN");
            for (String mail : List.of("M" + i, "m" + i)) {
                assertThat(at.sql("INSERT INTO " + table + " (id, mail) VALUES (99, '" + mail + "')"))
                        .as(table)
                        .matches(isTaken ? "!23505.*" + (mail.startsWith("M") ? "by_upper" : "mail_key") + ".*" : "");
                at.run("DELETE FROM " + table + " WHERE id = 99");
            }
            if (at.sql("DELETE FROM " + table + " WHERE id = " + i + " RETURNING id")
                    .equals(Integer.toString(i))) {
                assertThat(at.sql("SELECT id FROM " + table + " WHERE boss = " + i))
                        .as(table)
                        .isEmpty();
            }
            at.run("ROLLBACK");
        }
        if (isStrict) {
            assertThat(at.sql("CHECK TABLE " + table)).isEmpty();
        }
    }
}
