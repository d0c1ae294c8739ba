package io.partita.pgwire.query;

import io.partita.engine.api.item.AttributeValue;
import io.partita.jdbc.copy.CopyRows;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.error.SqlState;
import io.partita.pgwire.frame.Outbox;
import io.partita.pgwire.value.ParameterValues;
import io.partita.pgwire.value.ResultField;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the binary format of COPY: a header, each row as in the message DataRow, and -1 in the place of a count of fields. */
final class BinaryCopy implements CopyRows {
    static final int END = -1;

    private static final byte[] SIGNATURE = "PGCOPY\n\377\r\n\0".getBytes(StandardCharsets.ISO_8859_1);

    /** An item has 400 KB, and its binary form at most a few times that. */
    private static final int LONGEST_ROW = 4 << 20;

    private final DataInputStream input;
    private final List<ResultField> fields;
    private final ParameterValues values;
    private long rows;

    BinaryCopy(InputStream input, List<ResultField> fields, ParameterValues values) {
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
        return rows;
    }

    @Override
    public @Nullable List<@Nullable AttributeValue> next() throws IOException, SQLException {
        try {
            if (rows++ == 0) {
                readHeader();
            }
            // Some clients end the data without its mark.
            int first = input.read();
            int count = first < 0 ? END : (short) (first << Byte.SIZE | input.readUnsignedByte());
            if (count == END) {
                require(input.read() < 0, "the data goes on after the mark of its end");
                return null;
            }
            require(count == fields.size(), "the row has " + count + " fields for " + fields.size() + " columns");
            return row();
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

    private List<@Nullable AttributeValue> row() throws IOException, SQLException {
        List<@Nullable AttributeValue> row = new ArrayList<>(fields.size());
        int room = LONGEST_ROW;
        for (ResultField field : fields) {
            int length = input.readInt();
            require(
                    length >= -1 && length <= room,
                    "a field has a negative length, or the row is far longer than the 400 KB of an item");
            room -= length;
            row.add(length < 0 ? null : value(field, length));
        }
        return row;
    }

    private AttributeValue value(ResultField field, int length) throws IOException, SQLException {
        byte[] bytes = new byte[length];
        input.readFully(bytes);
        try {
            return values.read(bytes, field.type(), true);
        } catch (SQLException unfit) {
            throw SqlErrors.within("column " + field.label(), unfit);
        }
    }

    private static void require(boolean isWellFormed, String cause) throws SQLException {
        if (!isWellFormed) {
            throw SqlErrors.of(SqlState.BAD_COPY_DATA, cause);
        }
    }
}
