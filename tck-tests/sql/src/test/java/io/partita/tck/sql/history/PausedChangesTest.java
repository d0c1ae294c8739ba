package io.partita.tck.sql.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.ItemStoreProvider;
import io.partita.engine.api.StoreLocation;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Pauses each kind of change at each of its steps until another client, whose clock is wrong, has taken it over and gone on. Both
 * clients must get the answers of some serial order, as an embedded database gives them.
 */
@Tag("extended")
class PausedChangesTest {
    private static final List<String> SCHEMA = List.of(
            "CREATE TABLE owners (id INT PRIMARY KEY)",
            "INSERT INTO owners VALUES (1), (2)",
            "CREATE TABLE pets (id INT PRIMARY KEY, owner INT NOT NULL REFERENCES owners, v INT) WITH (writers = 'sql')",
            "INSERT INTO pets VALUES (1, 1, 10), (2, 2, 20)");

    private static final String READ = "SELECT * FROM pets ORDER BY id";
    private static final String INSERT = "INSERT INTO pets VALUES (3, 1, 30)";
    private static final String UPDATE = "UPDATE pets SET v = 7 WHERE id = 1";
    private static final String DELETE = "DELETE FROM pets WHERE id = 2";
    private static final String NEW_KEY = "ALTER TABLE pets DROP PRIMARY KEY, ADD PRIMARY KEY (owner, id)";

    private static final String UNINDEXED =
            "ALTER TABLE pets SET (unique_indexes = false), ADD CONSTRAINT one UNIQUE (v)";
    private static final String LOOKUP = "SELECT id FROM pets WHERE v IN (10, 30) ORDER BY id";

    private static final List<String> AFTERWARDS = List.of(
            READ,
            "SELECT constraint_name, column_name FROM information_schema.key_column_usage WHERE table_name = 'pets' ORDER BY 1, ordinal_position",
            "INSERT INTO pets VALUES (8, 1, 20)",
            "INSERT INTO pets VALUES (9, 1, 30)",
            "DELETE FROM owners WHERE id = 1");

    /** @param setUp follows the common schema */
    private record Change(List<String> setUp, String sql, List<String> meanwhile) {
        Change(String sql, String... meanwhile) {
            this(List.of(), sql, List.of(meanwhile));
        }

        Change after(String statement) {
            return new Change(List.of(statement), sql, meanwhile);
        }
    }

    private static final List<Change> CHANGES = List.of(
            new Change("ALTER TABLE pets ALTER COLUMN v TYPE BIGINT USING v * 100", UPDATE, READ),
            new Change(
                    "ALTER TABLE pets ALTER COLUMN v TYPE INT USING v * 100",
                    "ALTER TABLE pets ALTER COLUMN v TYPE INT USING v + 1"),
            new Change("ALTER TABLE pets RENAME COLUMN v TO w", "UPSERT INTO pets VALUES (1, 1, 7)")
                    .after("CREATE INDEX by_v ON pets (v)"),
            new Change("ALTER TABLE pets RENAME COLUMN v TO w, ADD COLUMN v INT DEFAULT 5", UPDATE),
            new Change(
                    "ALTER TABLE pets ADD COLUMN n INT NOT NULL DEFAULT 5",
                    "INSERT INTO pets (id, owner) VALUES (3, 1)"),
            new Change("ALTER TABLE pets DROP COLUMN v", "ALTER TABLE pets ADD COLUMN IF NOT EXISTS v INT", UPDATE),
            new Change("ALTER TABLE pets ADD CONSTRAINT one UNIQUE (v)", DELETE, INSERT),
            new Change(
                            "ALTER TABLE pets DROP CONSTRAINT one",
                            INSERT,
                            "ALTER TABLE pets ADD CONSTRAINT two UNIQUE (v, owner)")
                    .after("ALTER TABLE pets ADD CONSTRAINT one UNIQUE (v)"),
            new Change("ALTER TABLE pets SET (unique_indexes = true)", LOOKUP, INSERT, LOOKUP).after(UNINDEXED),
            new Change("ALTER TABLE pets DROP CONSTRAINT one, ADD CONSTRAINT two UNIQUE (v)", LOOKUP, INSERT, LOOKUP)
                    .after(UNINDEXED),
            new Change("ALTER TABLE pets ADD CHECK (v > 7)", UPDATE),
            new Change(NEW_KEY, DELETE, INSERT, UPDATE),
            new Change(NEW_KEY, "ALTER TABLE pets DROP PRIMARY KEY, ADD PRIMARY KEY (id, owner)", INSERT),
            new Change("ALTER TABLE pets SET (ordered = true)", DELETE, INSERT, UPDATE)
                    .after("ALTER TABLE pets SET (ordered = false)"),
            new Change(
                            "ALTER TABLE pets ALTER INDEX by_v SET (ordered = true)",
                            INSERT,
                            UPDATE,
                            "SELECT id FROM pets WHERE owner = 1 ORDER BY v")
                    .after("CREATE INDEX by_v ON pets (owner, v) WITH (ordered = false)"),
            new Change("TRUNCATE pets", READ, INSERT, READ),
            new Change("DROP TABLE pets", UPDATE, SCHEMA.get(2), INSERT));

