package io.partita.shell.users;

import io.partita.engine.server.identity.Identities;
import io.partita.engine.server.identity.User;
import io.partita.engine.server.policy.BuiltInPolicies;
import io.partita.engine.server.policy.Policy;
import io.partita.engine.server.policy.PolicyException;
import io.partita.engine.server.policy.PolicyScope;
import io.partita.shell.encoding.SettingsText;
import io.partita.shell.options.CommandGroup;
import io.partita.shell.options.OutputOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code partita policy}: what users may do. */
@Command(
        name = "policy",
        mixinStandardHelpOptions = true,
        description = "Manages policies, which say what users may do.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {SimulateCommand.class, HelpCommand.class},
        footer = {
            "",
            "Examples:",
            "  partita policy check orders.json",
            "  partita policy put orders orders.json --data ./data",
            "  partita policy attach orders anna --data ./data",
            "  partita policy simulate --table orders --data ./data",
            "",
            "full-access, read-only and no-scans are built in; partita policy show NAME",
            "prints one as a template. A running server applies changes within seconds."
        })
public final class PolicyCommand extends CommandGroup {
    private static final int MAX_BYTES = 4 * Policy.LONGEST_TEXT;

    @Command(name = "check", mixinStandardHelpOptions = true, description = "Checks whether a file is a valid policy.")
    int check(
            @Parameters(paramLabel = "FILE", description = "A policy in JSON.") Path file,
            @Mixin ScopeOptions scope,
            @Mixin OutputOptions output) {
        return CommandAction.of(specification(), () -> {
            parse(file, scope.orElse(null));
            output.print(
                    Map.of("file", file.toString(), "valid", true),
                    List.of(file + " is a valid policy. Next: partita policy put NAME " + file));
        });
    }

    @Command(
            name = "put",
            mixinStandardHelpOptions = true,
            description = "Stores a policy under a name, and replaces an older one of that name.")
    int put(
            @Parameters(paramLabel = "NAME", description = "The name of the policy.") String name,
            @Parameters(paramLabel = "FILE", description = "The policy in JSON.") Path file,
            @Mixin CredentialsOptions credentials,
            @Mixin ScopeOptions scope,
            @Mixin OutputOptions output) {
        return CommandAction.of(specification(), () -> {
            Policy policy = parse(file, scope.orElse(credentials.file().scope()));
            Identities changed = credentials.change(identities -> identities.putPolicy(name, policy.text()));
            List<String> holders = holders(name, changed);
            output.print(
                    Map.of("policy", name, "users", holders),
                    List.of("The policy " + name + " is stored. "
                            + (holders.isEmpty()
                                    ? "Next: partita policy attach " + name + " USER"
                                    : "It applies to these users: " + String.join(", ", holders))));
        });
    }

    /** Reads a policy; what is wrong is said with the name of the file. */
    private Policy parse(Path file, PolicyScope scope) throws IOException {
        if (Files.size(file) > MAX_BYTES) {
            throw new IOException(
                    file + " is too long for a policy; the limit is " + Policy.LONGEST_TEXT + " characters");
        }
        try {
            Policy policy = Policy.parse(SettingsText.read(file, MAX_BYTES), scope);
            PrintWriter errors = specification().commandLine().getErr();
            for (String resource : policy.resourcesThatOpenDatabases()) {
                errors.println(
                        "warning: " + resource
                                + " also opens the tables of every database that CREATE DATABASE adds, which are stored as partita_db.NAME.TABLE; name the tables that you mean, or deny those of other databases");
            }
            errors.flush();
            return policy;
        } catch (PolicyException notAPolicy) {
            throw new IOException(file + ": " + notAPolicy.getMessage(), notAPolicy);
        }
    }

    private static List<String> holders(String policy, Identities identities) {
        return identities.users().values().stream()
                .filter(user -> user.policies().contains(policy))
                .map(User::name)
                .toList();
    }

    @Command(name = "list", mixinStandardHelpOptions = true, description = "Lists the policies and their users.")
    int list(@Mixin CredentialsOptions credentials, @Mixin OutputOptions output) {
        return CommandAction.of(specification(), () -> {
            Identities identities = credentials.read();
            List<Map<String, Object>> documents = new ArrayList<>();
            List<String> lines = new ArrayList<>();
            List<String> names = new ArrayList<>(BuiltInPolicies.byName().keySet());
            names.addAll(identities.policies().keySet());
            for (String name : names) {
                boolean isBuiltIn = BuiltInPolicies.byName().containsKey(name);
                List<String> holders = holders(name, identities);
                Map<String, Object> document = new LinkedHashMap<>();
                document.put("policy", name);
                document.put("builtIn", isBuiltIn);
                document.put("users", holders);
                documents.add(document);
                lines.add(name + (isBuiltIn ? " (built in)" : "") + ": "
                        + (holders.isEmpty() ? "no users" : String.join(", ", holders)));
            }
            output.print(documents, lines);
        });
    }

    @Command(name = "show", mixinStandardHelpOptions = true, description = "Prints a policy.")
    int show(
            @Parameters(paramLabel = "NAME", description = "The name of the policy.") String name,
            @Mixin CredentialsOptions credentials,
            @Mixin OutputOptions output) {
        return CommandAction.of(specification(), () -> {
            Policy builtIn = BuiltInPolicies.byName().get(name);
            Policy policy = builtIn == null ? credentials.read().policy(name) : builtIn;
            output.print(
                    Map.of("policy", name, "document", policy.text()),
                    List.of(policy.text().strip()));
        });
    }

    @Command(name = "delete", mixinStandardHelpOptions = true, description = "Deletes a policy that no user has.")
    int delete(
            @Parameters(paramLabel = "NAME", description = "The name of the policy.") String name,
            @Mixin CredentialsOptions credentials,
            @Mixin OutputOptions output) {
        return CommandAction.of(specification(), () -> {
            credentials.change(identities -> identities.deletePolicy(name));
            output.print(Map.of("deleted", name), List.of("The policy " + name + " is deleted."));
        });
    }

    @Command(name = "attach", mixinStandardHelpOptions = true, description = "Attaches a policy to a user.")
    int attach(
            @Parameters(paramLabel = "POLICY", description = "The name of the policy.") String policy,
            @Parameters(paramLabel = "USER", description = "The name of the user.") String user,
            @Mixin CredentialsOptions credentials,
            @Mixin OutputOptions output) {
        return CommandAction.of(specification(), () -> {
            Identities changed = credentials.change(identities -> identities.attach(user, policy));
            report(changed.user(user), output);
        });
    }

    @Command(name = "detach", mixinStandardHelpOptions = true, description = "Detaches a policy from a user.")
    int detach(
            @Parameters(paramLabel = "POLICY", description = "The name of the policy.") String policy,
            @Parameters(paramLabel = "USER", description = "The name of the user.") String user,
            @Mixin CredentialsOptions credentials,
            @Mixin OutputOptions output) {
        return CommandAction.of(specification(), () -> {
            Identities changed = credentials.change(identities -> identities.detach(user, policy));
            report(changed.user(user), output);
        });
    }

    private static void report(User user, OutputOptions output) {
        output.print(
                Map.of("user", user.name(), "policies", user.policies()),
                List.of("The user " + user.name() + " has "
                        + (user.policies().isEmpty()
                                ? "no policy, and is allowed nothing."
                                : String.join(", ", user.policies())
                                        + ". To see the effect: partita policy simulate --user " + user.name()
                                        + " --table TABLE")));
    }
}
