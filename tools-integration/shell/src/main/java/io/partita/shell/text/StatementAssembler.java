package io.partita.shell.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Assembles statements from lines: a statement ends at a semicolon that is not in a text, a quoted name or a comment;
 * a line that begins with a backslash where no statement has begun is a command to the shell. So are the words
 * help, exit and quit. It follows the rules of the lexer, which cannot resume within a token
 * of a stream. For one thread.
 */
public final class StatementAssembler {
    /** The most characters that the driver accepts in a statement, comments included. */
    public static final int MAX_LENGTH = 1 << 20;

    private static final Pattern COMMAND_WORD =
            Pattern.compile("(?i)\\s*+(?:(exit|quit)|help( [\\w ]*+)?)\\s*+;?\\s*+");

    /** A backslash, or the dot of SQLite's commands, which would otherwise wait for a semicolon. */
    private static final Pattern COMMAND_MARK = Pattern.compile("\\p{javaWhitespace}*+(?:\\\\|\\.[a-z])");

    private static final Pattern AFTER_LINE_BREAK = Pattern.compile("(?<=\n)|(?<=\r)(?!\n)");

    private static final Pattern DOLLAR_QUOTE = Pattern.compile("\\$([\\p{L}_][\\p{L}\\p{Nd}_]*+)?\\$");

    private final BooleanSupplier nestsComments;
    private final StringBuilder text = new StringBuilder();
    private State state = State.PLAIN;
    private int openComments;
    private boolean hasContent;
    private boolean isTooLong;
    private int lines = 1;
    private int firstLine;

    /** The unread end of the last part of a line, which may be half of a comment's mark. Null between lines. */
    private @Nullable String unread;

    /** The name that is being read, which may turn out to open a text. Within dollar quotes, their quote. */
    private final StringBuilder word = new StringBuilder();

    /** How many characters of the closing dollar quote have been read. */
    private int closed;

    private enum State {
        PLAIN,
        TEXT,
        ESCAPED_TEXT,
        DOLLAR_TEXT,
        NAME,
        BACKQUOTED_NAME,
        LINE_COMMENT,
        COMMENT
    }

    /** It asks at each inner comment whether comments nest, because a script can change its dialect. */
    public StatementAssembler(BooleanSupplier nestsComments) {
        this.nestsComments = nestsComments;
    }

    /** All steps of a whole text; what follows the last semicolon is a statement too. */
    public static List<ScriptStep> split(String script, boolean nestsComments) {
        StatementAssembler assembler = new StatementAssembler(() -> nestsComments);
        List<ScriptStep> steps = new ArrayList<>();
        AFTER_LINE_BREAK.splitAsStream(script).forEach(line -> steps.addAll(assembler.add(line)));
        assembler.end().ifPresent(steps::add);
        return steps;
    }

    /**
     * Adds the next line, with or without its line break. A literal or quoted name keeps the break as it is; any other
     * becomes a line feed.
     *
     * @return the steps that it completes
     */
    public List<ScriptStep> add(String line) {
        int end = line.length() - (line.endsWith("\n") ? 1 : 0);
        end -= line.startsWith("\r", end - 1) ? 1 : 0;
        return add(line.substring(0, end), end == line.length() ? "\n" : line.substring(end));
    }

    private List<ScriptStep> add(String line, String lineBreak) {
        List<ScriptStep> steps = new ArrayList<>();
        String command = isPending() || unread != null ? null : command(line);
        if (command != null) {
            clear();
            steps.add(new ScriptStep.Command(command, lines));
        } else {
            read(line, 0, steps);
        }
        if (state == State.LINE_COMMENT) {
            state = State.PLAIN;
        }
        change('\n', '\0');
        if (text.length() > 0) {
            String kept = state == State.PLAIN || state == State.COMMENT ? "\n" : lineBreak;
            append(kept, 0, kept.length(), steps);
        }
        unread = null;
        lines++;
        return steps;
    }

    /** Counts a line that is data, and no SQL. */
    void skipLine() {
        lines++;
    }

    /** Adds a part of a line. The caller passes the last part to {@link #add(String)}. */
    List<ScriptStep> addPart(String part) {
        List<ScriptStep> steps = new ArrayList<>();
        read(part, 1, steps);
        return steps;
    }

    private static @Nullable String command(String line) {
        return COMMAND_MARK.matcher(line).lookingAt() ? line.strip() : commandOfWord(line);
    }

    private static @Nullable String commandOfWord(CharSequence line) {
        Matcher word = COMMAND_WORD.matcher(line);
        if (!word.matches()) {
            return null;
        }
        String subject = Objects.requireNonNullElse(word.group(2), "").strip();
        return word.group(1) != null ? "\\q" : subject.isEmpty() ? "\\?" : "\\h " + subject;
    }

