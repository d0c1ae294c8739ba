package io.partita.tck.sql.golden;

import io.partita.tck.fixtures.ReleasedJar;
import io.partita.tck.sql.store.Answer;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Runs the lines of a golden file in memory, with properties for which the file has no answers, and returns the outcome of each block.
 * Its signature has only types of the JDK, so that it can run in the class loader of a release.
 */
public final class Transcript implements BiFunction<List<String>, Map<String, String>, List<List<String>>> {
    @Override
    public List<List<String>> apply(List<String> lines, Map<String, String> properties) {
        Home home = new MemoryHome();
        try (Scenario scenario = new Scenario(home.open(), properties)) {
            return Block.parse(lines).stream()
                    .map(block -> outcome(scenario, block, answer -> {}))
                    .toList();
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        } finally {
            home.close();
        }
    }

    /** Runs a block, and returns the {@linkplain Report#essence essence} of its answer. */
    static List<String> outcome(Scenario scenario, Block block, Consumer<Answer> observer) {
        try {
            if (block.is("schema")) {
                scenario.define(block);
            } else if (block.is("data")) {
                scenario.load(block);
            } else {
                Answer answer = scenario.ask(block, block.statement());
                observer.accept(answer);
                return Report.essence(block.with(Report.of(block, answer)));
            }
            return List.of();
        } catch (SQLException failure) {
            return List.of(Report.ERROR, failure.getSQLState());
        }
    }

    /** Returns a transcript whose driver is that of a release. Its class loader stays open, because the threads of a driver outlive its connections. */
    @SuppressWarnings("unchecked")
    static BiFunction<List<String>, Map<String, String>, List<List<String>>> of(String release)
            throws IOException, ReflectiveOperationException {
        List<URL> classes = new ArrayList<>();
        for (String entry : (ReleasedJar.of(release) + File.pathSeparator + System.getProperty("java.class.path"))
                .split(File.pathSeparator, -1)) {
            classes.add(Path.of(entry).toUri().toURL());
        }
        ClassLoader loader = new URLClassLoader(classes.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        Class.forName("io.partita.jdbc.PartitaDriver", true, loader);
        return (BiFunction<List<String>, Map<String, String>, List<List<String>>>)
                loader.loadClass(Transcript.class.getName()).getConstructor().newInstance();
    }
}
