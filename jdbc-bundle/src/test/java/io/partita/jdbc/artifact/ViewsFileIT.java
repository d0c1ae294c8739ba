package io.partita.jdbc.artifact;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The jar has only those classes of Commons IO that read a byte order mark. */
class ViewsFileIT {
    @Test
    void theJarReadsAViewsFileInEachEncoding(@TempDir Path directory) throws Exception {
        URL[] jar = {Path.of(System.getProperty("partita.all.jar")).toUri().toURL()};
        // Stays open: the planner may still be warming up in the background when the test ends.
        URLClassLoader loader = new URLClassLoader(jar, ClassLoader.getPlatformClassLoader());
        Driver driver = (Driver) loader.loadClass("io.partita.jdbc.PartitaDriver")
                .getDeclaredConstructor()
                .newInstance();
        for (String mark : List.of("", "UTF-8", "UTF-16LE", "UTF-16BE")) {
            Path file = Files.writeString(
                    directory.resolve("views" + mark + ".sql"),
                    (mark.isEmpty() ? "" : "\uFEFF") + "CREATE VIEW towns AS SELECT 'Köln' AS name;",
                    Charset.forName(mark.isEmpty() ? "UTF-8" : mark));
            Properties settings = new Properties();
            settings.setProperty("viewsFile", file.toString());
            try (Connection connection = driver.connect("jdbc:partita:mem:", settings);
                    Statement statement = connection.createStatement()) {
                ResultSet towns = statement.executeQuery("SELECT name FROM towns");
                assertThat(towns.next() ? towns.getString(1) : "").as(mark).isEqualTo("Köln");
            }
        }
    }
}
