package io.partita.jdbc.copy;

import io.partita.engine.api.item.AttributeValue;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rows that a COPY FROM loads, in any format. */
public interface CopyRows {
    /** The next row, with one value for each column and null for NULL; null after the last. */
    @Nullable
    List<@Nullable AttributeValue> next() throws IOException, SQLException;

    /** The line, from 1, on which the last row began. In a format without lines, each row counts as one. */
    long line();
}
