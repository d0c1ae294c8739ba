package io.partita.tck.sql.golden;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.partita.tck.sql.production.Production;
import io.partita.tck.sql.production.Tenant;
import io.partita.tck.sql.store.Answer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.TestAbortedException;

/** In {@link Production}, the golden files give the rows, counts and SQLSTATEs that they give in memory, and their backups can be restored. */
@Tag("ci")
@Tag("production")
class GoldenInProductionTest {
    private static final Path DIFFERENCES = Path.of("src/test/resources/differences-production.txt");
    private static final Pattern DEFINITION = Pattern.compile("(?i)\\b(CREATE|ALTER|RESTORE|COMMIT)\\b");

    /** The refusals of a change of the key, whose cure is to turn the option off. */
    private static final Pattern IN_THE_WAY =
            Pattern.compile("the rows of \"(.+?)\" other keys.* does not go with (a stream|point-in-time recovery)");

    /** In CI, one file in so many runs. */
    private static final int TURNS = 16;

    @TempDir
    private Path folder;

    @TestFactory
    Stream<DynamicTest> onAServer() throws Exception {
        return tests(1);
    }

    @TestFactory
    @Tag("extended")
    @Tag("cluster")
    Stream<DynamicTest> onThreeNodes() throws Exception {
        return tests(3);
    }

    private Stream<DynamicTest> tests(int processes) throws Exception {
        Differences differences = Differences.in(DIFFERENCES);
        List<Path> files = GoldenTest.turn(i -> i % TURNS == 1);
        Production production = new Production(folder, processes);
        return files.stream()
                .map(file -> dynamicTest(GoldenFile.name(file), () -> {
                    try (Tenant tenant = production.newDatabase()) {
                        run(Files.readAllLines(file), tenant, differences.of(GoldenFile.name(file)));
                    }
                }))
                .onClose(production::close);
    }

    private static void run(List<String> lines, Tenant tenant, Differences.OfFile differences) throws Exception {
        List<Block> blocks = Block.parse(lines);
        List<List<String>> inMemory = Transcript.inMemory(blocks);
        SoftAssertions all = new SoftAssertions();
        try (Scenario scenario = new Scenario(tenant.url(), Map.of())) {
            for (int i = 0; i < blocks.size(); i++) {
                Block block = blocks.get(i);
                List<String> expected = inMemory.get(i);
                if (i == blocks.size() / 2) {
                    tenant.beginBackup();
                }
                try {
                    differences.judge(block, observer -> check(scenario, block, tenant, expected, observer));
                } catch (TestAbortedException listed) {
                    // The rest of the file still runs.
                } catch (AssertionError difference) {
                    all.collectAssertionError(difference);
                }
                if (DEFINITION.matcher(block.statement()).find()) {
                    tenant.protect();
                }
            }
        }
        all.assertAll();
        differences.finish();
        assertThat(tenant.restoreBackups()).hasSize(1);
        tenant.checkHistories();
    }

    private static void check(
            Scenario scenario, Block block, Tenant tenant, List<String> expected, Consumer<Answer> observer) {
        StringBuilder errors = new StringBuilder();
        Consumer<Answer> noting = observer.andThen(answer -> answer.error().ifPresent(errors::append));
        List<String> outcome = Transcript.outcome(scenario, block, noting);
        Matcher refusal = IN_THE_WAY.matcher(errors);
        if (!outcome.equals(expected) && refusal.find()) {
            tenant.unprotect(refusal.group(1));
            outcome = Transcript.outcome(scenario, block, noting);
        }
        assertThat(unprotected(outcome))
                .as("%s | %s %s", block.title(), block.statement(), errors)
                .isEqualTo(unprotected(expected));
    }

    /** Removes the options that the administrator adds from the rows of SHOW CREATE TABLE. */
    private static List<String> unprotected(List<String> outcome) {
        String option = "(pitr = ''35''|stream = ''new_and_old'')";
        return outcome.stream()
                .map(row ->
                        row.replaceAll(option + ", ", "").replaceAll(", " + option + "| WITH \\(" + option + "\\)", ""))
                .toList();
    }
}
