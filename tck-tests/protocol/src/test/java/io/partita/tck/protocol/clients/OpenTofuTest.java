package io.partita.tck.protocol.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.protocol.server.SignedServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * OpenTofu and the AWS provider, both unchanged, manage the tables of {@code examples/terraform}. The property {@code tofu.home} names
 * a directory with {@code bin/tofu} and the provider in {@code plugins}, so that nothing is downloaded.
 */
@Tag("clients")
class OpenTofuTest {
    private static final Path EXAMPLE = Path.of("../../examples/terraform/main.tf");
    private static final String PRODUCTION = "-var=stage=production";

    @TempDir
    private Path directory;

    @Test
    void appliesChangesAndDestroys() throws Exception {
        Files.copy(EXAMPLE, directory.resolve("main.tf"));
        try (SignedServer server = new SignedServer(directory.resolve("server"))) {
            tofu(server, "init", "-plugin-dir=" + home().resolve("plugins"));
            assertThat(tofu(server, "apply", "-auto-approve")).contains("5 added, 0 changed, 0 destroyed");
            assertThat(tofu(server, "plan", "-detailed-exitcode")).contains("No changes.");
            assertThat(tofu(server, "apply", "-auto-approve", PRODUCTION)).contains("0 added, 4 changed, 0 destroyed");
            assertThat(tofu(server, "plan", "-detailed-exitcode", PRODUCTION)).contains("No changes.");
            assertThat(tofu(server, "destroy", "-auto-approve", PRODUCTION)).contains("5 destroyed");
            assertThat(server.tables()).isEmpty();
        }
    }

    private static Path home() {
        return Path.of(Objects.requireNonNull(
                System.getProperty("tofu.home"), "set -Dtofu.home, as docs/internals/development.md says"));
    }

    private String tofu(SignedServer server, String... arguments) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of(home().resolve("bin/tofu").toString()));
        command.addAll(List.of(arguments));
        Map<String, String> environment = new HashMap<>(server.environment());
        environment.putAll(Map.of(
                "HOME",
                directory.toString(),
                "TF_VAR_endpoint",
                server.uri().toString(),
                "TF_CLI_ARGS",
                "-no-color",
                "TF_INPUT",
                "0",
                "CHECKPOINT_DISABLE",
                "1"));
        return ClientProcess.run(directory, command, environment);
    }
}
