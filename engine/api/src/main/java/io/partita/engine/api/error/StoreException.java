package io.partita.engine.api.error;

import io.partita.engine.api.item.Item;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The one exception of a store. Its message is meant for the person at the keyboard; texts that the
 * service has are used word for word.
 */
public final class StoreException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    static final String SCHEMA_CHANGED = "The request was made for another version of the schema of table ";

    private final ErrorCode code;
    private final transient @Nullable Item item;
    private final transient List<Reason> reasons;
    private final transient @Nullable Throttling throttling;

    /**
     * What one part of a transaction has to do with its cancellation.
     *
     * @param failure what the part would have failed with alone, or null if nothing was wrong with it
     */
    public record Reason(@Nullable StoreException failure) {
        /** Nothing was wrong with this part. */
        public static final Reason NONE = new Reason(null);

        /** The name of the service for it. */
        public String code() {
            return failure == null
                    ? "None"
                    : switch (failure.code()) {
                        case CONDITIONAL_CHECK_FAILED -> "ConditionalCheckFailed";
                        case TRANSACTION_CONFLICT, TRANSACTION_IN_PROGRESS -> "TransactionConflict";
                        case DUPLICATE_ITEM -> "DuplicateItem";
                        case RESOURCE_NOT_FOUND, RESOURCE_IN_USE -> "ResourceNotFound";
                        case ITEM_COLLECTION_SIZE_LIMIT_EXCEEDED -> "ItemCollectionSizeLimitExceeded";
                        case LIMIT_EXCEEDED -> "RequestLimitExceeded";
                        case THROTTLED ->
                            failure.throttling != null && failure.throttling.isProvisioned()
                                    ? "ProvisionedThroughputExceeded"
                                    : "ThrottlingError";
                        case ACCESS_DENIED -> "AccessDenied";
                        case VALIDATION,
                                NOT_SUPPORTED,
                                TRANSACTION_CANCELED,
                                TOKEN_MISMATCH,
                                TRIMMED,
                                ITERATOR_EXPIRED,
                                BACKUP_NOT_FOUND,
                                BACKUP_IN_USE,
                                RECOVERY_OFF,
                                OUTSIDE_WINDOW -> "ValidationError";
                        case LOCKED,
                                FOREIGN_DATA,
                                STORAGE_FULL,
                                CORRUPTION,
                                UNAVAILABLE,
                                MOVED,
                                GUARDED,
                                SNAPSHOT_GONE,
                                UNKNOWN_OUTCOME,
                                INTERNAL -> "InternalServerError";
                    };
        }
    }

    public StoreException(ErrorCode code, String message) {
        this(code, message, null, null, List.of());
    }

    public StoreException(ErrorCode code, String message, @Nullable Throwable cause) {
        this(code, message, cause, null, List.of());
    }

    private StoreException(
            ErrorCode code, String message, @Nullable Throwable cause, @Nullable Item item, List<Reason> reasons) {
        // A false condition and a conflict are everyday answers: they do not pay for a stack trace.
        super(
                message == null ? null : DraftIds.hiddenIn(message),
                cause,
                true,
                code != ErrorCode.CONDITIONAL_CHECK_FAILED && code != ErrorCode.TRANSACTION_CONFLICT);
        this.code = code;
        this.item = item;
        this.reasons = List.copyOf(reasons);
        this.throttling = null;
    }

    /** The refusal of a read or write for lack of capacity. It is an everyday answer, and has no stack trace. */
    public StoreException(Throttling throttling) {
        super(throttling.text(), null, true, false);
        this.code = ErrorCode.THROTTLED;
        this.item = null;
        this.reasons = List.of();
        this.throttling = throttling;
    }

    public static StoreException validation(String message) {
        return new StoreException(ErrorCode.VALIDATION, message);
    }

    /**
     * The answer to a write whose condition was false.
     *
     * @param item the item as it is, if the request asked for it
     */
    public static StoreException conditionFailed(@Nullable Item item) {
        return new StoreException(
                ErrorCode.CONDITIONAL_CHECK_FAILED, "The conditional request failed", null, item, List.of());
    }

    /**
     * The answer to a transaction of which nothing was done.
     *
     * @param reasons one for each part, in its order
     */
    public static StoreException cancelled(List<Reason> reasons) {
        String codes = reasons.stream().map(Reason::code).collect(Collectors.joining(", ", "[", "]"));
        return new StoreException(
                ErrorCode.TRANSACTION_CANCELED,
                "Transaction cancelled, please refer cancellation reasons for specific reasons " + codes,
                null,
                null,
                reasons);
    }

    /** The answer to a write that meets a transaction on its item. */
    public static StoreException conflict() {
        return new StoreException(ErrorCode.TRANSACTION_CONFLICT, "Transaction is ongoing for the item");
    }

    public ErrorCode code() {
        return code;
    }

    /** What the store has refused, more exactly than the code says. Callers decide by this, never by the message. */
    public RefusalReason refusalReason() {
        return RefusalReason.of(this);
    }

    /** Why a transaction was cancelled: one for each of its parts, in their order; otherwise empty. */
    public List<Reason> reasons() {
        return reasons;
    }

    /** Which capacity a throttled request lacked, if an engine in this process has refused it; otherwise null. */
    public @Nullable Throttling throttling() {
        return throttling;
    }

    /** The item whose condition failed, if the request asked for it. */
    public @Nullable Item item() {
        return item;
    }

    /** A write that is refused because so many changes are waiting for the global indexes of its table. */
    public static StoreException indexBacklog(int changes, @Nullable Throwable cause) {
        return new StoreException(
                ErrorCode.THROTTLED,
                Throttling.OF_INDEXES + ": more than " + changes + " changes are waiting to be taken into them",
                cause);
    }

    /** Whether a write was refused only because global indexes do not keep up. It has not happened. */
    public boolean isIndexBacklog() {
        return refusalReason() == RefusalReason.INDEX_BACKLOG;
    }

    /** The answer to a write or a change of a table that names another schema version than the table has. */
    public static StoreException schemaChanged(String table) {
        return validation(SCHEMA_CHANGED + table + ", which was altered or replaced; describe the table again");
    }

    /** Whether a request, or a part of a transaction, was refused for its schema version. It has not happened. */
    public boolean isSchemaChanged() {
        return refusalReason() == RefusalReason.SCHEMA_CHANGED
                || reasons.stream().map(Reason::failure).anyMatch(part -> part != null && part.isSchemaChanged());
    }
}
