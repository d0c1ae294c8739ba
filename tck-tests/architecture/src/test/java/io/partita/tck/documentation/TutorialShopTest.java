package io.partita.tck.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The program of the tutorial, as the page has it, with many customers at once. */
@Tag("ci")
class TutorialShopTest {
    private static final int ORDERS = 1_000;
    private static final int THREADS = 8;

    @TempDir
    private Path folder;

    @Test
    void takesConcurrentOrdersOfOneProductWithoutAFailure() throws Exception {
        String url = compile().replace("./data", folder.resolve("data").toString());
        ExecutorService customers = Executors.newFixedThreadPool(THREADS);
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader project =
                        new URLClassLoader(new URL[] {folder.toUri().toURL()});
                Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            // Flyway looks for the migrations there.
            Thread.currentThread().setContextClassLoader(project);
            Callable<Object> order = orderOfTea(project.loadClass("Shop"), url);
            statement.execute("UPDATE products SET stock = " + ORDERS + " WHERE name = 'tea'");
            for (Future<Object> placed : customers.invokeAll(Collections.nCopies(ORDERS, order))) {
                placed.get();
            }
            ResultSet totals = statement.executeQuery(
                    "SELECT stock, (SELECT COUNT(*) FROM orders) FROM products WHERE name = 'tea'");
            assertThat(totals.next()).isTrue();
            assertThat(totals.getInt(1)).isZero();
            assertThat(totals.getInt(2)).isEqualTo(ORDERS);
        } finally {
            Thread.currentThread().setContextClassLoader(before);
            customers.shutdownNow();
        }
    }

    /** Saves and compiles the program with its migrations, and returns its URL. */
    private String compile() throws IOException {
        for (Example example : Page.at("docs/start/tutorial.md").examples()) {
            if (example.file().startsWith("src/main/")) {
                Path file = folder.resolve(example.file().replaceFirst("src/main/\\w+/", ""));
                Files.createDirectories(file.getParent());
                Files.writeString(file, example.text());
            }
        }
        Path source = folder.resolve("Shop.java");
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString()))
                .isZero();
        return Pattern.compile("jdbc:partita:[^\"]+")
                .matcher(Files.readString(source))
                .results()
                .findFirst()
                .orElseThrow()
                .group();
    }

    private static Callable<Object> orderOfTea(Class<?> type, String url) throws ReflectiveOperationException {
        Constructor<?> constructor = type.getDeclaredConstructor(String.class);
        constructor.setAccessible(true);
        Object shop = constructor.newInstance(url);
        Method order = type.getDeclaredMethod("order", String.class, String.class, int.class);
        order.setAccessible(true);
        return () -> order.invoke(shop, "ann", "tea", 1);
    }
}
