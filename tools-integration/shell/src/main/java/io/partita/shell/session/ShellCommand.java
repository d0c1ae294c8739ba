package io.partita.shell.session;

import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;

/** The commands that the shell itself understands. */
public enum ShellCommand {
    HELP("\\?", "", "this help; also help"),
    SYNTAX("\\h", "STATEMENT", "the syntax of a statement, such as \\h SELECT"),
    DESCRIBE("\\d", "[TABLE]", "the tables and views, or the columns, key and indexes of one"),
    TABLES("\\dt", "[PATTERN]", "the tables, or those that match a pattern such as ord*"),
    VIEWS("\\dv", "[PATTERN]", "the views"),
    INDEXES("\\di", "[TABLE]", "the indexes, or those of one table"),
    SEQUENCES("\\ds", "", "the sequences"),
    FUNCTIONS("\\df", "[NAME]", "the functions, or those whose names begin so"),
    DATABASES("\\l", "", "the databases"),
    CONNECT("\\c", "[DATABASE]", "change the database, or show it with its dialect"),
    EXPANDED("\\x", "[on|off]", "each column on its own line, uncut"),
    FORMAT("\\format", "table|csv|json", "the format of rows"),
    MOST_ROWS("\\maxrows", "NUMBER|off", "how many rows of a long result a table shows"),
    OUTPUT("\\o", "[FILE]", "write results to a file, or no longer"),
    TIMING("\\timing", "[on|off]", "the time and units after each statement"),
    PLAN("\\plan", "[on|off]", "the access path after each statement"),
    EDIT("\\e", "[FILE]", "edit the last statement, or a file, in $EDITOR"),
    INCLUDE("\\i", "FILE", "run a script"),
    COPY("\\copy", "TABLE FROM|TO FILE", "load or write a file, with the options of COPY"),
    QUIT("\\q", "", "leave; also exit, quit or Ctrl-D");

    private static final int TEXT_COLUMN = 28;

    private final String word;
    private final String argument;
    private final String explanation;

    ShellCommand(String word, String argument, String explanation) {
        this.word = word;
        this.argument = argument;
        this.explanation = explanation;
    }

    /** The command of a word such as {@code \timing}. */
    public static Optional<ShellCommand> of(String word) {
        String usual = switch (word) {
            case "\\help" -> SYNTAX.word;
            case "\\list", "\\l+", "\\list+" -> DATABASES.word;
            case "\\connect", "\\conninfo" -> CONNECT.word;
            case "\\edit" -> EDIT.word;
            case "\\out" -> OUTPUT.word;
            case "\\quit", "\\exit" -> QUIT.word;
            case "\\include" -> INCLUDE.word;
            // In psql, a plus asks for all details, which these lists always have.
            default -> word.startsWith("\\d") && word.endsWith("+") ? word.substring(0, word.length() - 1) : word;
        };
        return Arrays.stream(values())
                .filter(command -> command.word.equals(usual))
                .findFirst();
    }

    /** Ends the message about an unknown command. For commands of psql and SQLite, it names what to use instead. */
    static String adviceFor(String word) {
        return switch (word.replace("+", "")) {
            case "\\restrict", "\\unrestrict" -> ", which pg_dump writes for psql; leave it out";
            case ".databases" -> "; \\l lists the databases";
            case "\\dn" -> "; there are no schemas, and \\dt lists all tables";
            case "\\du", "\\dg", "\\dp" -> "; partita user list shows the users of a server and their policies";
            case ".tables" -> "; \\dt lists the tables";
            case ".schema" -> "; \\d TABLE describes a table, and partita dump --schema-only prints all definitions";
            case ".indexes", ".indices" -> "; \\di lists the indexes";
            case ".quit", ".exit", ".q" -> "; \\q leaves";
            case ".read" -> "; \\i FILE runs a script";
            case ".output", ".once" -> "; \\o FILE writes results to a file";
            case ".timer" -> "; \\timing shows the time of each statement";
            case ".dump" -> "; partita dump DATABASE prints a database";
            case ".import" -> "; \\copy and partita import load files";
            case "\\pset", "\\a", ".mode" -> "; \\format sets the format of rows";
            default -> "; \\? lists them";
        };
    }

    /** The word that calls it, with its backslash. */
    public String word() {
        return word;
    }

    static String help() {
        String commands = Arrays.stream(values())
                .map(command -> {
                    String usage = "  " + command.word + " " + command.argument;
                    return usage + " ".repeat(TEXT_COLUMN - usage.length()) + command.explanation;
                })
                .collect(Collectors.joining("\n"));
        return """
                A statement ends with ; and may take several lines. Tab completes. Ctrl-C stops a statement.

                %s

                Statements to begin with:
                  CREATE TABLE orders (customer STRING PARTITION KEY, day STRING SORT KEY, total NUMBER,
                                       GLOBAL INDEX by_day (day PARTITION KEY, total SORT KEY));
                  INSERT INTO orders VALUE {'customer': 'ann', 'day': '2026-03-01', 'lines': ['tea', 'cups']};
                  SELECT day, lines[0] FROM orders WHERE customer = 'ann' AND day >= '2026';
                  EXPLAIN SELECT * FROM orders WHERE day = '2026-03-01';
                  SELECT COUNT(*) FROM orders;""".formatted(commands);
    }
}
