package io.partita.tck.compatibility;

import io.partita.shell.PartitaCommand;
import io.partita.shell.session.ShellCommand;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** What can be typed: commands of {@code partita}, their options and arguments, and the commands of the shell. */
final class CommandLines {
    /** A default that is a third of the heap is listed with its value in the JVM that recorded it. */
    private static final String RECORDED_THIRD_OF_THE_HEAP = "636310869";

    private final TreeSet<String> all = new TreeSet<>();
    private final TreeSet<String> needed = new TreeSet<>();

    CommandLines() {
        add(new CommandLine(new PartitaCommand()).getCommandSpec());
        for (ShellCommand command : ShellCommand.values()) {
            all.add("partita sql, then " + command.word());
        }
    }

    private void add(CommandSpec command) {
        String name = command.qualifiedName();
        all.add(name);
        for (OptionSpec option : command.options()) {
            if (!option.usageHelp() && !option.versionHelp()) {
                for (String written : option.names()) {
                    add(name, written, option);
                }
                addNeeded(name, option.longestName(), option);
            }
        }
        for (PositionalParamSpec argument : command.positionalParameters()) {
            String place = "argument " + argument.index().min();
            add(name, place, argument);
            addNeeded(name, place, argument);
        }
        command.subcommands().values().forEach(nested -> add(nested.getCommandSpec()));
    }

    private void add(String command, String name, ArgSpec argument) {
        String written = command + " " + name;
        if (argument.arity().min() == 0) {
            all.add(written);
        }
        if (argument.arity().max() > 0) {
            all.add(written + "=VALUE");
        }
        String standard = defaultOf(argument);
        if (!standard.isEmpty()) {
            all.add(written + ", by default " + standard);
        }
        if (argument.completionCandidates() != null) {
            argument.completionCandidates().forEach(candidate -> all.add(written + "=" + candidate));
        }
    }

    /** Returns the default from the annotation or from the initial value of the field, or an empty string. */
    private static String defaultOf(ArgSpec argument) {
        if (argument.defaultValue() != null) {
            return argument.defaultValue();
        } else if (Objects.equals(argument.initialValue(), Runtime.getRuntime().maxMemory() / 3)) {
            return RECORDED_THIRD_OF_THE_HEAP;
        }
        boolean takesOneValue = argument.arity().max() > 0 && !argument.isMultiValue();
        return takesOneValue && !argument.required() ? Objects.toString(argument.initialValue(), "") : "";
    }

    /** Of a group, one has to be given: another one in it asks for no more. */
    private void addNeeded(String command, String name, ArgSpec argument) {
        if (argument.required() && argument.group() == null) {
            needed.add(command + " needs " + name);
        }
    }

    /** Everything, a line for each. */
    Set<String> all() {
        return all;
    }

    /** What has to be given, as {@code partita node needs --data}. */
    Set<String> needed() {
        return needed;
    }
}
