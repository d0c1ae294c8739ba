package io.partita.tck.sql.entity;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.Level;
import io.partita.tck.fixtures.Seeds;
import io.partita.tck.sql.estimates.Client;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * An application leaves stale, sparse and missing index keys, while SQL writes through the views that SHOW ENTITIES has proposed. The views have every
 * item, and a write changes only what the statement or a rule names.
 */
class LivingApplicationTest {
    private static final List<String> STATES = List.of("OPEN", "PAID", "SENT");

    /** The attributes that the rules of the application keep beside those that a statement names. */
    private static final Set<String> OF_RULES = Set.of("gpk", "gsk", "version", "updatedAt");

    private Random random;
    private Client client;
    private String proposals = "";

    /** The keys of this seed's design, as SQL over a row of the application. */
    private String sortKey;

    private String indexKey;
    private String guard;

    static LongStream seeds() {
        return Seeds.several(Integer.getInteger("entity.seeds", Level.pick(2, 40)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void viewsHaveEveryItemAndWritesKeepTheRest(long seed) throws SQLException {
        random = new Random(new SplittableRandom(seed).nextLong());
        sortKey = pick(List.of(
                "'ORDER#' || nr",
                "'ORDER#' || LPAD('' || nr, GREATEST(3, LENGTH('' || nr)), '0')",
                "'ORDER_' || nr",
                "'O#' || nr || '#V'"));
        indexKey = pick(List.of(
                "'S#' || status",
                "'A#' || LOWER(agent)",
                "status || ',' || agent",
                "'ALL'",
                "'M#' || LEFT(placed, 7)"));
        guard = pick(List.of("TRUE", "TRUE", "status = 'OPEN'", "agent IS NOT NULL"));
        try (Client opened = new Client("jdbc:partita:mem:?scanPolicy=allow")) {
            client = opened.script(
                    "CREATE TABLE app (pk STRING PARTITION KEY, sk STRING SORT KEY, GLOBAL INDEX g (gpk STRING PARTITION KEY, gsk STRING SORT KEY))");
            for (int nr = 5; nr < 85; nr++) {
                put(nr);
            }
            client.run(
                    "INSERT INTO app (pk, sk, owner, name) SELECT 'USER#u' || n, 'PROFILE', 'u' || n, 'x' FROM generate_series(0, 4) g (n)");
            for (int turn = 0; turn < 4; turn++) {
                asApplication();
            }
            String view = Proposals.of(client, "app", "view_name").get(0);
            proposals = "seed " + seed + ": " + Proposals.create(client, "app");
            for (int turn = 0; turn < 30; turn++) {
                asApplication();
                put(990 + turn);
                write(view, 5 + random.nextInt(80), turn);
                assertThat(client.run("SELECT nr FROM " + view + " ORDER BY nr"))
                        .as(proposals)
                        .isEqualTo(client.run("SELECT nr FROM app WHERE sk <> 'PROFILE' ORDER BY nr"));
            }
            for (String nr : client.run("SELECT nr FROM app WHERE sk <> 'PROFILE'")) {
                assertThat(client.run("SELECT nr FROM " + view + " WHERE owner = 'u" + Integer.parseInt(nr) % 5
                                + "' AND nr = " + nr))
                        .as(proposals)
                        .containsExactly(nr);
            }
        }
    }

    private void put(int nr) throws SQLException {
        client.run("""
    INSERT INTO app SELECT VALUE {'pk': 'USER#' || owner, 'sk': %s, 'owner': owner, 'nr': nr, 'status': status, 'agent': COALESCE(agent, MISSING),
        'placed': placed, 'total': 1, 'version': 1, 'updatedAt': '2026-01-01T00:00:00.000Z'}
    FROM (VALUES ('u%s', %s, '%s', %s, '2026-0%s-10T10:00:00.000Z')) r (owner, nr, status, agent, placed)""".formatted(
                        sortKey,
                        nr % 5,
                        nr,
                        pick(STATES),
                        pick(List.of("'Ann'", "'Bob'", "'Cy'", "NULL")),
                        1 + random.nextInt(9)));
        client.run("UPDATE app SET gpk = " + indexKey + ", gsk = placed WHERE pk = 'USER#u" + nr % 5 + "' AND nr = "
                + nr + " AND " + guard);
    }

    /** A change that leaves the index keys as they are, or loses them, or adds an attribute that no view has. */
    private void asApplication() throws SQLException {
        String change = pick(List.of(
                "SET status = '" + pick(STATES) + "'",
                "SET agent = 'Dee'",
                "REMOVE gpk, gsk",
                proposals.isEmpty() ? "SET rare = 1" : "SET unseen = 1"));
        client.run("UPDATE app " + change + " WHERE nr = " + (5 + random.nextInt(80)));
    }

    private void write(String view, int nr, int turn) throws SQLException {
        String column = pick(List.of("status", "agent", "total"));
        String value = column.equals("total") ? "" + turn : "'" + pick(STATES) + "'";
        String owner = "'u" + nr % 5 + "'";
        String set = " SET " + column + " = " + value;
        String write = pick(List.of(
                "UPDATE " + view + set + " WHERE owner = " + owner + " AND nr = " + nr,
                "UPDATE /*+ JOB(j" + turn + ") */ " + view + set + " WHERE nr = " + nr,
                "UPDATE " + view + set + " WHERE nr IN (SELECT nr FROM app WHERE nr = " + nr + ")",
                "MERGE INTO " + view + " v USING (VALUES (" + nr + ")) s (n) ON v.nr = s.n WHEN MATCHED THEN UPDATE"
                        + set,
                "INSERT INTO " + view + " (owner, nr, placed, " + column + ") VALUES (" + owner + ", " + nr
                        + ", '2026-01-10T10:00:00.000Z', " + value + ") ON CONFLICT (owner, nr) DO UPDATE SET " + column
                        + " = EXCLUDED." + column));
        Map<Object, Map<?, ?>> before = items();
        assertThat(client.statement().executeUpdate(write))
                .as(proposals + "; " + write)
                .isOne();
        Map<Object, Map<?, ?>> after = items();
        assertThat(after.keySet()).isEqualTo(before.keySet());
        before.forEach((key, old) -> {
            boolean isWritten = String.valueOf(old.get("nr")).equals("" + nr);
            Set<Object> changed = differing(old, after.get(key));
            assertThat(changed.contains("version")).as(proposals + "; " + write).isEqualTo(isWritten);
            changed.removeIf(name -> isWritten && (OF_RULES.contains(name) || name.equals(column)));
            assertThat(changed).as(proposals + "; " + write).isEmpty();
        });
        if (write.contains("JOB") && random.nextBoolean()) {
            client.run("UNDO JOB j" + turn);
            Map<Object, Map<?, ?>> undone = items();
            assertThat(undone.keySet()).isEqualTo(before.keySet());
            before.forEach((key, old) -> assertThat(differing(old, undone.get(key)))
                    .as(proposals + "; undo of " + write)
                    .isEqualTo(old.equals(after.get(key)) ? Set.of() : Set.of("version")));
        }
    }

    private static Set<Object> differing(Map<?, ?> one, Map<?, ?> other) {
        Set<Object> names = new HashSet<>(one.keySet());
        names.addAll(other.keySet());
        names.removeIf(name -> Objects.equals(one.get(name), other.get(name)));
        return names;
    }

    private Map<Object, Map<?, ?>> items() throws SQLException {
        Map<Object, Map<?, ?>> items = new HashMap<>();
        try (ResultSet rows = client.statement().executeQuery("SELECT VALUE a FROM app a")) {
            while (rows.next()) {
                Map<?, ?> item = rows.getObject(1, Map.class);
                items.put(item.get("pk") + " " + item.get("sk"), item);
            }
        }
        return items;
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
