package io.partita.tck.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The pictures of the setup pages show what the definitions say. {@code -Dpictures.record=true} draws them again. */
class SetupPicturesTest {
    private static final String HOST = "127.0.0.1";

    @Test
    void dbeaver() throws Exception {
        DriverDefinition driver = DriverDefinition.dbeaver();
        check(
                "dbeaver-driver",
                new DialogDrawing("Driver Manager > Edit > Settings")
                        .field("Driver Name", driver.name())
                        .field("Driver Type", "Generic")
                        .field("Class Name", driver.driverClass())
                        .field("URL Template", driver.template(0))
                        .field("Default Port", driver.port())
                        .button("OK"));
        check(
                "dbeaver-library",
                new DialogDrawing("Driver Manager > Edit > Libraries")
                        .field("File", driver.jar())
                        .button("Add File"));
        check(
                "dbeaver-choice",
                templates("New Database Connection > Select your database", driver)
                        .button("Next"));
        check("dbeaver-connection", connection("New Database Connection > Main", driver));
    }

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
