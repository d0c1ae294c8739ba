package io.partita.shell.text;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;

/** The lines of a script that follow COPY FROM STDIN, up to the line {@code \.}. Closing passes over what was not read, so that no data is run as SQL. */
public final class CopyLines extends Reader {
    /** What lies beyond the end of a line is read again, so a chunk is about one line. */
    private static final int CHUNK = 256;

    private final BufferedReader script;
    private final StatementAssembler assembler;
    private boolean isAtLineStart = true;
    private boolean hasEnded;

    public CopyLines(BufferedReader script, StatementAssembler assembler) {
        this.script = script;
        this.assembler = assembler;
    }

    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
        if (isAtLineStart && !hasEnded) {
            hasEnded = passesEndMark();
        }
        if (hasEnded) {
            return -1;
        }
        script.mark(CHUNK + 1);
        int count = script.read(buffer, offset, Math.min(length, CHUNK));
        if (count < 0) {
            hasEnded = true;
            throw new EOFException("the script ends before the line \\. that closes the data; it may be cut off");
        }
        int taken = 0;
        while (taken < count && buffer[offset + taken] != '\n') {
            taken++;
        }
        isAtLineStart = taken < count;
        if (isAtLineStart) {
            script.reset();
            assembler.skipLine();
            return (int) script.skip(taken + 1L);
        }
        return count;
    }

    private boolean passesEndMark() throws IOException {
        script.mark(4);
        if (script.read() == '\\' && script.read() == '.') {
            int next = script.read();
            next = next == '\r' ? script.read() : next;
            if (next == '\n' || next < 0) {
                assembler.skipLine();
                return true;
            }
        }
        script.reset();
        return false;
    }

    @Override
    public void close() throws IOException {
        transferTo(Writer.nullWriter());
    }
}
