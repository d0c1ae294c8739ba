package io.partita.shell.server;

import io.partita.engine.server.policy.Spelling;
import io.partita.shell.encoding.SettingsText;
import io.partita.shell.encoding.UnreadableFileException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.PropertiesDefaultProvider;

/**
 * What a command takes for options that it was not given, from the file that its option {@code --config} names: lines of
 * {@code name = value}, with the names of the options without hyphens before them. Empty lines and those that begin with
 * {@code #} mean nothing.
 *
 * <p>Picocli matches the settings to options. Its own reader is not used: it ignores misspelt and repeated names, goes on
 * without a missing file, and takes the backslashes of a path for escapes.
 */
final class ConfigurationFile implements IDefaultValueProvider {
    private static final String OPTION = "--config";
    private static final int MAX_BYTES = 1 << 20;

    /** Those that mean something at the command line only. */
    private static final Set<String> OUTSIDE = Set.of("config", "help", "version");

    private @Nullable IDefaultValueProvider values;

    /** @throws ParameterException if the file cannot be used; only once, so that the usage can be shown afterwards */
    @Override
    public @Nullable String defaultValue(ArgSpec argument) throws Exception {
        CommandSpec command = argument.command();
        if (values == null && command.findOption(OPTION).getValue() instanceof Path file) {
            values = any -> null;
            values = new PropertiesDefaultProvider(read(file, command));
        }
        return values == null ? null : values.defaultValue(argument);
    }

    private static String name(OptionSpec option) {
        return option.longestName().replaceFirst("^-+", "");
    }

    private static Properties read(Path file, CommandSpec command) {
        Set<String> known = new TreeSet<>();
        command.options().forEach(option -> known.add(name(option)));
        known.removeAll(OUTSIDE);
        Properties read = new Properties();
        int number = 0;
        for (String line : lines(file, command)) {
            number++;
            String text = line.strip();
            if (!text.isEmpty() && !text.startsWith("#")) {
                String problem = take(text, known, read);
                if (problem != null) {
                    throw new ParameterException(command.commandLine(), file + ", line " + number + ": " + problem);
                }
            }
        }
        return read;
    }

    /** What is wrong with the line, or null. */
    private static @Nullable String take(String line, Set<String> known, Properties read) {
        int sign = line.indexOf('=');
        if (sign < 0) {
            return "'" + line + "' has no =; write name = value";
        }
        String name = line.substring(0, sign).strip();
        String value = line.substring(sign + 1).strip();
        if (!known.contains(name)) {
            return "there is no setting '" + name + "'" + Spelling.hint(name.replaceFirst("^-+", ""), known);
        } else if (value.isEmpty()) {
            return "the setting '" + name + "' has no value";
        }
        return read.setProperty(name, value) == null ? null : "the setting '" + name + "' appears twice";
    }

    private static List<String> lines(Path file, CommandSpec command) {
        try {
            return SettingsText.read(file, MAX_BYTES).lines().toList();
        } catch (NoSuchFileException e) {
            throw new ParameterException(command.commandLine(), OPTION + ": there is no file " + file);
        } catch (UnreadableFileException e) {
            throw new ParameterException(command.commandLine(), OPTION + ": " + e.getMessage());
        } catch (IOException e) {
            throw new ParameterException(
                    command.commandLine(), OPTION + ": cannot read " + file + ": " + e.getMessage());
        }
    }
}
