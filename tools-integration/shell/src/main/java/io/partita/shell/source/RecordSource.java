package io.partita.shell.source;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Records of a file, one after another, for one thread. */
public interface RecordSource extends Closeable {

    /**
     * Reads the next record.
     *
     * @return null at the end
     * @throws IOException if the file cannot be read, or has no meaning at all;
     *     what is wrong with a single record is returned as {@link SourceRecord.Malformed} instead
     */
    @Nullable
    SourceRecord next() throws IOException;

    /** The columns that the file names before its records, also those without a value. */
    default List<String> columns() {
        return List.of();
    }

    /** What a person should know of how the file was understood. Reading records can add notes. */
    default List<String> notes() {
        return List.of();
    }
}
