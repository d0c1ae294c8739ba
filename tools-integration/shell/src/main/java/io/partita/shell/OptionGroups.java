package io.partita.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Layout;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The options of a command, by subject: its own first, then groups that commands share, then help. */
final class OptionGroups implements IHelpSectionRenderer {
    private record Group(String title, List<String> options) {}

    private static final Group CLUSTER_CERTIFICATES = new Group(
            "TLS between nodes:",
            List.of("--cluster-certificate", "--cluster-key", "--cluster-authority", "--cluster-tls-proxy"));

    private static final List<Group> SERVING = List.of(
            new Group("Cache:", List.of("--upstream", "--size", "--item-ttl", "--query-ttl", "--max-rate")),
            new Group("Storage:", List.of("--data", "--memory", "--storage-cache")),
            new Group("Node:", List.of("--node-id", "--zone", "--cluster", "--roles", "--config")),
            new Group("Node addresses:", List.of("--listen", "--advertise", "--join")),
            CLUSTER_CERTIFICATES,
            new Group(
                    "Client connections:",
                    List.of(
                            "--port",
                            "--host",
                            "--advertise-clients",
                            "--tls-cert",
                            "--tls-key",
                            "--tls-proxy",
                            "--max-connections",
                            "--region",
                            "--account")),
            new Group(
                    "PostgreSQL's clients:",
                    List.of("--pg-port", "--pg-property", "--pg-allow-loosening", "--pg-read-units-per-hour")),
            new Group(
                    "Authentication:",
                    List.of("--no-auth", "--credentials", "--key-file", "--credentials-lease", "--allow-origin")),
            new Group(
                    "Partitions and replicas:",
                    List.of(
                            "--partitions",
                            "--split-size",
                            "--split-load",
                            "--move-rate",
                            "--election-timeout",
                            "--replace-after",
                            "--scrub-every")),
            new Group(
                    "Backups, exports and imports:",
                    List.of("--archive", "--archive-every", "--archive-backlog", "--buckets")),
            new Group("Global tables:", List.of("--peer-region")),
            new Group("Capacity:", List.of("--throttle", "--billing-switches")),
            new Group("Lease reads:", List.of("--lease-reads", "--clock-drift")),
            new Group("Monitoring:", List.of("--management-port", "--request-log", "--json-log")),
            new Group("Testing:", List.of("--table-delay", "--ttl-delay")));

    private static final List<Group> CLUSTER = List.of(
            new Group("Connection:", List.of("--at", "--cluster", "--credentials", "--key-file")),
            CLUSTER_CERTIFICATES);

    private static final List<Group> CREDENTIALS =
            List.of(new Group("Credentials:", List.of("--data", "--credentials", "--key-file")));

    /** The groups of a command and of the commands in it, by the name of the command. */
    private static final Map<String, List<Group>> BY_COMMAND = Map.of(
            "server",
            SERVING,
            "node",
            SERVING,
            "cache",
            SERVING,
            "cluster",
            CLUSTER,
            "user",
            CREDENTIALS,
            "policy",
            CREDENTIALS);

    private final List<Group> groups;

    private OptionGroups(List<Group> groups) {
        this.groups = groups;
    }

    /** Shows the options of the commands in groups. Commands that have their own groups keep these. */
    static void install(CommandLine partita) {
        partita.getSubcommands().forEach((name, command) -> {
            if (BY_COMMAND.containsKey(name)) {
                install(command, new OptionGroups(BY_COMMAND.get(name)));
            }
        });
    }

    private static void install(CommandLine command, OptionGroups groups) {
        command.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, groups);
        command.getSubcommands().values().forEach(nested -> install(nested, groups));
    }

    @Override
    public String render(Help help) {
        List<OptionSpec> own = new ArrayList<>(help.commandSpec().options());
        own.removeIf(OptionSpec::hidden);
        List<OptionSpec> general = own.stream()
                .filter(option -> option.usageHelp() || option.versionHelp())
                .toList();
        own.removeAll(general);
        StringBuilder text = new StringBuilder();
        for (Group group : groups) {
            List<OptionSpec> options = new ArrayList<>();
            for (String name : group.options()) {
                own.stream().filter(option -> option.longestName().equals(name)).forEach(options::add);
            }
            own.removeAll(options);
            text.append(section(help, group.title(), options));
        }
        return section(help, "", own) + text.append(section(help, "Help:", general));
    }

    private static String section(Help help, String title, List<OptionSpec> options) {
        if (options.isEmpty()) {
            return "";
        }
        Layout layout = help.createDefaultLayout();
        layout.addOptions(options, help.createDefaultParamLabelRenderer());
        return System.lineSeparator() + (title.isEmpty() ? "" : title + System.lineSeparator()) + layout;
    }
}
