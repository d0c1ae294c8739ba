package io.partita.tck.sql.combination;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.partita.tck.fixtures.Level;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Runs cases in which two features meet, each in a data directory of its own, embedded and through a server. */
@Tag("ci")
class CasesTest {
    private static final Path CASES = Path.of("src/test/resources/combinations/cases.txt");
    private static final String LOSS = "lose the database\n";

    @TempDir
    private Path directory;

    @TestFactory
    @Execution(ExecutionMode.CONCURRENT)
    Stream<DynamicTest> cases() throws IOException {
        return Stream.of(Files.readString(CASES).split("(?m)^== "))
                .skip(1)
                .map(text -> text.split("\n", 2))
                .filter(parts -> parts[0].matches(System.getProperty("cases.title", ".*")))
                .flatMap(parts -> stores(parts[0])
                        .map(store -> dynamicTest(parts[0] + ", " + store, () -> run(store, parts[1]))));
    }

    /** In CI the title of a case chooses one store for it. */
    private static Stream<Store> stores(String title) {
        Store[] all = Store.values();
        return Level.CURRENT == Level.ALL || System.getProperty("cases.title") != null
                ? Stream.of(all)
                : Stream.of(all[Math.floorMod(title.hashCode(), all.length)]);
    }

    private void run(Store store, String steps) throws Exception {
        Path files = Files.createTempDirectory(directory, "case");
        String[] lives = steps.split(LOSS, -1);
        for (int life = 0; life < lives.length; life++) {
            try (Client client = new Client(store.in(files.resolve("data" + life)), files, "timeZone=UTC")) {
                for (String step : lives[life].strip().lines().toList()) {
                    client.run(step);
                }
            }
        }
    }
}
