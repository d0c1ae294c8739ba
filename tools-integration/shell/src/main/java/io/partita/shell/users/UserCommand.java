package io.partita.shell.users;

import io.partita.engine.server.identity.Identities;
import io.partita.engine.server.identity.KeyMaker;
import io.partita.engine.server.identity.KeyRecord;
import io.partita.engine.server.identity.User;
import io.partita.shell.options.CommandGroup;
import io.partita.shell.options.OutputOptions;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code partita user}: users and their access keys. */
@Command(
        name = "user",
        mixinStandardHelpOptions = true,
        description = "Manages the users of a server and their access keys.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {KeyCommand.class, HelpCommand.class},
        footer = {
            "",
            "Examples:",
            "  partita user create anna --policy full-access --data ./data",
            "  partita user key create anna --data ./data",
            "  partita user session anna --duration PT1H --data ./data",
            "",
            "A running server applies changes within seconds."
        })
public final class UserCommand extends CommandGroup {
    private static final Duration LONGEST_SESSION = Duration.ofDays(7);

    @Command(
            name = "create",
            mixinStandardHelpOptions = true,
            description = "Creates a user with an access key, and shows its secret once.")
    int create(
            @Parameters(paramLabel = "NAME", description = "The name of the user.") String name,
            @Option(
                            names = "--policy",
                            paramLabel = "POLICY",
                            description =
                                    "A policy that says what the user may do; may be repeated. See: partita policy list")
                    @Nullable
                    List<String> policies,
            @Option(names = "--no-key", description = "Create no access key.") boolean isWithoutKey,
            @Mixin CredentialsOptions credentials,
            @Mixin OutputOptions output) {
        return CommandAction.of(specification(), () -> {
            Instant now = Instant.now();
            KeyRecord key = new KeyMaker(new SecureRandom()).permanent(now);
            List<String> attached = policies == null ? List.of() : policies;
            credentials.change(identities -> {
                Identities changed = identities.createUser(name, now);
                for (String policy : attached) {
                    changed = changed.attach(name, policy);
                }
                return isWithoutKey ? changed : changed.addKey(name, key);
            });
            List<String> lines = new ArrayList<>();
            lines.add(
                    attached.isEmpty()
                            ? "# The user " + name
                                    + " is allowed nothing yet. Next: partita policy attach full-access "
                                    + name
                            : "# The user " + name + " is allowed what these policies say: "
                                    + String.join(", ", attached));
            IssuedKey issued = new IssuedKey(name, key);
            if (!isWithoutKey) {
                lines.addAll(issued.lines());
            }
            output.print(isWithoutKey ? Map.of("user", name) : issued.document(), lines);
        });
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description = "Lists the users with their policies and access keys.")
    int list(@Mixin CredentialsOptions credentials, @Mixin OutputOptions output) {
        return CommandAction.of(specification(), () -> {
            List<Map<String, Object>> documents = new ArrayList<>();
            List<String> lines = new ArrayList<>();
            for (User user : credentials.read().users().values()) {
                Map<String, Object> document = new LinkedHashMap<>();
                document.put("user", user.name());
                document.put("created", user.created());
                document.put("policies", user.policies());
                document.put("keys", user.keys().stream().map(KeyRecord::id).toList());
                documents.add(document);
                lines.add(user.name() + ": "
                        + (user.policies().isEmpty() ? "no policy" : String.join(", ", user.policies())) + "; "
                        + user.keys().size() + (user.keys().size() == 1 ? " key" : " keys"));
            }
            if (lines.isEmpty()) {
                lines.add("There are no users. Next: partita user create NAME --policy full-access");
            }
            output.print(documents, lines);
        });
    }

    @Command(
            name = "delete",
            mixinStandardHelpOptions = true,
            description = "Deletes a user with all access keys and sessions.")
    int delete(
            @Parameters(paramLabel = "NAME", description = "The name of the user.") String name,
            @Mixin CredentialsOptions credentials,
            @Mixin OutputOptions output) {
        return CommandAction.of(specification(), () -> {
            boolean wasLast = credentials
                    .change(identities -> identities.deleteUser(name))
                    .users()
                    .isEmpty();
            output.print(
                    Map.of("deleted", name),
                    List.of("The user " + name + " and all its access keys are deleted."
                            + (wasLast
                                    ? " No user is left, so no client is admitted until you run partita user create."
                                    : "")));
        });
    }

    @Command(
            name = "session",
            mixinStandardHelpOptions = true,
            description = "Creates a temporary access key with the rights of the user.")
    int session(
            @Parameters(paramLabel = "NAME", description = "The name of the user.") String name,
            @Option(
                            names = "--duration",
                            paramLabel = "DURATION",
                            defaultValue = "PT1H",
                            description =
                                    "How long the key is valid, such as PT15M or PT12H. Default: ${DEFAULT-VALUE}")
                    Duration duration,
            @Mixin CredentialsOptions credentials,
            @Mixin OutputOptions output) {
        if (duration.isZero() || duration.isNegative() || duration.compareTo(LONGEST_SESSION) > 0) {
            throw new ParameterException(
                    specification().commandLine(), "a session must last longer than 0 and at most seven days");
        }
        return CommandAction.of(specification(), () -> {
            KeyRecord key = new KeyMaker(new SecureRandom()).temporary(Instant.now(), duration);
            credentials.change(identities -> identities.addKey(name, key));
            IssuedKey issued = new IssuedKey(name, key);
            output.print(issued.document(), issued.lines());
        });
    }
}
