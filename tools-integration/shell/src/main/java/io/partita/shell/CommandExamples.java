package io.partita.shell;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Three examples for each command within {@code backup}, {@code cluster}, {@code user} and {@code policy}, below its options. */
final class CommandExamples {
    /** Each line belongs to the command that it calls. */
    static final List<String> LINES = """
            partita backup create orders --url ./data
            partita backup create orders --name before-migration --url //db:8000
            partita backup create --name nightly --url //db:8000
            partita backup list --url ./data
            partita backup list orders --url //db:8000
            partita backup list --archive s3://backups/shop
            partita backup restore orders --as old --at 2026-05-17T09:30:00Z --url ./data
            partita backup restore orders --as old --backup nightly --url //db:8000
            partita backup restore --archive s3://backups/shop --url ./new
            partita backup verify --url ./data
            partita backup verify orders --url //db:8000
            partita backup verify --archive /mnt/backups
            partita cluster status
            partita cluster status --at 10.0.0.1:7100,10.0.0.2:7100
            partita cluster status --json
            partita cluster partitions
            partita cluster partitions orders
            partita cluster partitions orders --at 10.0.0.1:7100 --json
            partita cluster drain b
            partita cluster drain b --at 10.0.0.1:7100
            partita cluster drain b --end
            partita cluster decommission b
            partita cluster decommission b --at 10.0.0.1:7100
            partita cluster decommission b --at 10.0.0.1:7100 --cluster shop
            partita cluster keep-users --data ./a
            partita cluster keep-users --data ./a --at 10.0.0.1:7100
            partita cluster keep-users --credentials ./users --key-file users.key
            partita user create anna --data ./data
            partita user create anna --policy full-access --data ./data
            partita user create anna --policy read-only --policy no-scans --data ./data
            partita user list --data ./data
            partita user list --data ./data --json
            partita user list --credentials /etc/partita/users
            partita user delete anna --data ./data
            partita user delete anna --data ./data --json
            partita user delete anna --credentials /etc/partita/users
            partita user session anna --data ./data
            partita user session anna --duration PT15M --data ./data
            partita user session anna --duration PT12H --data ./data --json
            partita user key create anna --data ./data
            partita user key create anna --data ./data --json
            partita user key create anna --credentials /etc/partita/users
            partita user key list anna --data ./data
            partita user key list anna --data ./data --json
            partita user key list anna --credentials /etc/partita/users
            partita user key deactivate AKIAEXAMPLE --data ./data
            partita user key deactivate AKIAEXAMPLE --data ./data --json
            partita user key deactivate AKIAEXAMPLE --credentials /etc/partita/users
            partita user key activate AKIAEXAMPLE --data ./data
            partita user key activate AKIAEXAMPLE --data ./data --json
            partita user key activate AKIAEXAMPLE --credentials /etc/partita/users
            partita user key delete AKIAEXAMPLE --data ./data
            partita user key delete AKIAEXAMPLE --data ./data --json
            partita user key delete AKIAEXAMPLE --credentials /etc/partita/users
            partita policy check orders.json
            partita policy check orders.json --json
            partita policy check orders.json --region eu-central-1
            partita policy put orders orders.json --data ./data
            partita policy put orders orders.json --data ./data --json
            partita policy put orders orders.json --credentials /etc/partita/users
            partita policy list --data ./data
            partita policy list --data ./data --json
            partita policy list --credentials /etc/partita/users
            partita policy show read-only --data ./data
            partita policy show orders --data ./data
            partita policy show orders --data ./data --json
            partita policy delete orders --data ./data
            partita policy delete orders --data ./data --json
            partita policy delete orders --credentials /etc/partita/users
            partita policy attach read-only anna --data ./data
            partita policy attach orders anna --data ./data
            partita policy attach orders anna --data ./data --json
            partita policy detach read-only anna --data ./data
            partita policy detach orders anna --data ./data
            partita policy detach orders anna --data ./data --json
            partita policy simulate --table orders --data ./data
            partita policy simulate --table orders --user anna --data ./data
            """.lines().toList();

    private CommandExamples() {}

    static void install(CommandLine partita) {
        for (String line : LINES) {
            UsageMessageSpec usage = called(partita, line).getCommandSpec().usageMessage();
            List<String> footer = new ArrayList<>(List.of(usage.footer()));
            if (footer.isEmpty()) {
                footer.addAll(List.of("", "Examples:"));
            }
            footer.add("  " + line);
            usage.footer(footer.toArray(String[]::new));
        }
    }

    /** The innermost command that a line names. */
    static CommandLine called(CommandLine partita, String line) {
        CommandLine command = partita;
        for (String word : line.split(" ", -1)) {
            command = command.getSubcommands().getOrDefault(word, command);
        }
        return command;
    }
}
