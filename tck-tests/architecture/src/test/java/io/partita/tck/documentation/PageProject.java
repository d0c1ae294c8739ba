package io.partita.tck.documentation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClasspathRoots;

import java.io.IOException;
import java.io.PrintWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import javax.xml.xpath.XPathFactory;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.xml.sax.InputSource;

/**
 * Compiles the Maven project that a page has written into the working directory, and runs its program or its tests.
 *
 * <p>Maven itself would take the driver from the local repository, which does not have the classes under test.
 */
final class PageProject {
    private static final Path CLASSES = Path.of("target", "classes").toAbsolutePath();
    private static final Path RESOURCES = Path.of("src", "main", "resources");

    private PageProject() {}

    public static void main(String[] arguments) throws Exception {
        compile();
        URL[] path = {CLASSES.toUri().toURL(), RESOURCES.toUri().toURL()};
        try (URLClassLoader project = new URLClassLoader(path)) {
            Thread.currentThread().setContextClassLoader(project);
            String goal = arguments[arguments.length - 1];
            switch (goal) {
                case "exec:java" -> runProgram(project);
                case "test" -> runTests();
                default -> throw new IllegalArgumentException("a page can use exec:java and test, but not " + goal);
            }
        }
    }

    private static void compile() throws IOException {
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-d", CLASSES.toString()));
        try (Stream<Path> files = Files.walk(Path.of("src"))) {
            files.map(Path::toString).filter(file -> file.endsWith(".java")).forEach(arguments::add);
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .as("the exit code of the compiler")
                .isZero();
    }

    private static void runProgram(ClassLoader project) throws Exception {
        String name = XPathFactory.newInstance()
                .newXPath()
                .evaluate("//*[local-name() = 'exec.mainClass']", new InputSource("pom.xml"));
        project.loadClass(name).getMethod("main", String[].class).invoke(null, (Object) new String[0]);
    }

    private static void runTests() {
        SummaryGeneratingListener results = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClasspathRoots(Set.of(CLASSES)))
                                .build(),
                        results);
        results.getSummary().printFailuresTo(new PrintWriter(System.err, true, StandardCharsets.UTF_8));
        assertThat(results.getSummary().getTotalFailureCount())
                .as("failed tests")
                .isZero();
        assertThat(results.getSummary().getTestsSucceededCount())
                .as("successful tests")
                .isPositive();
    }
}
