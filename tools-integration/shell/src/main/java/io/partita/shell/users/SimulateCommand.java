package io.partita.shell.users;

import io.partita.engine.server.call.Resources;
import io.partita.engine.server.identity.Identities;
import io.partita.engine.server.identity.User;
import io.partita.engine.server.policy.Access;
import io.partita.engine.server.policy.Action;
import io.partita.engine.server.policy.ConditionKey;
import io.partita.engine.server.policy.Decision;
import io.partita.engine.server.policy.Permissions;
import io.partita.engine.server.policy.PolicyScope;
import io.partita.engine.server.policy.Principal;
import io.partita.shell.options.OutputOptions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code partita policy simulate}: who may do what, without doing it. */
@Command(
        name = "simulate",
        mixinStandardHelpOptions = true,
        description = "Shows which requests to a table the policies allow. It sends none.",
        footer = {
            "",
            "Examples:",
            "  partita policy simulate --user anna --action GetItem --table orders \\",
            "      --value dynamodb:LeadingKeys=anna --data ./data"
        })
final class SimulateCommand implements Callable<Integer> {
    private static final List<String> USUAL = List.of(
            "GetItem",
            "BatchGetItem",
            "Query",
            "Scan",
            "PutItem",
            "UpdateItem",
            "DeleteItem",
            "BatchWriteItem",
            "PartiQLSelect",
            "PartiQLInsert",
            "PartiQLUpdate",
            "PartiQLDelete",
            "DescribeTable",
            "CreateTable",
            "UpdateTable",
            "DeleteTable");

    @Spec
    private CommandSpec specification;

    @Mixin
    private CredentialsOptions credentials;

    @Mixin
    private OutputOptions output;

    @Option(names = "--user", paramLabel = "USER", description = "Check only this user. Default: all users.")
    private @Nullable String userName;

    @Option(
            names = "--action",
            paramLabel = "ACTION",
            description = "An action such as GetItem; may be repeated. Default: the actions on items and tables.")
    private List<String> actions = USUAL;

    @Option(
            names = "--table",
            required = true,
            paramLabel = "TABLE",
            description = "The name of a table, or * for any.")
    private String table;

    @Option(names = "--index", paramLabel = "INDEX", description = "The name of an index of the table.")
    private @Nullable String index;

    @Mixin
    private ScopeOptions scope;

    @Option(
            names = "--value",
            paramLabel = "KEY=VALUE[,VALUE]",
            description = "A value of the request for a condition key; may be repeated.")
    private Map<String, String> values = Map.of();

    @Override
    public Integer call() {
        checkNames();
        return CommandAction.of(specification, () -> {
            Identities identities = credentials.read();
            PolicyScope place = scope.orElse(credentials.file().scope());
            String resource = new Resources(place.region(), place.account()).of(table, index);
            Collection<User> users =
                    userName == null ? identities.users().values() : List.of(identities.user(userName));
            List<Map<String, Object>> documents = new ArrayList<>();
            List<String> lines = new ArrayList<>();
            for (User user : users) {
                Permissions permissions = Permissions.of(
                        new Principal(place.account(), user.name()),
                        user.policies().stream().map(identities::policy).toList());
                for (String action : actions) {
                    Decision decision = permissions.decide(Access.of(Action.of(action), resource, this::values));
                    documents.add(document(user, action, resource, decision));
                    lines.add(String.format(Locale.ROOT, "%-20s %-16s %s", user.name(), action, text(decision)));
                }
            }
            output.print(documents, lines);
        });
    }

    private void checkNames() {
        for (String action : actions) {
            if (Action.find("dynamodb:" + action) == null) {
                throw new ParameterException(
                        specification.commandLine(),
                        "there is no action '" + action + "'; write a name such as GetItem");
            }
        }
        List<String> keys =
                Stream.of(ConditionKey.values()).map(ConditionKey::text).toList();
        for (String key : values.keySet()) {
            if (!keys.contains(key)) {
                throw new ParameterException(
                        specification.commandLine(),
                        "there is no condition key '" + key + "'; the keys are " + String.join(", ", keys));
            }
        }
    }

    private static Map<String, Object> document(User user, String action, String resource, Decision decision) {
        Map<String, Object> document = new LinkedHashMap<>();
        document.put("user", user.name());
        document.put("action", "dynamodb:" + action);
        document.put("resource", resource);
        document.put("decision", decision.name().toLowerCase(Locale.ROOT));
        return document;
    }

    private static String text(Decision decision) {
        return switch (decision) {
            case ALLOWED -> "allowed";
            case NOT_ALLOWED -> "not allowed: no policy allows it";
            case DENIED -> "denied: a policy denies it";
        };
    }

    private @Nullable List<String> values(ConditionKey key) {
        String text = values.get(key.text());
        return text == null ? null : List.of(text.split(",", -1));
    }
}
