package io.partita.jdbc.artifact;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.jdbc.endpoint.EndpointServer;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The jars that users get: what is in them, and that they work alone and beside other libraries. */
class AllJarIT {
    private static final Path ALL_JAR = Path.of(System.getProperty("partita.all.jar"));
    private static final Path MAVEN_JAR = Path.of(System.getProperty("partita.jar"));

    /** Keeps what it finds below 70 MB, most of which is the natives of five platforms. */
    private static final long LARGEST = 70L << 20;

    @Test
    void holdsNoClassThatCouldMeetAnother() throws IOException {
        try (JarFile jar = new JarFile(ALL_JAR.toFile())) {
            assertThat(names(jar))
                    .filteredOn(name -> name.endsWith(".class"))
                    .allSatisfy(name -> assertThat(name).matches("(io/partita|org/rocksdb)/.*"))
                    .noneMatch(name -> name.endsWith("module-info.class") || name.endsWith("/Driver.class"));
        }
    }

    @Test
    void manifestsNameVersionAndModule() throws IOException {
        for (Path file : List.of(MAVEN_JAR, ALL_JAR)) {
            try (JarFile jar = new JarFile(file.toFile())) {
                Attributes manifest = jar.getManifest().getMainAttributes();
                assertThat(MAVEN_JAR)
                        .hasFileName("partita-jdbc-" + manifest.getValue("Implementation-Version") + ".jar");
                assertThat(manifest.getValue("Automatic-Module-Name")).isEqualTo("io.partita.jdbc");
            }
        }
    }

    /** The tests of other modules have the whole libraries, and would not miss a class that the jar leaves out. */
    @Test
    void holdsEachLibraryClassThatOurClassesName() throws IOException {
        Pattern shaded = Pattern.compile("io/partita/shaded/[a-z0-9/]+/[A-Z][\\w$]*");
        Set<String> missing = new TreeSet<>();
        try (JarFile jar = new JarFile(MAVEN_JAR.toFile())) {
            for (String name : names(jar)) {
                if (name.endsWith(".class") && !name.startsWith("io/partita/shaded/")) {
                    shaded.matcher(text(jar, name))
                            .results()
                            .map(found -> found.group() + ".class")
                            .filter(used -> !used.contains("/annotations/") && jar.getEntry(used) == null)
                            .forEach(missing::add);
                }
            }
        }
        assertThat(missing).isEmpty();
    }

    @Test
    void sourcesIncludeTheBundledModules() throws IOException {
        try (JarFile jar = new JarFile(MAVEN_JAR.toString().replaceFirst("[.]jar$", "-sources.jar"))) {
            assertThat(names(jar))
                    .contains("io/partita/jdbc/PartitaDriver.java", "io/partita/engine/api/ItemStore.java");
        }
    }

    @Test
    void holdsTheServicesNativesAndLicencesThatItNeeds() throws IOException {
        try (JarFile jar = new JarFile(ALL_JAR.toFile())) {
            assertThat(text(jar, "META-INF/services/java.sql.Driver").lines())
                    .containsExactly("io.partita.jdbc.PartitaDriver");
            assertThat(names(jar))
                    .contains("META-INF/services/io.partita.engine.api.ItemStoreProvider")
                    .contains("META-INF/LICENSE", "META-INF/NOTICE", "META-INF/THIRD-PARTY.txt")
                    .noneMatch(name -> name.matches("META-INF/.*[.](SF|RSA|DSA)"));
            assertThat(names(jar))
                    .filteredOn(name -> name.contains("rocksdbjni"))
                    .containsExactlyInAnyOrder(
                            "librocksdbjni-linux64.so",
                            "librocksdbjni-linux-aarch64.so",
                            "librocksdbjni-osx-x86_64.jnilib",
                            "librocksdbjni-osx-arm64.jnilib",
                            "librocksdbjni-win64.dll");
        }
        assertThat(Files.size(ALL_JAR)).isLessThan(LARGEST);
    }

    @Test
    void worksInAClassLoaderOfItsOwn(@TempDir Path directory) throws Exception {
        PrintStream out = System.out;
        PrintStream err = System.err;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream capture = new PrintStream(printed, true, StandardCharsets.UTF_8);
        System.setOut(capture);
        System.setErr(capture);
        URL[] jar = {ALL_JAR.toUri().toURL()};
        // Stays open: the planner may still be warming up in the background when the test ends.
        URLClassLoader loader = new URLClassLoader(jar, ClassLoader.getPlatformClassLoader());
        try {
            Driver driver = (Driver) loader.loadClass("io.partita.jdbc.PartitaDriver")
                    .getDeclaredConstructor()
                    .newInstance();
            use(driver, "jdbc:partita:mem:isolated");
            use(driver, "jdbc:partita:file:" + directory.resolve("data"));
            searchVectors(driver, "jdbc:partita:file:" + directory.resolve("vectors"));
        } finally {
            System.setOut(out);
            System.setErr(err);
        }
        assertThat(printed.toString(StandardCharsets.UTF_8)).isEmpty();
    }

