package io.partita.tck.sql.preservation;

import io.partita.tck.fixtures.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Runs {@code programs.txt} on a release and on this build, under narrow policies. A statement that succeeds there gives the same answer here. */
record KeptPrograms(Installation released, Installation current) {
    /** Release 0.6.0 has today's meaning only with this property, and programs that name it keep working. */
    private static final String SAME_MEANING = "edition=3";

    private static final String OWN = "*orders *orders/* *lines *lines/* *events *events/*";
    private static final String LISTS = Installation.statement("Allow", "ListTables", "*") + ",";
    private static final String ALL = Installation.statement("Allow", "*", "*") + ",";

    static final Map<String, String> POLICIES = Map.of(
            "tables", LISTS + Installation.statement("Allow", "*", OWN),
            "manual",
                    LISTS + Installation.statement("Allow", "*", OWN + " *partita_row_locks") + ","
                            + Installation.statement("Allow", "UpdateItem", "*partita_sequences") + ","
                            + Installation.statement("Allow", "DescribeTable Scan", "*partita_views *partita_types"),
            "writer", Installation.statement("Allow", "DescribeTable PutItem UpdateItem DeleteItem", OWN),
            "keys", Installation.statement("Allow", "DescribeTable GetItem Query PutItem UpdateItem DeleteItem", OWN),
            "reader", Installation.statement("Allow", "Describe* List* *GetItem Query Scan", "*"),
            "no-batches", ALL + Installation.statement("Deny", "Batch*", "*"),
            "never-scans", ALL + Installation.statement("Deny", "Scan", OWN));

    void check(Random random) throws Exception {
        List<String> lines = Files.readAllLines(Path.of("src/test/resources/preservation/programs.txt")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
        SoftAssertions differences = new SoftAssertions();
        int cell = random.nextInt(4);
        for (String user : Stream.concat(
                        Stream.of("admin"), POLICIES.keySet().stream().sorted())
                .toList()) {
            for (int i = 0; i < Level.pick(1, 4); i++, cell++) {
                String prefix = "p" + cell + "_";
                String properties = SAME_MEANING + "&timeZone=Europe/Berlin&dialect="
                        + (cell % 2 == 0 ? "sql" : "postgresql") + "&tablePrefix=" + prefix;
                long seed = random.nextLong();
                for (Installation each : List.of(released, current)) {
                    try (Connection admin = each.connect("admin", properties)) {
                        Answers.run(admin, lines.subList(0, lines.indexOf("==")).toArray(String[]::new));
                    }
                    load(each.sdk(), prefix + "events", new ApplicationItems(new Random(seed)));
                }
                compare(
                        user,
                        properties + "&execution=" + (cell / 2 % 2 == 0 ? "server" : "driver"),
                        lines.subList(lines.indexOf("==") + 1, lines.size()),
                        differences);
                for (String table : List.of("orders", "lines", "events")) {
                    differences
                            .assertThat(ApplicationItems.stored(current.sdk(), prefix + table))
                            .as("%s of %s with %s", table, user, properties)
                            .isEqualTo(ApplicationItems.stored(released.sdk(), prefix + table));
                }
            }
        }

        // These take a good part of the server's heap.
        compare(
                "admin",
                SAME_MEANING + "&tablePrefix=large_",
                List.of(
                        "CREATE TABLE texts (id INT PRIMARY KEY, body TEXT)",
                        "BEGIN; INSERT INTO texts SELECT n, REPEAT('x', 20000) || n FROM generate_series(1, 1000) g (n); COMMIT",
                        "SELECT COUNT(DISTINCT body || n) FROM texts, generate_series(1, 2) g (n)",
                        "DROP TABLE texts"),
                differences);
        differences.assertAll();
    }

    private static void load(DynamoDbClient sdk, String table, ApplicationItems chance) {
        for (int day = 1; day <= 6; day++) {
            Map<String, AttributeValue> item = Map.of(
                    "id",
                    AttributeValue.fromS("a"),
                    "at",
                    AttributeValue.fromS("2026-05-0" + day + "T10:00:00" + chance.oneOf("Z", ".000Z")),
                    "n",
                    AttributeValue.fromN(String.valueOf(day)),
                    "seen",
                    AttributeValue.fromS(chance.spelt(chance.time())),
                    "tags",
                    AttributeValue.fromSs(List.of(chance.text())),
                    "doc",
                    AttributeValue.fromM(Map.of("City", chance.value(1))));
            sdk.putItem(put -> put.tableName(table).item(item));
        }
    }

    private void compare(String user, String properties, List<String> programs, SoftAssertions differences)
            throws Exception {
        int worked = 0;
        try (Connection there = released.connect(user, properties);
                Connection here = current.connect(user, properties)) {
            for (String program : programs) {
                if (user.equals("writer") && program.matches("UPDATE .* RETURNING n \\* 2")) {
                    // The changelog has this correction: a RETURNING that can fail needs the right to read the row.
                    continue;
                }
                String expected = run(there, program);
                if (!expected.startsWith("!")) {
                    worked++;
                    differences
                            .assertThat(run(here, program))
                            .as("%s with %s: %s", user, properties, program)
                            .isEqualTo(expected);
                }
            }
        }
        differences
                .assertThat(worked)
                .as("programs of %s that work", user)
                .isGreaterThanOrEqualTo(user.equals("admin") ? Math.max(4, programs.size() - 3) : 3);
    }

    /** Returns the answers of the statements of a line, or its first failure. */
    private static String run(Connection connection, String program) throws SQLException {
        List<String> answers = new ArrayList<>();
        for (String statement : program.split("; ", -1)) {
            String answer = Answers.attempt(connection, statement);
            if (answer.startsWith("!")) {
                Answers.run(connection, "ROLLBACK");
                return answer;
            }
            answers.add(answer);
        }
        return answers.toString();
    }
}
