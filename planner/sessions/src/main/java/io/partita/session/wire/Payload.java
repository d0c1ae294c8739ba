package io.partita.session.wire;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.type.ColumnDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What has come of a request, or of one entry of a batch. */
public sealed interface Payload {
    record Done() implements Payload {}

    record Count(long items) implements Payload {}

    /**
     * Some rows of a result.
     *
     * @param columns only with the first rows
     * @param rest the number by which to fetch further rows, or 0 if the result is closed
     * @param failure what the reader meets after these rows, or null
     */
    record Rows(
            Columns columns,
            List<List<@Nullable AttributeValue>> rows,
            long rest,
            @Nullable Failure failure) implements Payload {}

    record Columns(List<ColumnDescription> all) {
        public Columns {
            all = List.copyOf(all);
        }
    }

    record Explained(String plan) implements Payload {}

    record Each(List<Payload> results) implements Payload {}

    /** The tables that a commit has written or checked. */
    record Committed(List<String> tables) implements Payload {}

    /** The definitions of a transaction, or null if it has none. */
    record Outline(@Nullable AttributeValue catalog) implements Payload {}

    record Failed(Failure failure) implements Payload {}
}
