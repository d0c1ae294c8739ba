package io.partita.tck.documentation;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Which blocks of a page are commands, and which of them can run on a machine that has nothing but Java. */
final class ShellExample {
    private static final Set<String> LANGUAGES = Set.of("sh", "bash", "shell");

    private static final Set<String> HERE = Set.of(
            "partita", "java", "printf", "echo", "cat", "mkdir", "cp", "mv", "rm", "ls", "head", "gzip", "zcat", "curl",
            ".", "bash");

    /** Programs that make an indented block a block of commands, and that not every machine has. */
    private static final Set<String> ELSEWHERE =
            Set.of("aws", "mvn", "export", "alias", "kill", "systemctl", "docker", "git", "./quickstart", ".ci/run");

    /** Other machines and what only these have, and words in capitals that a reader replaces. */
    private static final Pattern OTHER_MACHINES =
            Pattern.compile("\\b10\\.\\d+\\.\\d+\\.\\d+|\\b0\\.0\\.0\\.0|partita node|benchmarks\\.jar"
                    + "|dynamodb://[a-z]|\\b(HOST|PORT|PROCESS|DIR|PATH|NAME|FILE)\\b");

    /** Lines by which a reader makes the command; here it is there already. */
    private static final Pattern DEFINITION = Pattern.compile("(jar=|partita\\(\\)).*");

    private static final String DOCUMENT = "<<'END'";
    private static final Pattern WORD = Pattern.compile("(\\S+).*", Pattern.DOTALL);

    private ShellExample() {}

    /** Whether it is commands, runnable here or not. */
    static boolean isShell(Example example) {
        if (!example.language().isEmpty()) {
            return LANGUAGES.contains(example.language());
        }
        return commands(example).stream()
                .map(ShellExample::firstWord)
                .anyMatch(word -> HERE.contains(word) || ELSEWHERE.contains(word));
    }

    /**
     * Whether it takes part in the script of its page: commands for this machine, and the files that these use.
     *
     * @param tools how the commands begin that can run in addition to those of every machine
     */
    static boolean runsHere(Example example, Set<String> tools) {
        if (!isShell(example)) {
            return example.isFile();
        }
        return !OTHER_MACHINES.matcher(example.text()).find()
                && commands(example).stream()
                        .allMatch(command -> HERE.contains(firstWord(command))
                                || tools.stream().anyMatch(command::startsWith));
    }

    /** The commands, or one that saves the file. */
    static String script(Example example) {
        return example.isFile()
                ? "save " + example.file() + " " + DOCUMENT + "\n" + example.text() + "\nEND\n"
                : String.join("\n", commands(example)) + "\n";
    }

    private static String firstWord(String command) {
        Matcher word = WORD.matcher(command.strip());
        return word.matches() ? word.group(1) : "";
    }

    /** Lines that a backslash, an open quote or a here-document continues are one. */
    private static List<String> commands(Example example) {
        List<String> commands = new ArrayList<>();
        StringBuilder command = new StringBuilder();
        for (String line : example.lines()) {
            command.append(line);
            boolean isDocument = command.indexOf(DOCUMENT) >= 0;
            if (isDocument ? !line.equals("END") : line.endsWith("\\") || isQuoteOpen(command.toString())) {
                command.append('\n');
            } else {
                String text = command.toString();
                if (!text.isBlank()
                        && !text.startsWith("#")
                        && !DEFINITION.matcher(text).matches()) {
                    commands.add(text);
                }
                command.setLength(0);
            }
        }
        return commands;
    }

    private static boolean isQuoteOpen(String text) {
        char open = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (open == 0 && (c == '\'' || c == '"')) {
                open = c;
            } else if (open == 0 && c == '#') {
                return false;
            } else if (open == c) {
                open = 0;
            }
        }
        return open != 0;
    }
}
