package io.partita.jdbc.value;

import io.partita.engine.api.item.ItemSize;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.error.SqlState;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** The content of a large object: a copy in memory, with positions from 1. A Blob keeps each byte as one char. */
final class LobContent {
    private @Nullable StringBuilder content;

    LobContent(String content) {
        this.content = new StringBuilder(content);
    }

    private StringBuilder content() throws SQLException {
        if (content == null) {
            throw SqlErrors.of(SqlState.OBJECT_CLOSED, "the large object was freed");
        }
        return content;
    }

    int length() throws SQLException {
        return content().length();
    }

    String all() throws SQLException {
        return content().toString();
    }

    /** Up to {@code length} chars. */
    String upTo(long position, long length) throws SQLException {
        return exactly(position, Math.min(length, length() - index(position)));
    }

    String exactly(long position, long length) throws SQLException {
        return part(content(), index(position), length);
    }

    /** The chars from an offset, which counts from 0. */
    static String part(CharSequence whole, int offset, long length) throws SQLException {
        if (offset < 0 || length < 0 || length > whole.length() - offset) {
            throw SqlErrors.of(
                    SqlState.INVALID_VALUE,
                    "a length of " + length + " at offset " + offset + " is not within " + whole.length());
        }
        return whole.subSequence(offset, offset + (int) length).toString();
    }

    /** The position of the pattern, or -1. */
    long find(String pattern, long start) throws SQLException {
        int found = start > length() ? -1 : content().indexOf(pattern, index(start));
        return found < 0 ? -1 : found + 1;
    }

    /** Overwrites and extends the content; returns the number of chars written. */
    int write(long position, String chars) throws SQLException {
        int from = index(position);
        if (chars.length() > ItemSize.MAX_ITEM_BYTES - from) {
            throw SqlErrors.of(
                    SqlState.TEXT_TOO_LONG, "the large object would exceed the 400 KB that an item can hold");
        }
        content().replace(from, from + chars.length(), chars);
        return chars.length();
    }

    /** A writer without a buffer. */
    Writer writer(long position) throws SQLException {
        int start = index(position);
        return new Writer() {
            private long next = start + 1L;

            @Override
            public void write(char[] chars, int offset, int length) throws IOException {
                try {
                    next += LobContent.this.write(next, new String(chars, offset, length));
                } catch (SQLException refused) {
                    throw new IOException(refused.getMessage(), refused);
                }
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
    }

    /** A stream without a buffer, which writes a char for each byte. */
    OutputStream stream(long position) throws SQLException {
        Writer writer = writer(position);
        return new OutputStream() {
            @Override
            public void write(int oneByte) throws IOException {
                writer.write(oneByte & 0xFF);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                writer.write(new String(bytes, offset, length, StandardCharsets.ISO_8859_1));
            }
        };
    }

    void truncate(long length) throws SQLException {
        content = new StringBuilder(exactly(1, length));
    }

    void free() {
        content = null;
    }

    private int index(long position) throws SQLException {
        long end = length() + 1L;
        if (position < 1 || position > end) {
            throw SqlErrors.of(SqlState.INVALID_VALUE, "position " + position + " is not between 1 and " + end);
        }
        return (int) position - 1;
    }

    static <T> T required(@Nullable T argument) throws SQLException {
        if (argument == null) {
            throw SqlErrors.of(SqlState.INVALID_VALUE, "a large object cannot write or search for null");
        }
        return argument;
    }
}
