package io.partita.engine.api.activity;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A question or an order to the registry of sessions.
 *
 * @param session the number of the session to cancel or to end
 * @param locks whose holders are wanted
 * @param user limits the request to the sessions of this user, or null for all. The server sets it, whatever the client has sent
 */
public record ActivityRequest(
        Step step, int session, List<Lock> locks, @Nullable String user) {
    /** What is asked. */
    public enum Step {
        SESSIONS,
        LOCKS,
        STATEMENTS,
        /** Asks for the sessions that stand in the way of some locks. Those of other users show only their numbers. */
        HOLDERS,
        /** Forgets the totals of statements. */
        RESET,
        CANCEL,
        END;

        public boolean isOrder() {
            return this == RESET || this == CANCEL || this == END;
        }
    }

    public static ActivityRequest of(Step step) {
        return new ActivityRequest(step, 0, List.of(), null);
    }

    public ActivityRequest limitedTo(@Nullable String only) {
        return new ActivityRequest(step, session, locks, only);
    }

    public ActivityRequest withLocks(List<Lock> others) {
        return new ActivityRequest(step, session, others, user);
    }

    /** Whether it reaches the sessions and statements of a user. */
    public boolean covers(String owner) {
        return user == null || user.equals(owner);
    }

    public byte[] encode() {
        ByteWriter writer = new ByteWriter(64);
        writer.writeString(step.name());
        writer.writeSigned(session);
        writer.writeList(locks.stream().map(Lock::encode).toList());
        writer.writeByte(user == null ? 0 : 1);
        if (user != null) {
            writer.writeString(user);
        }
        return writer.toByteArray();
    }

    /** Fails with CORRUPTION unless the bytes are exactly one request. */
    public static ActivityRequest decode(byte[] bytes) {
        ByteReader reader = new ByteReader(bytes, 0, bytes.length, "A request about sessions");
        ActivityRequest request = new ActivityRequest(
                LockRequest.constant(Step.class, reader),
                reader.readSignedInt(),
                reader.readList().stream().map(Lock::decode).toList(),
                reader.readFlag() ? reader.readString() : null);
        reader.checkEnd();
        if (request.locks().size() > LockRequest.MOST_LOCKS) {
            throw reader.corrupt("it has too many locks");
        }
        return request;
    }
}
