package io.partita.tck.sql.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.system.SystemTable;
import io.partita.engine.remote.doctored.Answer;
import io.partita.engine.remote.doctored.Behaviour;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stops ALTER TYPE after more and more of its writes. Another client then finishes it. */
@Tag("ci")
class InterruptedTypeChangesTest {
    private static final List<String> SCHEMA = List.of(
            "CREATE TYPE mood AS ENUM ('sad', 'ok')",
            "CREATE TABLE days (id INT PRIMARY KEY, m mood DEFAULT 'ok')",
            "CREATE TABLE nights (id INT PRIMARY KEY, m mood)",
            "INSERT INTO days VALUES (1, 'ok')",
            "INSERT INTO nights VALUES (1, 'ok')",
            "CREATE VIEW good AS SELECT id, m FROM days WHERE m = 'ok'::mood",
            "CREATE VIEW very_good AS SELECT n.m FROM good g JOIN nights n ON n.m = g.m WHERE g.m >= 'ok'::mood");

    /** Each round starts from what the round before has left. In the statements, # is its number and @ that of the round before. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ALTER TYPE mood RENAME VALUE 'ok@' TO 'ok#' | mood  | mood  | ok# | ok# | 3
            ALTER TYPE mood ADD VALUE 'new#'            | mood  | mood  | ok  | new# | 1
            ALTER TYPE mood@ RENAME TO mood#            | mood@ | mood# | ok  | ok | 1
            """)
    void theSameStatementFinishesIt(String change, String before, String after, String stored, String label, int stride)
            throws IOException {
        try (World world = new World(World.Kind.SERVER)) {
            Client owner = world.client(Duration.ZERO);
            Client other = world.client(Duration.ZERO);
            owner.prepare(SCHEMA);
            int round = 1;
            while (isCutOff(world, owner, in(round, change), 1 + (round - 1) * stride)) {
                assertThat(owner.lastMessage()).contains("run this statement again");
                assertThat(other.run(in(round, "ALTER TYPE " + before + " ADD VALUE 'other'")))
                        .isEqualTo("!55P03");
                assertThat(other.lastMessage()).endsWith(in(round, change));

                other.prepare(List.of(in(round, change)));

                assertThat(other.run("SELECT m FROM very_good"))
                        .as(other.lastMessage())
                        .isEqualTo(in(round, "m='" + stored + "'"));
                assertThat(other.run(in(
                                round,
                                "SELECT COUNT(*) AS n FROM days d, nights n WHERE d.m <= '" + label + "' AND n.m <= '"
                                        + label + "'::" + after)))
                        .isEqualTo("n=1");
                assertThat(owner.run("SELECT name FROM partita_types WHERE unfinished IS NOT MISSING"))
                        .isEmpty();
                round++;
            }
            assertThat(round).isGreaterThan(3);
        }
    }

    private static String in(int round, String text) {
        return text.replace("#", String.valueOf(round)).replace("@", round == 1 ? "" : String.valueOf(round - 1));
    }

    private static boolean isCutOff(World world, Client client, String sql, int writes) {
        AtomicInteger left = new AtomicInteger(writes);
        Behaviour cutting =
                (request, service) -> request.operation().matches("(Describe|List|Get|BatchGet|Scan|Query|Lock).*")
                                || request.body().contains(SystemTable.ROW_LOCKS.tableName())
                                || left.getAndDecrement() > 0
                        ? service.apply(request)
                        : Answer.error(400, "ValidationException");
        return !world.behind(cutting, () -> client.run(sql)).equals(Client.DONE);
    }
}
