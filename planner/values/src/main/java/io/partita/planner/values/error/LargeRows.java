package io.partita.planner.values.error;

import io.partita.engine.api.error.OversizedItem;
import io.partita.engine.api.error.RefusalReason;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.ItemSize;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.system.StoredNames;
import java.util.Locale;

/** Adds the table, the size and the limit to a store's refusal of a large item. Other failures keep their messages. */
public final class LargeRows {
    private LargeRows() {}

    static String message(StoreException failure) {
        return failure.getCause() instanceof OversizedItem item
                ? message(failure, item.table(), bytes(item.bytes()))
                : failure.getMessage();
    }

    /** A store in another process sends no size, so the request has to show it. */
    public static QueryException of(StoreException failure, WriteRequest request) {
        QueryException plain = QueryException.of(failure);
        return failure.refusalReason() != RefusalReason.ITEM_TOO_LARGE || failure.getCause() instanceof QueryException
                ? plain
                : plain.reworded(message(failure, request.table(), size(failure, request)));
    }

    private static String size(StoreException failure, WriteRequest request) {
        if (failure.getCause() instanceof OversizedItem item) {
            return bytes(item.bytes());
        } else if (request instanceof WriteRequest.Put put) {
            return bytes(put.item().sizeBytes());
        }
        long added = request instanceof WriteRequest.UpdateItem update
                ? update.update().actions().stream()
                        .mapToLong(action -> action instanceof Update.SetTo set
                                ? size(set.value())
                                : action instanceof Update.Add add ? ItemSize.of(add.value()) : 0)
                        .sum()
                : 0;
        return added == 0 ? "too many bytes" : bytes(added) + " of new values beside those that it keeps";
    }

    private static long size(Update.Value value) {
        if (value instanceof Update.ListAppend append) {
            return size(append.left()) + size(append.right());
        } else if (value instanceof Update.IfNotExists either) {
            return size(either.otherwise());
        }
        return value instanceof Update.Constant constant ? ItemSize.of(constant.value()) : 0;
    }

    private static String message(StoreException failure, String table, String size) {
        return failure.getMessage() + ": a row of table \"" + StoredNames.shown(table) + "\" would have " + size
                + ", and the limit is " + bytes(ItemSize.MAX_ITEM_BYTES)
                + " (400 KB); split the large values over several rows, or keep them outside the database";
    }

    private static String bytes(long count) {
        return String.format(Locale.ROOT, "%,d bytes", count);
    }
}