    /** The jar leaves out parts of the library of graphs. A graph of this size is built by several threads, and read again at the next start. */
    private static void searchVectors(Driver driver, String url) throws SQLException {
        try (Connection connection = driver.connect(url, new Properties());
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE points (id INT PRIMARY KEY, e vector(2))");
            statement.execute("INSERT INTO points SELECT n, ARRAY[n, n % 7] FROM generate_series(1, 3000) g (n)");
            statement.execute("CREATE INDEX ON points USING hnsw (e vector_l2_ops)");
        }
        try (Connection connection = driver.connect(url, new Properties());
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE INDEX other ON points USING hnsw (e vector_cosine_ops)");
            ResultSet nearest = statement.executeQuery("SELECT id FROM points ORDER BY e <-> '[700,0]' LIMIT 1");
            assertThat(nearest.next() ? nearest.getInt(1) : 0).isEqualTo(700);
        }
    }

    private static void use(Driver driver, String url) throws SQLException {
        try (Connection connection = driver.connect(url, new Properties())) {
            assertThat(AloneOnTheClassPath.use(connection)).isEqualTo("anna 2 true");
        }
    }

    @Test
    void worksInAJvmThatHasNothingElse(@TempDir Path directory) throws Exception {
        assertThat(printed(
                        ALL_JAR.toString(),
                        directory,
                        "jdbc:partita:mem:alone",
                        "jdbc:partita:file:" + directory.resolve("data")))
                .containsExactly("anna 2 true", "anna 2 true");
    }

    @Test
    @Tag("extended")
    void reachesEndpointsFromAJvmThatHasNothingElse(@TempDir Path directory) throws Exception {
        try (EndpointServer first = new EndpointServer(directory.resolve("first"), null);
                EndpointServer second = new EndpointServer(directory.resolve("second"), null)) {
            assertThat(printed(
                            ALL_JAR.toString(),
                            directory,
                            "jdbc:partita://" + first.place() + key(first),
                            "jdbc:partita:dynamodb://" + second.place() + key(second)))
                    .containsExactly("anna 2 true", "anna 2 true");
        }
    }

    @Test
    void mavenUsersGetOneSmallJarAndRocksDb() throws IOException {
        assertThat(Files.size(MAVEN_JAR)).isLessThan(45_000_000);
        assertThat(Pattern.compile("(?s)<dependency>.*?</dependency>")
                        .matcher(Files.readString(MAVEN_JAR.resolveSibling("published-pom.xml")))
                        .results()
                        .map(MatchResult::group))
                .filteredOn(dependency -> !dependency.matches("(?s).*<scope>(test|provided)</scope>.*"))
                .singleElement()
                .asString()
                .contains("rocksdbjni");
    }

    @Test
    @Tag("extended")
    void worksAfterOlderVersionsOfItsLibraries(@TempDir Path directory) throws Exception {
        String jars = MAVEN_JAR.resolveSibling("neighbours") + File.separator + "*" + File.pathSeparator + MAVEN_JAR;
        Path data = directory.resolve("data");
        try (EndpointServer server = new EndpointServer(directory.resolve("server"), null)) {
            List<String> lines = printed(
                            jars,
                            directory,
                            "jdbc:partita:mem:",
                            "jdbc:partita://" + server.place() + key(server),
                            "jdbc:partita:file:" + data)
                    .toList();
            assertThat(lines).startsWith("anna 2 true", "anna 2 true");
            assertThat(lines.get(2)).startsWith("08").contains("an older one comes first", "rocksdbjni-9.8.4.jar");
        }
        assertThat(data).doesNotExist();
    }

    @Test
    @Tag("ci")
    void needsRocksDbOnlyForADatabaseOnDisk(@TempDir Path directory) throws Exception {
        List<String> lines = printed(
                        MAVEN_JAR.toString(),
                        directory,
                        "jdbc:partita:mem:",
                        "jdbc:partita:file:" + directory.resolve("data"))
                .toList();
        assertThat(lines.get(0)).isEqualTo("anna 2 true");
        assertThat(lines.get(1)).contains("org.rocksdb:rocksdbjni", "Add it to the class path");
    }

    private static String key(EndpointServer server) {
        return "?user=" + server.key().id() + "&password="
                + URLEncoder.encode(server.key().secret(), StandardCharsets.UTF_8);
    }

    /** What the driver prints in a JVM that has these jars and a program that uses it. */
    private static Stream<String> printed(String jars, Path directory, String... urls) throws Exception {
        String name = AloneOnTheClassPath.class.getName().replace('.', '/') + ".class";
        Path alone = directory.resolve(name);
        Files.createDirectories(alone.getParent());
        Files.copy(AllJarIT.class.getClassLoader().getResourceAsStream(name), alone);
        ProcessBuilder builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Dslf4j.provider=of.the.Application",
                        "-cp",
                        jars + File.pathSeparator + directory,
                        AloneOnTheClassPath.class.getName())
                // Where newer JVMs warn of native code.
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.command().addAll(List.of(urls));
        Process process = builder.start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(printed).isZero();
        return printed.lines();
    }

    private static List<String> names(JarFile jar) {
        return jar.stream().map(ZipEntry::getName).toList();
    }

    private static String text(JarFile jar, String name) throws IOException {
        return new String(jar.getInputStream(jar.getEntry(name)).readAllBytes(), StandardCharsets.UTF_8);
    }
}
