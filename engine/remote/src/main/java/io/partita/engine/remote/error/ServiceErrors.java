package io.partita.engine.remote.error;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.remote.value.EngineValues;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.services.dynamodb.model.BatchStatementError;
import software.amazon.awssdk.services.dynamodb.model.ConditionalCheckFailedException;
import software.amazon.awssdk.services.dynamodb.model.TransactionCanceledException;

/**
 * The errors that an endpoint answers.
 *
 * <p>Source: <a href="https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/Programming.Errors.html">Error
 * handling with DynamoDB</a>.
 */
public final class ServiceErrors {
    /** A Partita server says here which code it is if the protocol has no error of its own for it. */
    static final String CODE_HEADER = "x-partita-error";

    private static final int PROXY_AUTHENTICATION = 407;
    private static final int TOO_LARGE = 413;
    private static final int SERVER_ERROR = 500;

    private static final Map<String, ErrorCode> CODES = Map.ofEntries(
            Map.entry("ValidationException", ErrorCode.VALIDATION),
            Map.entry("SerializationException", ErrorCode.VALIDATION),
            Map.entry("ResourceNotFoundException", ErrorCode.RESOURCE_NOT_FOUND),
            Map.entry("TableNotFoundException", ErrorCode.RESOURCE_NOT_FOUND),
            Map.entry("IndexNotFoundException", ErrorCode.RESOURCE_NOT_FOUND),
            Map.entry("ResourceInUseException", ErrorCode.RESOURCE_IN_USE),
            Map.entry("TableInUseException", ErrorCode.RESOURCE_IN_USE),
            Map.entry("TableAlreadyExistsException", ErrorCode.RESOURCE_IN_USE),
            Map.entry("ConditionalCheckFailedException", ErrorCode.CONDITIONAL_CHECK_FAILED),
            Map.entry("ItemCollectionSizeLimitExceededException", ErrorCode.ITEM_COLLECTION_SIZE_LIMIT_EXCEEDED),
            Map.entry("LimitExceededException", ErrorCode.LIMIT_EXCEEDED),
            Map.entry("ProvisionedThroughputExceededException", ErrorCode.THROTTLED),
            Map.entry("ThrottlingException", ErrorCode.THROTTLED),
            Map.entry("RequestLimitExceeded", ErrorCode.THROTTLED),
            Map.entry("DuplicateItemException", ErrorCode.DUPLICATE_ITEM),
            Map.entry("TransactionConflictException", ErrorCode.TRANSACTION_CONFLICT),
            Map.entry("TransactionCanceledException", ErrorCode.TRANSACTION_CANCELED),
            Map.entry("TransactionInProgressException", ErrorCode.TRANSACTION_IN_PROGRESS),
            Map.entry("IdempotentParameterMismatchException", ErrorCode.TOKEN_MISMATCH),
            Map.entry("AccessDeniedException", ErrorCode.ACCESS_DENIED),
            Map.entry("UnrecognizedClientException", ErrorCode.ACCESS_DENIED),
            Map.entry("IncompleteSignatureException", ErrorCode.ACCESS_DENIED),
            Map.entry("InvalidSignatureException", ErrorCode.ACCESS_DENIED),
            Map.entry("MissingAuthenticationTokenException", ErrorCode.ACCESS_DENIED),
            Map.entry("MissingAuthenticationToken", ErrorCode.ACCESS_DENIED),
            Map.entry("ExpiredTokenException", ErrorCode.ACCESS_DENIED),
            Map.entry("UnknownOperationException", ErrorCode.NOT_SUPPORTED),
            Map.entry("BackupNotFoundException", ErrorCode.BACKUP_NOT_FOUND),
            Map.entry("ExportNotFoundException", ErrorCode.RESOURCE_NOT_FOUND),
            Map.entry("ImportNotFoundException", ErrorCode.RESOURCE_NOT_FOUND),
            Map.entry("GlobalTableNotFoundException", ErrorCode.RESOURCE_NOT_FOUND),
            Map.entry("ReplicaNotFoundException", ErrorCode.RESOURCE_NOT_FOUND),
            Map.entry("PolicyNotFoundException", ErrorCode.RESOURCE_NOT_FOUND),
            Map.entry("BackupInUseException", ErrorCode.BACKUP_IN_USE),
            Map.entry("GlobalTableAlreadyExistsException", ErrorCode.RESOURCE_IN_USE),
            Map.entry("ReplicaAlreadyExistsException", ErrorCode.RESOURCE_IN_USE),
            Map.entry("ExportConflictException", ErrorCode.TOKEN_MISMATCH),
            Map.entry("ImportConflictException", ErrorCode.TOKEN_MISMATCH),
            Map.entry("ReplicatedWriteConflictException", ErrorCode.TRANSACTION_CONFLICT),
            Map.entry("ContinuousBackupsUnavailableException", ErrorCode.NOT_SUPPORTED),
            Map.entry("PointInTimeRecoveryUnavailableException", ErrorCode.RECOVERY_OFF),
            Map.entry("InvalidExportTimeException", ErrorCode.OUTSIDE_WINDOW),
            Map.entry("InvalidRestoreTimeException", ErrorCode.OUTSIDE_WINDOW),
            Map.entry("ExpiredIteratorException", ErrorCode.ITERATOR_EXPIRED),
            Map.entry("TrimmedDataAccessException", ErrorCode.TRIMMED),
            Map.entry("RequestEntityTooLargeException", ErrorCode.VALIDATION),
            Map.entry("InvalidEndpointException", ErrorCode.UNAVAILABLE),
            Map.entry("ValidationError", ErrorCode.VALIDATION),
            Map.entry("RequestExpired", ErrorCode.ACCESS_DENIED),
            Map.entry("ServiceUnavailable", ErrorCode.UNAVAILABLE),
            Map.entry("ServiceUnavailableException", ErrorCode.UNAVAILABLE),
            Map.entry("InternalServerError", ErrorCode.UNAVAILABLE),
            Map.entry("InternalFailure", ErrorCode.UNAVAILABLE));

