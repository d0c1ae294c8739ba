package io.partita.engine.api.table;

import io.partita.engine.api.digest.Digests;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;

/**
 * A digest of what says how to read the rows of one table: the names, types and nullability of its columns. Unlike the version of the schema, it
 * survives comments, defaults, constraints and a new name. Servers and clients of different releases compare it, so the formula must stay.
 */
public final class RowLayout {
    private RowLayout() {}

    /** The layout of a table. The time of its creation tells it from others with the same columns. */
    public static long of(Instant created, List<ColumnDefinition> columns) {
        StringBuilder text = new StringBuilder().append(created.toEpochMilli());
        for (ColumnDefinition column : columns) {
            text.append('\0')
                    .append(column.name())
                    .append('\0')
                    .append(column.typeName())
                    .append(column.nullability() == ColumnDefinition.Nullability.NOT_NULL ? '!' : '?');
        }
        return digest(text.toString());
    }

    public static long digest(String text) {
        return ByteBuffer.wrap(Digests.sha256().digest(text.getBytes(StandardCharsets.UTF_8)))
                .getLong();
    }
}
