package io.partita.jdbc.value;

import io.partita.engine.api.item.AttributeValue;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.error.SqlState;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Streams read into values, up to a limit. */
public final class StreamedValues {
    /** As a length: all that there is. */
    public static final long TO_THE_END = -1;

    /** More than an item holds, so that the statement refuses a large value, and names its table. */
    private static final int LONGEST = 4 << 20;

    private StreamedValues() {}

    /**
     * The bytes.
     *
     * @param length how many there are, or {@link #TO_THE_END}
     * @throws SQLException 22001 if there are more than 4 MB, 22023 if there are fewer than was said
     */
    public static byte[] bytes(InputStream stream, long length) throws SQLException {
        try {
            byte[] bytes = stream.readNBytes((int) bound(length));
            requireLength(bytes.length, length);
            return bytes;
        } catch (IOException unreadable) {
            throw unreadable(unreadable);
        }
    }

    /**
     * The text.
     *
     * @param length how many chars there are, or {@link #TO_THE_END}
     * @throws SQLException 22001 if there are more than 4 MB, 22023 if there are fewer than was said
     */
    public static String text(Reader reader, long length) throws SQLException {
        int bound = (int) bound(length);
        char[] chunk = new char[Math.min(bound, 8_192)];
        StringBuilder text = new StringBuilder();
        try {
            int read = 0;
            while (read >= 0 && text.length() < bound) {
                read = reader.read(chunk, 0, Math.min(chunk.length, bound - text.length()));
                text.append(chunk, 0, Math.max(read, 0));
            }
        } catch (IOException unreadable) {
            throw unreadable(unreadable);
        }
        requireLength(text.length(), length);
        return text.toString();
    }

    /** So much of a stream or reader, or all of a large object; null for any other object. */
    static @Nullable AttributeValue of(@Nullable Object object, long length) throws SQLException {
        if (object instanceof InputStream stream) {
            return AttributeValue.of(bytes(stream, length));
        } else if (object instanceof Reader reader) {
            return AttributeValue.of(text(reader, length));
        } else if (object instanceof Blob blob) {
            return of(blob.getBinaryStream(), TO_THE_END);
        }
        return object instanceof Clob clob ? of(clob.getCharacterStream(), TO_THE_END) : null;
    }

    /** The text of bytes, or null of null. */
    public static @Nullable Reader reader(@Nullable InputStream stream, Charset charset) {
        return stream == null ? null : new InputStreamReader(stream, charset);
    }

    private static long bound(long length) throws SQLException {
        if (length < TO_THE_END) {
            throw SqlErrors.of(SqlState.INVALID_VALUE, "a length must not be negative, as " + length + " is");
        } else if (length > LONGEST) {
            throw tooLong();
        }
        return length == TO_THE_END ? LONGEST + 1 : length;
    }

    private static void requireLength(int read, long length) throws SQLException {
        if (read > LONGEST) {
            throw tooLong();
        } else if (read < length) {
            throw SqlErrors.of(
                    SqlState.INVALID_VALUE, "the stream ended after " + read + " of the " + length + " it should have");
        }
    }

    private static SQLException tooLong() {
        return SqlErrors.of(SqlState.TEXT_TOO_LONG, "the stream has more than 4 MB, and an item holds 400 KB");
    }

    private static SQLException unreadable(IOException cause) {
        return SqlErrors.of(SqlState.INVALID_VALUE, "the stream cannot be read: " + cause.getMessage(), cause);
    }
}
