package io.partita.tck.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The pictures of the page on IntelliJ show what its definition says. {@code -Dpictures.record=true} draws them again. */
class SetupPicturesTest {
    private static final String HOST = "127.0.0.1";

    @Test
    void intellij() throws Exception {
        DriverDefinition driver = DriverDefinition.intellij();
        check(
                "intellij-driver",
                new DialogDrawing("Data Sources and Drivers > Drivers")
                        .field("Name", driver.name())
                        .field("Driver Files", driver.jar())
                        .field("Class", driver.driverClass())
                        .button("Apply"));
        check(
                "intellij-templates",
                templates("Data Sources and Drivers > Drivers > URL templates", driver)
                        .button("Apply"));
        check("intellij-connection", connection("Data Sources and Drivers > Data Sources > General", driver));
    }

    private static DialogDrawing templates(String title, DriverDefinition driver) {
        DialogDrawing drawing = new DialogDrawing(title);
        driver.templates().forEach(drawing::field);
        return drawing;
    }

    private static String connection(String title, DriverDefinition driver) {
        return new DialogDrawing(title)
                .field("Host", HOST)
                .field("Port", driver.port())
                .field("User", "(the id of an access key)")
                .field("Password", "(its secret)")
                .field("URL", driver.url(0, HOST, driver.port()))
                .button("Test Connection");
    }

    private static void check(String name, String drawing) throws IOException {
        Path file = DriverDefinition.ROOT.resolve("docs/clients/pictures/" + name + ".svg");
        if (Boolean.getBoolean("pictures.record")) {
            Files.writeString(file, drawing);
        }
        assertThat(file).hasContent(drawing);
    }
}
