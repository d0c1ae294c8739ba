package io.partita.shell;

import java.util.List;
import java.util.Map;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.Column.Overflow;
import picocli.CommandLine.Help.TextTable;
import picocli.CommandLine.IHelpSectionRenderer;

/** The list of commands, by what people do with them. */
final class CommandGroups implements IHelpSectionRenderer {
    private static final int NAME_WIDTH = 13;
    private static final int DESCRIPTION_WIDTH = 67;

    private record Group(String title, List<String> commands) {}

    private static final List<Group> GROUPS = List.of(
            new Group("Query and change data:", List.of("sql", "workbench")),
            new Group("Move data:", List.of("import", "export", "dump", "copy", "diff")),
            new Group("React to changes:", List.of("trigger")),
            new Group("Back up and restore:", List.of("backup")),
            new Group("Run servers and clusters:", List.of("server", "node", "cluster", "cache", "gateway")),
            new Group("Manage users and their rights:", List.of("user", "policy")));

    @Override
    public String render(Help help) {
        StringBuilder text = new StringBuilder();
        for (Group group : GROUPS) {
            text.append(String.format("%n%s%n", group.title()));
            TextTable table = TextTable.forColumns(
                    help.colorScheme(),
                    new Column(NAME_WIDTH, 2, Overflow.SPAN),
                    new Column(DESCRIPTION_WIDTH, 0, Overflow.WRAP));
            Map<String, Help> commands = help.subcommands();
            for (String name : group.commands()) {
                String description = String.join(
                        " ", commands.get(name).commandSpec().usageMessage().description());
                table.addRowValues(name, description);
            }
            text.append(table);
        }
        return text.toString();
    }
}