    @TestFactory
    Stream<DynamicTest> atEachStep() {
        return CHANGES.stream().flatMap(change -> {
            List<History> serial = IntStream.rangeClosed(0, change.meanwhile().size())
                    .mapToObj(position -> serial(change, position))
                    .toList();
            assertThat(serial.get(0).ofPaused()).as(change.sql()).isEqualTo(Client.DONE);
            return Stream.of(World.Kind.values())
                    .filter(kind -> kind != World.Kind.AMAZON_WITHOUT_TAGS
                            || change.sql().equals(NEW_KEY))
                    .filter(kind -> kind == World.Kind.SERVER || !change.setUp().contains(UNINDEXED))
                    .map(kind -> dynamicTest(kind + ": " + change.sql(), () -> {
                        int step = 0;
                        while (pauseAt(kind, change, step, serial)) {
                            step++;
                        }
                    }));
        });
    }

    private static History serial(Change change, int position) {
        StoreLocation memory = new StoreLocation.Memory();
        ItemStore store = ServiceLoader.load(ItemStoreProvider.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(provider -> provider.accepts(memory))
                .findFirst()
                .orElseThrow()
                .open(memory);
        try (Client alone = new Client(store, InstantSource.system(), pause -> {})) {
            alone.prepare(SCHEMA);
            alone.prepare(change.setUp());
            return History.serial(
                    change.sql(),
                    Stream.concat(change.meanwhile().stream(), AFTERWARDS.stream())
                            .toList(),
                    position,
                    alone::run);
        }
    }

    /** Returns false if the change has fewer steps. */
    private static boolean pauseAt(World.Kind kind, Change change, int step, List<History> serial) throws IOException {
        try (World world = new World(kind)) {
            Client owner = world.client(Duration.ZERO);
            Client other = world.client(Duration.ofHours(step % 3 - 1));
            other.prepare(SCHEMA);
            other.prepare(change.setUp());
            List<String> answers = new ArrayList<>();
            Interruption pause =
                    new Interruption(kind, step, () -> change.meanwhile().forEach(sql -> answers.add(other.run(sql))));

            String ofOwner = world.behind(pause, () -> owner.run(change.sql()));
            pause.finish();
            String messages = owner.lastMessage() + " / " + other.lastMessage();
            AFTERWARDS.forEach(sql -> answers.add(other.run(sql)));

            assertThat(new History(ofOwner, answers))
                    .as("step %d, %s: %s", step, pause.place(), messages)
                    .isIn(serial);
            assertThat(world.tables())
                    .as("step %d", step)
                    .noneMatch(table -> table.matches("partita_(next|former)_.*"));
            return pause.place() != null;
        }
    }
}
