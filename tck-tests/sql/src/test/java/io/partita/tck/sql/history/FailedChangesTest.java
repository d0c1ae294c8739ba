package io.partita.tck.sql.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.partita.engine.remote.doctored.Answer;
import io.partita.engine.remote.doctored.Behaviour;
import io.partita.tck.fixtures.Level;
import io.partita.tck.fixtures.Seeds;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Lets one request of a change fail. The change must happen at most once, and as its client reports. */
@Tag("ci")
class FailedChangesTest {
    private static final String BEFORE = "id=1 v=1";
    private static final Map<String, String> ROW_AFTER = Map.of(
            "ALTER TABLE items ALTER COLUMN v TYPE INT USING v * 100", "id=1 v=100",
            "ALTER TABLE items ALTER COLUMN id TYPE INT USING id * 100", "id=100 v=1");

    private enum Fault {
        CANCEL,
        LOST_ANSWER,
        ERROR_AFTER_EFFECT,
        DENIAL
    }

    /** The level all leaves nothing out. Below it, the seed chooses a sample. */
    @TestFactory
    Stream<DynamicTest> atEachRequest() {
        Random random = new Random(Seeds.one());
        List<DynamicTest> tests = new ArrayList<>();
        for (World.Kind kind : List.of(World.Kind.SERVER, World.Kind.AMAZON)) {
            for (String sql : new TreeSet<>(ROW_AFTER.keySet())) {
                for (Fault fault : Fault.values()) {
                    tests.add(dynamicTest(kind + ", " + fault + ": " + sql, () -> {
                        int stride = Level.pick(kind == World.Kind.SERVER ? 12 : 60, 1);
                        int step = random.nextInt(stride);
                        while (failAt(kind, sql, fault, step)) {
                            step += stride;
                        }
                    }));
                }
            }
        }
        return tests.stream();
    }

    /** Returns false if the change has fewer requests. */
    private static boolean failAt(World.Kind kind, String sql, Fault fault, int step) throws IOException {
        try (World world = new World(kind)) {
            Client owner = world.client(Duration.ZERO);
            Client other = world.client(Duration.ZERO);
            owner.prepare(List.of(
                    "CREATE TABLE items (id INT PRIMARY KEY, v INT) WITH (writers = 'sql')",
                    "INSERT INTO items VALUES (1, 1)"));
            AtomicInteger left = new AtomicInteger(step);
            Behaviour failing = (request, service) -> {
                boolean counts = fault == Fault.CANCEL || !request.operation().matches("(Describe|List|Get|Scan).*");
                if (!counts || left.getAndDecrement() != 0) {
                    return service.apply(request);
                } else if (fault == Fault.DENIAL) {
                    return Answer.error(400, "AccessDeniedException");
                }
                Answer answer = service.apply(request);
                if (fault == Fault.CANCEL) {
                    owner.execution().cancel();
                    return answer;
                }
                return fault == Fault.LOST_ANSWER ? Answer.HANG_UP : Answer.error(500, "InternalServerError");
            };
            String result = world.behind(failing, () -> owner.run(sql));
            String message = owner.lastMessage();
            List<String> allowed = result.equals(Client.DONE) || message.contains("is committed")
                    ? List.of(ROW_AFTER.get(sql))
                    : message.contains("may or may not be committed")
                            ? List.of(BEFORE, ROW_AFTER.get(sql))
                            : List.of(BEFORE);
            assertThat(other.run("SELECT * FROM items"))
                    .as("step %d, %s: %s / %s", step, result, message, other.lastMessage())
                    .isIn(allowed);
            other.prepare(List.of("INSERT INTO items VALUES (2, 2)"));
            return left.get() < 0;
        }
    }
}
