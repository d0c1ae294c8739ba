package io.partita.engine.server.error;

import io.partita.engine.api.error.DraftIds;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.error.Throttling;
import io.partita.engine.api.item.Item;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A request that failed, as its answer will say. It has no stack trace: most are everyday answers to callers. */
public final class ServiceException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ErrorType type;
    private final ErrorCode code;
    private final @Nullable String text;
    private final transient @Nullable Item item;
    private final transient List<CancellationReason> reasons;
    private final transient @Nullable Throttling throttling;

    private ServiceException(ErrorType type, ErrorCode code, @Nullable String text, @Nullable Item item) {
        this(type, code, text, item, List.of(), null);
    }

    private ServiceException(
            ErrorType type,
            ErrorCode code,
            @Nullable String text,
            @Nullable Item item,
            List<CancellationReason> reasons,
            @Nullable Throttling throttling) {
        super(text == null ? null : DraftIds.hiddenIn(text), null, false, false);
        this.throttling = throttling;
        this.reasons = List.copyOf(reasons);
        this.type = type;
        this.code = code;
        this.text = getMessage();
        this.item = item;
    }

    /**
     * A failure of a type.
     *
     * @param text what the answer says, or null if it says nothing but the type
     */
    public ServiceException(ErrorType type, @Nullable String text) {
        this(type, code(type), text, null);
    }

    public static ServiceException validation(String text) {
        return new ServiceException(ErrorType.VALIDATION, text);
    }

    /** A table or index that there is not, or that its caller is not to know of. */
    public static ServiceException notFound() {
        return new ServiceException(ErrorType.RESOURCE_NOT_FOUND, "Requested resource not found");
    }

    public static ServiceException serialization(@Nullable String text) {
        return new ServiceException(ErrorType.SERIALIZATION, text);
    }

    /** What a failure of the store is to a caller. */
    public static ServiceException of(StoreException failure) {
        return new ServiceException(
                failure.throttling() == null ? type(failure.code()) : type(failure.throttling()),
                failure.code(),
                failure.getMessage(),
                failure.item(),
                failure.reasons().stream().map(CancellationReason::of).toList(),
                failure.throttling());
    }

    /** A defect: whoever asked learns that there was one, and the log learns which. */
    public static ServiceException internal() {
        return new ServiceException(ErrorType.INTERNAL, ErrorCode.INTERNAL, "Internal server error", null);
    }

    private static ErrorType type(Throttling throttling) {
        if (throttling.isProvisioned()) {
            return ErrorType.PROVISIONED_THROUGHPUT_EXCEEDED;
        }
        return throttling.cause() == Throttling.Cause.ACCOUNT ? ErrorType.REQUEST_LIMIT_EXCEEDED : ErrorType.THROTTLING;
    }

    private static ErrorType type(ErrorCode code) {
        return switch (code) {
            case VALIDATION, SNAPSHOT_GONE -> ErrorType.VALIDATION;
            case RESOURCE_NOT_FOUND -> ErrorType.RESOURCE_NOT_FOUND;
            case RESOURCE_IN_USE -> ErrorType.RESOURCE_IN_USE;
            case CONDITIONAL_CHECK_FAILED -> ErrorType.CONDITIONAL_CHECK_FAILED;
            case DUPLICATE_ITEM -> ErrorType.DUPLICATE_ITEM;
            case ITEM_COLLECTION_SIZE_LIMIT_EXCEEDED -> ErrorType.ITEM_COLLECTION_SIZE_LIMIT_EXCEEDED;
            case TRANSACTION_CONFLICT, GUARDED -> ErrorType.TRANSACTION_CONFLICT;
            case TRANSACTION_CANCELED -> ErrorType.TRANSACTION_CANCELED;
            case TRANSACTION_IN_PROGRESS -> ErrorType.TRANSACTION_IN_PROGRESS;
            case TOKEN_MISMATCH -> ErrorType.IDEMPOTENT_PARAMETER_MISMATCH;
            case LIMIT_EXCEEDED -> ErrorType.LIMIT_EXCEEDED;
            case TRIMMED -> ErrorType.TRIMMED_DATA_ACCESS;
            case ITERATOR_EXPIRED -> ErrorType.EXPIRED_ITERATOR;
            case BACKUP_NOT_FOUND -> ErrorType.BACKUP_NOT_FOUND;
            case BACKUP_IN_USE -> ErrorType.BACKUP_IN_USE;
            case RECOVERY_OFF -> ErrorType.POINT_IN_TIME_RECOVERY_UNAVAILABLE;
            case OUTSIDE_WINDOW -> ErrorType.INVALID_RESTORE_TIME;
            case THROTTLED -> ErrorType.THROTTLING;
            case ACCESS_DENIED -> ErrorType.ACCESS_DENIED;
            case NOT_SUPPORTED -> ErrorType.UNKNOWN_OPERATION;
            case LOCKED, STORAGE_FULL, UNAVAILABLE, MOVED -> ErrorType.SERVICE_UNAVAILABLE;
            case FOREIGN_DATA, CORRUPTION, UNKNOWN_OUTCOME, INTERNAL -> ErrorType.INTERNAL;
        };
    }

    private static ErrorCode code(ErrorType type) {
        return switch (type) {
            case RESOURCE_NOT_FOUND,
                    TABLE_NOT_FOUND,
                    EXPORT_NOT_FOUND,
                    IMPORT_NOT_FOUND,
                    POLICY_NOT_FOUND,
                    OBJECT_NOT_FOUND -> ErrorCode.RESOURCE_NOT_FOUND;
            case RESOURCE_IN_USE, TABLE_ALREADY_EXISTS, TABLE_IN_USE -> ErrorCode.RESOURCE_IN_USE;
            case BACKUP_NOT_FOUND -> ErrorCode.BACKUP_NOT_FOUND;
            case BACKUP_IN_USE -> ErrorCode.BACKUP_IN_USE;
            case POINT_IN_TIME_RECOVERY_UNAVAILABLE -> ErrorCode.RECOVERY_OFF;
            case INVALID_RESTORE_TIME, INVALID_EXPORT_TIME -> ErrorCode.OUTSIDE_WINDOW;
            case CONDITIONAL_CHECK_FAILED -> ErrorCode.CONDITIONAL_CHECK_FAILED;
            case TRANSACTION_CONFLICT -> ErrorCode.TRANSACTION_CONFLICT;
            case TRANSACTION_CANCELED -> ErrorCode.TRANSACTION_CANCELED;
            case TRANSACTION_IN_PROGRESS -> ErrorCode.TRANSACTION_IN_PROGRESS;
            case IDEMPOTENT_PARAMETER_MISMATCH, EXPORT_CONFLICT, IMPORT_CONFLICT -> ErrorCode.TOKEN_MISMATCH;
            case DUPLICATE_ITEM -> ErrorCode.DUPLICATE_ITEM;
            case ITEM_COLLECTION_SIZE_LIMIT_EXCEEDED -> ErrorCode.ITEM_COLLECTION_SIZE_LIMIT_EXCEEDED;
            case LIMIT_EXCEEDED -> ErrorCode.LIMIT_EXCEEDED;
            case TRIMMED_DATA_ACCESS -> ErrorCode.TRIMMED;
            case EXPIRED_ITERATOR -> ErrorCode.ITERATOR_EXPIRED;
            case THROTTLING, PROVISIONED_THROUGHPUT_EXCEEDED, REQUEST_LIMIT_EXCEEDED -> ErrorCode.THROTTLED;
            case UNKNOWN_OPERATION -> ErrorCode.NOT_SUPPORTED;
            case SERVICE_UNAVAILABLE -> ErrorCode.UNAVAILABLE;
            case INTERNAL -> ErrorCode.INTERNAL;
            case ACCESS_DENIED,
                    MISSING_AUTHENTICATION_TOKEN,
                    INCOMPLETE_SIGNATURE,
                    INVALID_SIGNATURE,
                    UNRECOGNIZED_CLIENT,
                    EXPIRED_TOKEN -> ErrorCode.ACCESS_DENIED;
            case SERIALIZATION, VALIDATION -> ErrorCode.VALIDATION;
        };
    }

    public ErrorType type() {
        return type;
    }

    /** The code by which a store names the failure; it travels in a header, so that nothing is lost on the way. */
    public ErrorCode code() {
        return code;
    }

    /** What the answer says, or null if it says nothing but the type. */
    public @Nullable String text() {
        return text;
    }

    /** The item whose condition failed, if the request asked for it. */
    public @Nullable Item item() {
        return item;
    }

    /** Why a transaction was not done, a reason for each of its parts; empty for other failures. */
    public List<CancellationReason> reasons() {
        return reasons;
    }

    /** Which capacity the request lacked, or null. */
    public @Nullable Throttling throttling() {
        return throttling;
    }
}
