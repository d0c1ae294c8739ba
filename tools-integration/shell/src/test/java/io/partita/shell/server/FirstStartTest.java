package io.partita.shell.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.shell.server.ServerProcess.UserKey;
import io.partita.shell.users.PolicyCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A server that starts for the first time, with its output in a pipe, as under a service manager. */
@Timeout(120)
@Tag("extended")
class FirstStartTest {
    private static final Pattern KEY =
            Pattern.compile("export AWS_ACCESS_KEY_ID=(\\S+)\nexport AWS_SECRET_ACCESS_KEY=(\\S+)\n");

    @TempDir
    private Path directory;

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    @Test
    void theFirstSecretAndTheDataAreForTheAccountOfTheServerAlone() throws Exception {
        Path data = directory.resolve("new/data");
        try (ServerProcess server = new ServerProcess(data, "--region", "eu-west-1", "--account", "123456789012")) {
            Path file = data.resolve("credentials/admin.env");
            Matcher key = KEY.matcher(Files.readString(file));
            assertThat(key.find()).isTrue();
            assertThat(server.greeting()).contains(". " + file).doesNotContain(key.group(2));
            assertThat(mode(data)).isEqualTo("rwx------");
            assertThat(mode(file)).isEqualTo("rw-------");
            try (Stream<Path> files = Files.list(data)) {
                for (Path each : files.filter(Files::isRegularFile).toList()) {
                    assertThat(mode(each)).as(each.toString()).isEqualTo("rw-------");
                }
            }
            UserKey admin = new UserKey(key.group(1), key.group(2));
            assertThat(server.send(admin, "eu-west-1", "ListTables", "{}").statusCode())
                    .isEqualTo(200);
            assertThat(server.send(admin, "us-east-1", "ListTables", "{}").body())
                    .contains("InvalidSignatureException")
                    .contains("Credential should be scoped to a valid region, not 'us-east-1'.");
        }
    }

    @Test
    void policiesAreCheckedForTheServerThatRanLast() throws Exception {
        Path data = directory.resolve("data");
        new ServerProcess(data, "--account", "123456789012").close();
        Path policy = Files.writeString(directory.resolve("policy.json"), """
            {"Version": "2012-10-17", "Statement": {"Effect": "Deny", "Action": "dynamodb:DeleteTable",
              "Resource": "arn:aws:dynamodb:us-east-1:123456789012:table/orders"}}
            """);
        Commands commands = new Commands(data);
        assertThat(commands.policy("put", "keep-orders", policy.toString()))
                .startsWith("The policy keep-orders is stored.");
        commands.createUser("ann", List.of("full-access", "keep-orders"));
        assertThat(commands.policy("simulate", "--user", "ann", "--table", "orders", "--action", "DeleteTable"))
                .contains("denied");
        Files.writeString(policy, Files.readString(policy).replace("123456789012", "000000000000"));
        assertThat(commands.refused(new PolicyCommand(), "put", "keep-orders", policy.toString()))
                .contains("line 2, column 15: the account of this server is 123456789012")
                .contains("write 123456789012 or *");
    }

    @Test
    void whatIsUnsafeIsReportedAndDoesNotStopTheServer() throws Exception {
        Path data = directory.resolve("data");
        new ServerProcess(data).close();
        Path policy = Files.writeString(directory.resolve("policy.json"), """
                {"Version": "2012-10-17", "Statement": {"Effect": "Deny", "Action": "dynamodb:Scan",
                  "Resource": "arn:aws:dynamodb:us-east-1:*:table/orders"}}
                """);
        new Commands(data).policy("put", "no-orders", policy.toString());
        Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwxr-xr-x"));
        try (ServerProcess server = new ServerProcess(data, "--region", "eu-west-1")) {
            assertThat(server.greeting())
                    .contains("chmod 700 " + data)
                    .contains(
                            "the policy no-orders has no effect: line 2, column 15: the region of this server is eu-west-1");
        }
    }
}
