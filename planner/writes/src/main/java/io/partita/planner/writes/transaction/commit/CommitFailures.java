package io.partita.planner.writes.transaction.commit;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.KeySchema;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.writes.transaction.item.Requirement;
import io.partita.planner.writes.transaction.item.StatementOrigin;
import io.partita.planner.writes.transaction.item.TrackedItem;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Why a commit failed, in terms of its items and statements. */
public final class CommitFailures {
    public static final String AGAIN = "; nothing was committed. Run the whole transaction again, its reads included";

    private final List<TrackedItem> items;
    private final List<KeySchema> schemas;

    /**
     * @param items in the order of the writes that were sent
     * @param schemas those of their tables, in the same order
     */
    CommitFailures(List<TrackedItem> items, List<KeySchema> schemas) {
        this.items = items;
        this.schemas = schemas;
    }

    QueryException of(StoreException failure) {
        if (isUnknown(failure)) {
            return unknown(failure);
        }
        if (failure.isSchemaChanged()) {
            // A conflict would make an atomic statement repeat its plan, which is outdated.
            return QueryException.of(failure);
        }
        QueryException worst = null;
        for (int i = 0; i < Math.min(items.size(), failure.reasons().size()); i++) {
            StoreException reason = failure.reasons().get(i).failure();
            if (reason != null) {
                worst = worse(worst, ofItem(i, reason));
            }
        }
        if (worst != null) {
            return worst;
        }
        if (failure.code() == ErrorCode.RESOURCE_NOT_FOUND) {
            return ofMissingTable(items.stream().map(item -> item.id().table()), failure);
        } else if (failure.reasons().size() > items.size()) {
            // The entries after the items end the locks.
            return conflict("a lock of the transaction has expired, or another transaction is changing it", failure);
        }
        // A store without transactions fails with what is wrong with the one item.
        return items.size() == 1
                ? ofItem(0, failure)
                : QueryException.of(
                        QueryException.of(failure).code(),
                        "the transaction was not committed: " + failure.getMessage(),
                        failure);
    }

    public static boolean isUnknown(StoreException failure) {
        return failure.code().outcome() == ErrorCode.Outcome.UNKNOWN
                || failure.code() == ErrorCode.TRANSACTION_IN_PROGRESS;
    }

    public static QueryException unknown(StoreException failure) {
        return QueryException.of(
                QueryErrorCode.OUTCOME_UNKNOWN,
                "the transaction may have been committed or not: " + failure.getMessage(),
                failure);
    }

    /** @param names one of which is of a table that was dropped after the statement */
    static QueryException ofMissingTable(Stream<String> names, RuntimeException cause) {
        String tables = names.map(name -> '"' + name + '"').distinct().collect(Collectors.joining(" or "));
        return QueryException.of(
                QueryErrorCode.UNKNOWN_TABLE,
                "the table " + tables + ", which the transaction has used, is no longer there; nothing was committed",
                cause);
    }

    /** The first failure that running the transaction again would not cure, or else the first. */
    private static QueryException worse(@Nullable QueryException known, QueryException other) {
        return known == null
                        || (known.code() == QueryErrorCode.TRANSACTION_CONFLICT
                                && other.code() != QueryErrorCode.TRANSACTION_CONFLICT)
                ? other
                : known;
    }

    private QueryException ofItem(int index, StoreException reason) {
        TrackedItem item = items.get(index);
        String name = item.id().text(schemas.get(index));
        StatementOrigin writer = item.writer();
        return switch (reason.code()) {
            case CONDITIONAL_CHECK_FAILED -> ofCondition(item, name, reason);
            case DUPLICATE_ITEM -> duplicate(name, item, reason);
            case TRANSACTION_CONFLICT, TRANSACTION_IN_PROGRESS ->
                conflict("another transaction is writing the item " + name + by(writer), reason);
            case THROTTLED -> conflict("the store was too busy to write the item " + name + by(writer), reason);
            default -> {
                String message = "the item " + name + by(writer) + " could not be written: "
                        + QueryException.of(reason).getMessage();
                yield QueryException.of(QueryException.of(reason).code(), message + "; nothing was committed", reason);
            }
        };
    }

    private static QueryException ofCondition(TrackedItem item, String name, StoreException reason) {
        StatementOrigin writer = item.writer();
        Requirement required = item.required();
        if (required != null && item.before() == null) {
            QueryException violation = required.violation().get();
            return QueryException.of(
                            violation.code(),
                            violation.getMessage() + "; another transaction came first, and nothing was committed",
                            reason)
                    .breaking(violation.constraint());
        } else if (SystemTable.isCompanion(item.id().table())) {
            return conflict("another transaction has changed what a constraint had checked" + by(writer), reason);
        } else if (writer != null && writer.isInsert() && item.isRead() && item.before() == null) {
            return duplicate(name, item, reason);
        }
        return conflict(
                writer == null
                        ? "the item " + name + ", which the transaction has read, was changed by another"
                        : "the item " + name + " was changed by another after " + writer + " had read it",
                reason);
    }

    private static QueryException duplicate(String name, TrackedItem item, StoreException reason) {
        return QueryException.of(
                QueryErrorCode.DUPLICATE_KEY,
                "Duplicate primary key: the item " + name + " was inserted by another before " + item.writer()
                        + " was committed; nothing of the transaction was",
                reason);
    }

    private static QueryException conflict(String message, StoreException reason) {
        return QueryException.of(QueryErrorCode.TRANSACTION_CONFLICT, message + AGAIN, reason);
    }

    private static String by(@Nullable StatementOrigin writer) {
        return writer == null ? "" : " of " + writer;
    }

    /**
     * Whether a cancellation proves that the transaction had not happened before. A conflict does not: the other transaction may be an
     * earlier copy of the same request.
     */
    static boolean isProof(StoreException failure) {
        return failure.code() == ErrorCode.TRANSACTION_CANCELED
                && failure.reasons().stream()
                        .map(StoreException.Reason::failure)
                        .allMatch(reason -> reason == null || reason.code().retry() == ErrorCode.Retry.NEVER);
    }

    /** Whether a commit was cancelled only because other transactions were being committed. */
    static boolean isOnlyLocked(StoreException failure) {
        return failure.code() == ErrorCode.TRANSACTION_CANCELED
                && failure.reasons().stream()
                        .map(StoreException.Reason::failure)
                        .allMatch(reason -> reason == null || reason.code() == ErrorCode.TRANSACTION_CONFLICT);
    }
}
