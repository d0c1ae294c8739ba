package io.partita.tck.sql.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.partita.engine.api.ItemStore;
import io.partita.engine.remote.doctored.Answer;
import io.partita.engine.remote.doctored.Behaviour;
import io.partita.engine.remote.doctored.DoctoredEndpoint.Request;
import io.partita.tck.fixtures.Level;
import io.partita.tck.fixtures.Seeds;
import io.partita.tck.sql.history.RandomStatements.Statement;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Random writes, changes, backups and restores of two clients with wrong clocks. In each round one client is paused at a random step,
 * and the other works meanwhile. The answers must be those of the {@link Model} in some serial order.
 */
@Tag("ci")
class SeededHistoriesTest {
    private static final int ROUNDS = 12;
    private static final String VIOLATION = "no serial order gives these answers";

    /** A fault in a gateway, which the checker has to find. */
    private enum Defect {
        NONE,
        /** The owner of a change is told that its commit was refused, so it runs the change again. */
        DOUBLE_RUN,
        /** An insert gets past a change that is under way, which then overwrites or misses it. */
        LOST_WRITE;

        Behaviour behind(Behaviour pause, ItemStore store) {
            AtomicBoolean isFirst = new AtomicBoolean(true);
            return (request, service) -> {
                Answer answer = pause.answer(
                        request, late -> service.apply(this == LOST_WRITE ? withCurrentVersion(late, store) : late));
                boolean commitsTripling =
                        request.is("AlterSchema") && request.body().contains("\"staged\":{\"L\":[{\"S\":\"v\"}");
                return this == DOUBLE_RUN && commitsTripling && isFirst.getAndSet(false)
                        ? service.apply(request)
                        : answer;
            };
        }

        /** A write without any version would not be lost, because the gate holds it until the change has ended. */
        private static Request withCurrentVersion(Request request, ItemStore store) {
            if (!request.is("PutItem")
                    || !request.body().contains("\"TableName\":\"items\"")
                    || !store.listTables().contains("items")
                    || !store.definition("items").rules().containsKey("change")) {
                return request;
            }
            long version = store.describeTable("items").schemaStatus().version();
            return new Request(
                    request.target(),
                    request.headers(),
                    request.body().replaceAll("(?<=#partita.schemaVersion\":\")\\d+", Long.toString(version)));
        }
    }

    @TestFactory
    Stream<DynamicTest> agreeWithTheModel() {
        return Seeds.orElse(LongStream.rangeClosed(1, Long.getLong("history.seeds", Level.pick(1, 8))))
                .boxed()
                .flatMap(seed -> Stream.of(World.Kind.SERVER, World.Kind.AMAZON)
                        .map(kind -> dynamicTest(kind + ", seed " + seed, () -> live(kind, seed, Defect.NONE))));
    }

    @ParameterizedTest
    @EnumSource(names = {"DOUBLE_RUN", "LOST_WRITE"})
    @Tag("extended")
    void aPlantedDefectIsFound(Defect defect) {
        assertThatThrownBy(() -> {
                    for (long seed = 1; seed <= 100; seed++) {
                        live(World.Kind.SERVER, seed, defect);
                    }
                })
                .hasMessageContaining(VIOLATION)
                .message()
                .as("the rows show the defect, and no statement has failed because of it")
                .doesNotContainPattern("!(?!23505)");
    }

    private static void live(World.Kind kind, long seed, Defect defect) throws IOException {
        try (World world = new World(kind)) {
            new Run(world, kind, seed, defect).live();
        }
    }

    private static final class Run {
        private final World world;
        private final World.Kind kind;
        private final Defect defect;
        private final Random random;
        private final RandomStatements statements;
        private final List<Client> clients = new ArrayList<>();
        private final StringJoiner log = new StringJoiner("\n");

        /** The states that the answers so far allow. They differ in their backups, which only a restore shows. */
        private List<Model> states = List.of(new Model());

        Run(World world, World.Kind kind, long seed, Defect defect) {
            this.world = world;
            this.kind = kind;
            this.defect = defect;
            this.random = new Random(seed);
            this.statements = new RandomStatements(random);
            random.ints(2, -100, 100).forEach(seconds -> clients.add(world.client(Duration.ofSeconds(seconds))));
            log.add("replay with -Dpartita.seed=" + seed);
        }

        void live() {
            clients.get(0).prepare(List.of(Model.CREATE));
            for (int row = 0; row < 4; row++) {
                round(statements.insert("items"), List.of());
            }
            for (int round = 0; round < ROUNDS; round++) {
                Model state = states.get(0);
                String table = random.nextBoolean() ? "items" : statements.any(state.tables());
                Statement definition = statements.definition(table, state);
                if (random.nextInt(4) == 0) {
                    round(statements.insert(table), List.of(definition));
                } else {
                    round(
                            definition,
                            Stream.generate(() -> statements.concurrent(table))
                                    .limit(3)
                                    .toList());
                }
            }
            states.get(0).backups().forEach(backup -> round(statements.restore(backup), List.of()));
        }

        private void round(Statement paused, List<Statement> meanwhile) {
            Collections.shuffle(clients, random);
            Client owner = clients.get(0);
            Client other = clients.get(1);
            List<String> answers = new ArrayList<>();
            int steps = paused.sql().startsWith("ALTER") ? (kind == World.Kind.SERVER ? 16 : 64) : 3;
            Interruption pause = new Interruption(
                    kind, random.nextInt(steps), () -> meanwhile.forEach(each -> answers.add(other.run(each.sql()))));
            String ofOwner = world.behind(defect.behind(pause, world.store()), () -> owner.run(paused.sql()));
            pause.finish();

            Model after = states.get(0).copy();
            History.serial(paused, meanwhile, 0, each -> each.effect().apply(after));
            List<Statement> reads =
                    after.tables().stream().map(RandomStatements::read).toList();
            reads.forEach(read -> answers.add(other.run(read.sql())));
            log.add(paused + ", paused " + pause.place() + " for " + meanwhile + ": " + ofOwner + ", " + answers);
            check(new History(ofOwner, answers), paused, meanwhile, reads);
        }

        private void check(History seen, Statement paused, List<Statement> meanwhile, List<Statement> reads) {
            List<Statement> others =
                    Stream.concat(meanwhile.stream(), reads.stream()).toList();
            Map<Object, Model> possible = new LinkedHashMap<>();
            for (Model state : states) {
                for (int position = 0; position <= meanwhile.size(); position++) {
                    Model next = state.copy();
                    if (seen.agreesWith(
                            History.serial(
                                    paused,
                                    others,
                                    position,
                                    each -> each.effect().apply(next)),
                            kind != World.Kind.SERVER && paused.sql().startsWith("INSERT"))) {
                        possible.put(next.content(), next);
                    }
                }
            }
            assertThat(possible)
                    .as(
                            "%s:%n%s%n%s",
                            VIOLATION,
                            log,
                            clients.stream().map(Client::lastMessage).toList())
                    .isNotEmpty();
            states = List.copyOf(possible.values());
        }
    }
}