    private void read(String part, int lookAhead, List<ScriptStep> steps) {
        String line = unread == null ? part : unread + part;
        int position = 0;
        while (position < line.length() - lookAhead) {
            position = step(line, position, steps);
        }
        unread = line.substring(position);
    }

    /** Spaces between a statement and its semicolon do not count toward the limit. */
    private void append(String line, int from, int to, List<ScriptStep> steps) {
        if (text.length() + to - from <= MAX_LENGTH) {
            text.append(line, from, to);
        } else if (!isTooLong && (state != State.PLAIN || !Character.isWhitespace(line.charAt(from)))) {
            isTooLong = true;
            steps.add(new ScriptStep.TooLong(firstLine));
        }
    }

    private int step(String line, int position, List<ScriptStep> steps) {
        char character = line.charAt(position);
        if (state == State.PLAIN && character == ';') {
            finish().ifPresent(steps::add);
            return position + 1;
        }
        if (text.length() == 0) {
            if (Character.isWhitespace(character)) {
                return position + 1;
            }
            firstLine = lines;
        }
        boolean pair = position + 1 < line.length();
        int length = pair ? change(character, line.charAt(position + 1)) : change(character, '\0');
        append(line, position, position + length, steps);
        return position + length;
    }

    /** Changes the state by the next two characters. Returns how many of them belong together. */
    private int change(char character, char following) {
        switch (state) {
            case PLAIN -> {
                return begin(character, following);
            }
            case TEXT -> state = character == '\'' ? State.PLAIN : state;
            case ESCAPED_TEXT -> {
                if (character == '\\' ? following != '\0' : character == '\'' && following == '\'') {
                    return 2;
                }
                state = character == '\'' ? State.PLAIN : state;
            }
            case DOLLAR_TEXT -> {
                closed = character == word.charAt(closed) ? closed + 1 : character == '$' ? 1 : 0;
                if (closed == word.length()) {
                    state = State.PLAIN;
                    word.setLength(0);
                }
            }
            case NAME -> state = character == '"' ? State.PLAIN : state;
            case BACKQUOTED_NAME -> state = character == '`' ? State.PLAIN : state;
            case COMMENT -> {
                if (character == '*' && following == '/') {
                    state = --openComments == 0 ? State.PLAIN : state;
                    return 2;
                } else if (character == '/' && following == '*' && nestsComments.getAsBoolean()) {
                    openComments++;
                    return 2;
                }
            }
            case LINE_COMMENT -> {}
        }
        return 1;
    }

    private int begin(char character, char following) {
        boolean escapes = word.length() == 1 && Character.toUpperCase(word.charAt(0)) == 'E';
        if (!Character.isLetterOrDigit(character) && character != '_' && character != '$') {
            word.setLength(0);
        } else if (word.length() < MAX_LENGTH) {
            word.append(character);
        }

        if (character == '-' && following == '-') {
            state = State.LINE_COMMENT;
            return 2;
        }
        if (character == '/' && following == '*') {
            state = State.COMMENT;
            openComments = 1;
            return 2;
        }
        hasContent = hasContent || !Character.isWhitespace(character);
        if (character == '\'') {
            state = escapes ? State.ESCAPED_TEXT : State.TEXT;
        } else if (character == '$' && DOLLAR_QUOTE.matcher(word).matches()) {
            state = State.DOLLAR_TEXT;
            closed = 0;
        } else if (character == '"') {
            state = State.NAME;
        } else if (character == '`') {
            state = State.BACKQUOTED_NAME;
        }
        return 1;
    }

    /** Whether a statement has begun and is not complete. */
    public boolean isPending() {
        return hasContent || state != State.PLAIN;
    }

    /** What an unfinished statement waits for: a quote, {@code *}{@code /} or {@code ;}. */
    public String awaited() {
        return switch (state) {
            case TEXT, ESCAPED_TEXT -> "'";
            case DOLLAR_TEXT -> word.toString();
            case NAME -> "\"";
            case BACKQUOTED_NAME -> "`";
            case COMMENT -> "*/";
            case PLAIN, LINE_COMMENT -> ";";
        };
    }

    /** The end of the script: the statement that has begun, if there is one. */
    public Optional<ScriptStep> end() {
        // One unnoticed inner comment hides the rest of a script, so the parser has to refuse the open comment.
        hasContent |= state == State.COMMENT && nestsComments.getAsBoolean();
        return finish();
    }

    private Optional<ScriptStep> finish() {
        ScriptStep step = null;
        if (hasContent && !isTooLong) {
            String command = commandOfWord(text);
            step = command != null
                    ? new ScriptStep.Command(command, firstLine)
                    : new ScriptStep.Statement(text.toString().stripTrailing(), firstLine);
        }
        clear();
        return Optional.ofNullable(step);
    }

    private void clear() {
        text.setLength(0);
        word.setLength(0);
        state = State.PLAIN;
        hasContent = false;
        isTooLong = false;
    }
}
