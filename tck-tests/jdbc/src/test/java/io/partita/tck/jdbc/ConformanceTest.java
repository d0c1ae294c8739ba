package io.partita.tck.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import io.partita.engine.server.PartitaServer;
import io.partita.engine.server.ServerOptions;
import io.partita.engine.server.protocol.Authentication;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;

/** Runs every section in memory, on a directory and through a server. Control runs show that the checks can fail. */
class ConformanceTest {
    private static final List<Supplier<Section>> SPECIFICATION = List.of(
            DatabaseMetadata::new,
            UndeclaredColumns::new,
            Exceptions::new,
            Connections::new,
            Transactions::new,
            Statements::new,
            Escapes::new,
            GeneratedValues::new,
            BatchUpdates::new,
            ResultSets::new,
            ResultSetUpdates::new,
            AdvancedTypes::new,
            Conversions::new);
    private static final List<Supplier<Section>> TOOLS =
            List.of(DbeaverCalls::new, IntellijCalls::new, DbeaverEdits::new, DbeaverJobs::new, SchemaToolCalls::new);
    private static final String PROPERTIES = "?consistentReads=true";

    @TempDir
    private Path directory;

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final AtomicInteger assertions = new AtomicInteger();

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    @TestFactory
    Stream<DynamicTest> inMemory() throws SQLException {
        return all("jdbc:partita:mem:conformance");
    }

    @TestFactory
    @Tag("extended")
    Stream<DynamicTest> onADirectory() throws SQLException {
        return all("jdbc:partita:file:" + directory.resolve("data"));
    }

    @TestFactory
    @Tag("extended")
    Stream<DynamicTest> throughAServer() throws Exception {
        return all(serve() + "?execution=driver");
    }

    @TestFactory
    @Tag("ci")
    Stream<DynamicTest> inASession() throws Exception {
        return all(serve() + "?execution=server&silenceTimeout=60");
    }

    private String serve() throws IOException {
        ItemStore store = new EmbeddedItemStoreProvider().open(new StoreLocation.Memory());
        opened.push(store);
        PartitaServer server = PartitaServer.open(
                store,
                ServerOptions.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Authentication.NONE));
        opened.push(server);
        return "jdbc:partita://127.0.0.1:" + server.address().getPort();
    }

    @Test
    void aDriverThatCannotConnectFailsEveryCheck() throws IOException {
        assertThat(passed("jdbc:partita:file:" + Files.createFile(directory.resolve("no-directory"))))
                .isEmpty();
    }

    @Test
    void aDriverThatConnectsAndDoesNothingFailsEveryCheck() throws SQLException {
        Driver hollow = HollowDriver.create();
        DriverManager.registerDriver(hollow);
        opened.push(() -> DriverManager.deregisterDriver(hollow));
        Section.createTables(HollowDriver.URL);
        assertThat(passed(HollowDriver.URL)).isEmpty();
    }

    private List<String> passed(String address) {
        return tests(SPECIFICATION, address + PROPERTIES)
                .filter(test -> catchThrowable(test.getExecutable()::execute) == null)
                .map(DynamicTest::getDisplayName)
                .toList();
    }

    private Stream<DynamicTest> all(String address) throws SQLException {
        String url = address + (address.contains("?") ? PROPERTIES.replace('?', '&') : PROPERTIES);
        // Keeps the store open between the checks.
        opened.push(DriverManager.getConnection(url));
        Section.createTables(url);
        DynamicTest count = DynamicTest.dynamicTest("the specification has at least 700 assertions", () -> {
            System.out.println(assertions + " assertions hold on " + address);
            assertThat(assertions).hasValueGreaterThanOrEqualTo(700);
        });
        return Stream.of(tests(SPECIFICATION, url), Stream.of(count), tests(TOOLS, url))
                .flatMap(tests -> tests);
    }

    private Stream<DynamicTest> tests(List<Supplier<Section>> sections, String url) {
        return sections.stream().flatMap(section -> {
            Class<?> type = section.get().getClass();
            return AnnotationSupport.findAnnotatedMethods(type, Check.class, HierarchyTraversalMode.TOP_DOWN).stream()
                    .map(check -> DynamicTest.dynamicTest(
                            type.getSimpleName() + ": " + check.getName(),
                            () -> assertions.addAndGet(section.get().run(check, url))));
        });
    }
}