    private ServiceErrors() {}

    static StoreException of(AwsServiceException failure) {
        ErrorCode code = code(failure);
        if (code == ErrorCode.CONDITIONAL_CHECK_FAILED) {
            return StoreException.conditionFailed(item(failure));
        } else if (failure instanceof TransactionCanceledException cancelled && cancelled.hasCancellationReasons()) {
            return StoreException.cancelled(cancelled.cancellationReasons().stream()
                    .map(CancellationReasons::of)
                    .toList());
        }
        return new StoreException(code, message(failure), failure);
    }

    /** The error of one of several writes, of which a Partita server tells the very code. */
    public static StoreException of(BatchStatementError failure) {
        ErrorCode code = named(failure.codeAsString()).orElse(ErrorCode.INTERNAL);
        if (code == ErrorCode.CONDITIONAL_CHECK_FAILED) {
            return StoreException.conditionFailed(failure.hasItem() ? EngineValues.item(failure.item()) : null);
        }
        return new StoreException(code, String.valueOf(failure.message()));
    }

    /**
     * Whether the endpoint itself says what became of the request: a Partita server by its header, another endpoint by
     * a refusal that the protocol names. A status alone may be that of a gateway which has passed the request on.
     */
    static boolean isOwn(AwsServiceException failure) {
        return ofPartita(failure).isPresent()
                || (failure.statusCode() < SERVER_ERROR && CODES.containsKey(name(failure)))
                // No endpoint names an error for a request that is too large, and no gateway passes such a request on.
                || failure.statusCode() == TOO_LARGE;
    }

    /** Whether the endpoint knows the caller, whose policies do not allow the request. */
    public static boolean isDeniedByPolicy(StoreException failure) {
        return failure.getCause() instanceof AwsServiceException answer
                && name(answer).equals("AccessDeniedException");
    }

