package io.partita.pgwire.query;

import io.partita.engine.api.item.AttributeValue;
import io.partita.jdbc.copy.CopyRows;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.error.SqlState;
import io.partita.pgwire.frame.Outbox;
import io.partita.pgwire.value.CopiedColumn;
import io.partita.pgwire.value.ParameterValues;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** Reads the binary format of COPY: a header, each row as in the message DataRow, and -1 in the place of a count of fields. */
final class BinaryCopy implements CopyRows {
    static final int END = -1;

    private static final byte[] SIGNATURE = "PGCOPY\n\377\r\n\0".getBytes(StandardCharsets.ISO_8859_1);

    /** An item has 400 KB, and its binary form at most a few times that. */
    private static final int LONGEST_ROW = 4 << 20;

    /** The first rows wait in so much heap for a value that shows the type of its column. */
    private static final int PREVIEW_BYTES = 4 << 20;

    private static final int FIELD_OVERHEAD = 32;

    private final DataInputStream input;
    private final List<CopiedColumn> fields;
    private final ParameterValues values;
    private final Queue<byte[][]> ahead = new ArrayDeque<>();
    private long rows;
    private long line;
    private long bytesRead;
    private boolean isAtEnd;

    BinaryCopy(InputStream input, List<CopiedColumn> fields, ParameterValues values) {
        this.input = new DataInputStream(input);
        this.fields = fields;
        this.values = values;
    }

    /** Adds a header without flags and extensions. */
    static void header(Outbox out) {
        out.bytes(SIGNATURE).int32(0).int32(0);
    }

    @Override
    public long line() {
        return line;
    }

    @Override
    public @Nullable List<@Nullable AttributeValue> next() throws IOException, SQLException {
        while (!isAtEnd
                && (ahead.isEmpty()
                        || (bytesRead < PREVIEW_BYTES && fields.stream().anyMatch(CopiedColumn::isUndecided)))) {
            line = rows + ahead.size() + 1;
            readRow();
        }
        line = ++rows;
        return ahead.isEmpty() ? null : converted(ahead.remove());
    }

    private void readRow() throws IOException, SQLException {
        try {
            if (line == 1) {
                readHeader();
            }
            // Some clients end the data without its mark.
            int first = input.read();
            int count = first < 0 ? END : (short) (first << Byte.SIZE | input.readUnsignedByte());
            if (count == END) {
                require(input.read() < 0, "the data goes on after the mark of its end");
                isAtEnd = true;
                return;
            }
            require(count == fields.size(), "the row has " + count + " fields for " + fields.size() + " columns");
            ahead.add(row());
        } catch (EOFException cut) {
            throw SqlErrors.of(SqlState.BAD_COPY_DATA, "the data is cut off", cut);
        }
    }

    /** A reader may ignore the lower half of the flags, and the extensions. */
    private void readHeader() throws IOException, SQLException {
        require(
                Arrays.equals(input.readNBytes(SIGNATURE.length), SIGNATURE),
                "the data does not begin with PGCOPY; for lines of text, choose the FORMAT text or csv");
        require(input.readInt() >>> Short.SIZE == 0, "the header has unknown flags");
        int extension = input.readInt();
        require(extension >= 0, "the header has a negative length");
        input.skipNBytes(extension);
    }

    private byte[][] row() throws IOException, SQLException {
        byte[][] row = new byte[fields.size()][];
        int room = LONGEST_ROW;
        for (int i = 0; i < row.length; i++) {
            int length = input.readInt();
            require(
                    length >= -1 && length <= room,
                    "a field has a negative length, or the row is far longer than the 400 KB of an item");
            room -= length;
            if (length >= 0) {
                row[i] = new byte[length];
                input.readFully(row[i]);
            }
            fields.get(i).preview(row[i]);
            bytesRead += FIELD_OVERHEAD + length;
        }
        return row;
    }

    private List<@Nullable AttributeValue> converted(byte[][] row) throws SQLException {
        List<@Nullable AttributeValue> converted = new ArrayList<>(row.length);
        for (CopiedColumn field : fields) {
            byte[] bytes = row[converted.size()];
            try {
                converted.add(bytes == null ? null : field.read(bytes, values));
            } catch (SQLException unfit) {
                throw SqlErrors.within("column " + field.label(), unfit);
            }
        }
        return converted;
    }

    private static void require(boolean isWellFormed, String cause) throws SQLException {
        if (!isWellFormed) {
            throw SqlErrors.of(SqlState.BAD_COPY_DATA, cause);
        }
    }
}
