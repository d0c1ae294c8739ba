package io.partita.tck.sql.estimates;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.Level;
import io.partita.tck.fixtures.Seeds;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The chosen plan reads at most three times the items of the best one that a hint can force, plus 64, and all plans give the same rows. */
@Tag("ci")
class RegretTest {
    private static final int STATEMENTS = 50;

    @Test
    void theChosenPlanIsNearTheBest() throws SQLException {
        long[] seeds = Seeds.several(Integer.getInteger("regret.seeds", Level.pick(1, 12)))
                .toArray();
        List<String> regrets = new ArrayList<>();
        int forced = 0;
        for (long seed : seeds) {
            SkewedSchema schema = new SkewedSchema(seed, Integer.getInteger("regret.rows", Level.pick(3_000, 8_000)));
            try (Client client = new Client("jdbc:partita:mem:").script(schema.script())) {
                for (int i = 0; i < STATEMENTS; i++) {
                    forced += compare(client, schema.query(), "-Dpartita.seed=" + seed, regrets);
                }
            }
        }
        System.out.println(regrets.size() + " regrets in " + seeds.length * STATEMENTS + " statements, beside " + forced
                + " forced plans");
        regrets.forEach(System.out::println);
        assertThat(forced).isGreaterThan(2 * seeds.length * STATEMENTS);
        assertThat(regrets).hasSizeLessThanOrEqualTo(seeds.length * STATEMENTS * 2 / 100);
    }

    /** Returns how many other plans it has run. */
    private static int compare(Client client, SkewedSchema.Query query, String seed, List<String> regrets)
            throws SQLException {
        List<String> rows =
                client.run(query.text().formatted("")).stream().sorted().toList();
        long chosen = client.consumed().itemsRead();
        NavigableMap<Long, String> others = new TreeMap<>();
        int forced = 0;
        for (String hint : query.hints()) {
            String text = query.text().formatted("/*+ " + hint + " */");
            try {
                assertThat(client.run(text).stream().sorted().toList())
                        .as("%s: %s", seed, text)
                        .isEqualTo(rows);
                others.put(client.consumed().itemsRead(), text);
                forced++;
            } catch (SQLException refusal) {
                assertThat(refusal.getMessage()).as("%s: %s", seed, text).contains("cannot serve this statement");
            }
        }
        if (chosen > 3 * others.firstKey() + 64) {
            regrets.add(seed + ": " + chosen + " items, but " + others.firstEntry());
        }
        return forced;
    }
}