    static FailedAttempt.Kind kind(AwsServiceException failure) {
        return switch (code(failure)) {
            case THROTTLED, LIMIT_EXCEEDED, TRANSACTION_IN_PROGRESS -> FailedAttempt.Kind.THROTTLED;
            case UNAVAILABLE, MOVED -> isOwn(failure) ? FailedAttempt.Kind.UNAVAILABLE : FailedAttempt.Kind.FAULTY;
            case UNKNOWN_OUTCOME, INTERNAL -> FailedAttempt.Kind.FAULTY;
            // The SDK may correct its clock by such an answer, and another node may have a better clock.
            default -> failure.isClockSkewException() ? FailedAttempt.Kind.FAULTY : FailedAttempt.Kind.FINAL;
        };
    }

    private static ErrorCode code(AwsServiceException failure) {
        return ofPartita(failure).orElseGet(() -> CODES.getOrDefault(name(failure), byStatus(failure.statusCode())));
    }

    private static String name(AwsServiceException failure) {
        AwsErrorDetails details = failure.awsErrorDetails();
        return details == null || details.errorCode() == null ? "" : details.errorCode();
    }

    /** Without a name the body is not the server's, and lacks the item or the reasons that belong to the code. */
    private static Optional<ErrorCode> ofPartita(AwsServiceException failure) {
        return name(failure).isEmpty()
                ? Optional.empty()
                : header(failure, CODE_HEADER).flatMap(ServiceErrors::named);
    }

    private static Optional<String> header(AwsServiceException failure, String name) {
        return Optional.ofNullable(failure.awsErrorDetails())
                .map(AwsErrorDetails::sdkHttpResponse)
                .flatMap(response -> response.firstMatchingHeader(name));
    }

    /** The code of a name, if this release knows it. */
    public static Optional<ErrorCode> named(String name) {
        for (ErrorCode code : ErrorCode.values()) {
            if (code.name().equals(name)) {
                return Optional.of(code);
            }
        }
        return Optional.empty();
    }

    /** Of what is not known by its name, for instance the answer of a proxy. */
    private static ErrorCode byStatus(int status) {
        return switch (status) {
            case 401, 403, PROXY_AUTHENTICATION -> ErrorCode.ACCESS_DENIED;
            case 429 -> ErrorCode.THROTTLED;
            case TOO_LARGE -> ErrorCode.VALIDATION;
            default -> ErrorCode.UNAVAILABLE;
        };
    }

    /** In the words of the service, without what the SDK adds. */
    private static String message(AwsServiceException failure) {
        if (failure.statusCode() == PROXY_AUTHENTICATION) {
            return "the proxy wants to know who asks, and the user of the property proxy is not one of its; write"
                    + " http://user:password@host:port";
        }
        AwsErrorDetails details = failure.awsErrorDetails();
        String text = details == null ? null : details.errorMessage();
        String name = name(failure);
        if (name.isEmpty()) {
            return "the endpoint, or a gateway before it, answered with HTTP status " + failure.statusCode()
                    + (failure.statusCode() == TOO_LARGE
                            ? ": the request is too large"
                            : " and no error of the protocol");
        } else if (name.startsWith("MissingAuthenticationToken")) {
            return text
                    + "; give an access key as the properties user and password (its id and its secret), or a profile,"
                    + " or set credentialChain=local to use AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY";
        }
        String answer = "the endpoint answered " + name + " (HTTP status " + failure.statusCode() + ")";
        if (text == null || text.isEmpty()) {
            return answer;
        }
        return isOwn(failure) ? text : answer + ": " + text;
    }

    private static @Nullable Item item(AwsServiceException failure) {
        return failure instanceof ConditionalCheckFailedException failed && failed.hasItem()
                ? EngineValues.item(failed.item())
                : null;
    }
}
