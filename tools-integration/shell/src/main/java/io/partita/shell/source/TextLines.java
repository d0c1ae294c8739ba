package io.partita.shell.source;

import io.partita.shell.encoding.UnreadableFileException;
import java.io.Closeable;
import java.io.IOException;
import java.io.Reader;
import org.jspecify.annotations.Nullable;

/**
 * Lines of text, each with its line break and of bounded length, so that one bad line costs neither the memory nor the
 * lines after it.
 */
final class TextLines implements Closeable {
    /** The problem of a line with bytes that its encoding lacks. */
    static final String NOT_TEXT = "a character is broken; if the whole file has another encoding, add --encoding";

    private static final int MAX_LINE_CHARACTERS = 4 << 20;

    private final Reader input;
    private final char lineEnd;
    private final char[] buffer = new char[1 << 16];
    private final StringBuilder line = new StringBuilder();
    private @Nullable String problem;
    private int position;
    private int limit;
    private long lineNumber;

    TextLines(FileSample sample) {
        this.input = sample.content();
        // Old programs for the Mac end their lines with carriage returns alone.
        this.lineEnd = sample.text().contains("\r") && !sample.text().contains("\n") ? '\r' : '\n';
    }

    /**
     * A line.
     *
     * @param text with its line break; empty if there is a problem
     * @param problem what is wrong with it, or null
     */
    record Line(long number, String text, @Nullable String problem) {}

    /** The next line, or null at the end. */
    @Nullable
    Line next() throws IOException {
        line.setLength(0);
        problem = null;
        boolean ended = false;
        while (!ended && (position < limit || fill())) {
            int end = position;
            while (end < limit && buffer[end] != lineEnd) {
                end++;
            }
            ended = end < limit;
            int next = ended ? end + 1 : end;
            append(position, next);
            position = next;
        }
        if (line.isEmpty() && problem == null) {
            return null;
        }
        lineNumber++;
        return new Line(lineNumber, problem == null ? line.toString() : "", problem);
    }

    /** False at the end. After bytes that are no text, the buffer is empty. */
    private boolean fill() throws IOException {
        position = 0;
        limit = 0;
        try {
            limit = Math.max(0, input.read(buffer));
            return limit > 0;
        } catch (UnreadableFileException notText) {
            problem = NOT_TEXT;
            return true;
        }
    }

    private void append(int from, int to) {
        if (line.length() + to - from > MAX_LINE_CHARACTERS) {
            problem = "longer than " + (MAX_LINE_CHARACTERS >> 20) + " MiB";
        } else {
            line.append(buffer, from, to - from);
        }
    }

    @Override
    public void close() throws IOException {
        input.close();
    }
}
