package io.partita.engine.remote.error;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.Locale;
import javax.net.ssl.SSLException;
import org.apache.hc.core5.http.ConnectionRequestTimeoutException;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsServiceException;

/**
 * A request that failed, and what that means for its caller.
 *
 * @param endpoint as a person would name it, for instance its address
 * @param failure what the SDK threw
 * @param sent whether a part of the request's body may have left
 * @param ending why the client closed the connection, or null if it did not
 * @param reasonToStop why the caller waits no longer, or null
 */
public record FailedAttempt(
        String endpoint,
        RuntimeException failure,
        boolean sent,
        @Nullable Ending ending,
        @Nullable RuntimeException reasonToStop) {
    private static final String WAYS_TO_GIVE_CREDENTIALS =
            "give user and password (access key and secret) or a profile, or set AWS_ACCESS_KEY_ID and"
                    + " AWS_SECRET_ACCESS_KEY, or the system properties aws.accessKeyId and aws.secretAccessKey";

    private static final String MAYBE_DONE = "; the write may or may not have been done";

    /** Why the client ends a request. */
    public enum Ending {
        STOPPED,
        TIMED_OUT,
        SILENT
    }

    /** What another attempt could change. A write with an unknown outcome gets none, whatever its kind. */
    public enum Kind {
        /** Nothing. */
        FINAL,
        /** It may succeed after a pause. */
        THROTTLED,
        /** A node of a cluster says that it cannot answer now. */
        UNAVAILABLE,
        /** The endpoint, or a gateway before it, reports a fault that may pass. */
        FAULTY,
        /** The connection was refused or lost. */
        BROKEN,
        /** The node has not answered in its time; only another one may. */
        SILENT
    }

    /** Whether the endpoint itself has answered. */
    public boolean isOwnAnswer() {
        return failure instanceof AwsServiceException answer && ServiceErrors.isOwn(answer);
    }

    public Kind kind() {
        if (failure instanceof AwsServiceException answer) {
            return ServiceErrors.kind(answer);
        } else if (reasonToStop != null || lacksCredentials()) {
            return Kind.FINAL;
        }
        return ending != null || (sent && isCausedBy(failure, SocketTimeoutException.class))
                ? Kind.SILENT
                : Kind.BROKEN;
    }

    /** The failure for the caller of a read or of a write. */
    public StoreException asFailure(boolean writes) {
        StoreException known = ofRead();
        return writes && sent && !isOwnAnswer()
                ? new StoreException(ErrorCode.UNKNOWN_OUTCOME, known.getMessage() + MAYBE_DONE, failure)
                : known;
    }

    private StoreException ofRead() {
        if (failure instanceof AwsServiceException answer) {
            return ServiceErrors.of(answer);
        } else if (reasonToStop != null) {
            return CallLimit.stopped(reasonToStop);
        } else if (lacksCredentials()) {
            String cure = failure instanceof NoCredentials ? failure.getMessage() : WAYS_TO_GIVE_CREDENTIALS;
            return new StoreException(
                    ErrorCode.ACCESS_DENIED, "there are no credentials for " + endpoint + "; " + cure, failure);
        }
        return new StoreException(ErrorCode.UNAVAILABLE, sent ? lost() : notReached(), failure);
    }

    /** The SDK has no class of its own for it. */
    private boolean lacksCredentials() {
        String text = text(failure);
        return failure instanceof NoCredentials
                || text.contains("unable to load credentials")
                || text.contains("profile file contained no credentials");
    }

    private String notReached() {
        if (ending == Ending.SILENT) {
            return endpoint + " does not answer; check that the server runs, or raise silenceTimeout if it is busy";
        } else if (ending == Ending.TIMED_OUT || isCausedBy(failure, ConnectionRequestTimeoutException.class)) {
            return "no connection to " + endpoint
                    + " within requestTimeout; check that the server runs, or raise maxConnections if all are in use";
        } else if (isCausedBy(failure, SSLException.class)) {
            return "no TLS connection to " + endpoint + ": " + root(failure)
                    + "; check that the server speaks TLS there, and that the trust store has its authority";
        } else if (isCausedBy(failure, UnknownHostException.class)) {
            return "no connection to " + endpoint + ": the host is not known; check its name, or the region";
        }
        return "no connection to " + endpoint + ": " + root(failure)
                + "; check that the server runs, and that host and port are right";
    }

    private String lost() {
        if (ending == Ending.SILENT) {
            return endpoint + " does not answer; silenceTimeout says how long the driver waits";
        } else if (kind() == Kind.SILENT) {
            return "no answer from " + endpoint + " in time; requestTimeout bounds how long to wait for one";
        }
        return "the connection to " + endpoint + " was lost: " + root(failure);
    }

    private static String root(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root.getMessage() == null ? root.getClass().getSimpleName() : root.getMessage();
    }

    private static String text(Throwable failure) {
        return String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT);
    }

    private static boolean isCausedBy(Throwable failure, Class<? extends Throwable> type) {
        for (Throwable at = failure; at != null; at = at.getCause()) {
            if (type.isInstance(at)) {
                return true;
            }
        }
        return false;
    }
}
