package io.partita.engine.api.lock;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import java.time.Duration;
import java.util.List;

/**
 * One step of the owner of some locks. Each may be repeated, and starts the owner's lease again wherever it arrives.
 *
 * @param owner a text that no other client can guess
 * @param homes for RENEW and END, all that the answers have named; none if an answer was lost
 */
public record LockRequest(Step step, String owner, List<Lock> locks, List<Integer> homes) {
    /** How long the locks of a silent owner last. */
    public static final Duration LEASE = Duration.ofSeconds(10);

    /** How long a new leader grants kept locks only to those who reclaim them. */
    public static final Duration GRACE = Duration.ofSeconds(2);

    /** The longest wait of one request. */
    public static final Duration WAIT = Duration.ofMillis(100);

    public static final int MOST_LOCKS = 500;

    private static final int LONGEST_OWNER = 100;

    /** What is asked. Only the steps that take locks need a permission. */
    public enum Step {
        /** Takes locks in their order, up to the first one that would have to wait. */
        TRY,
        /** Joins the queue of one lock, and waits for a while. The owner keeps its place until it has the lock or releases it. */
        AWAIT,
        /** The same without the wait. */
        POLL,
        /** The same for an owner that has waited long: it passes the queue if no holder is in its way, and otherwise looks for a deadlock. */
        INSIST,
        /** Counts the first locks that the owner still holds. */
        CHECK,
        /** As CHECK, for kept locks. In its grace period, a new leader grants them again. */
        RECLAIM,
        /** Asks whether a kept lock has the item of this lock, and conflicts with it. Only nodes may ask. */
        FIND,
        RELEASE,
        /** Counts the kept locks of the owner. */
        RENEW,
        /** Releases all locks of the owner. */
        END,
        /** Asks a replica set which owners wait for which. Only nodes may ask. */
        WAITS,

        /** Gives a replica set the locks of rows that are moving to it. Only nodes may ask. */
        INHERIT;

        public boolean queues() {
            return this == AWAIT || this == POLL || this == INSIST;
        }

        public boolean takes() {
            return this == TRY || this == RECLAIM || queues();
        }
    }

    public LockRequest {
        locks = List.copyOf(locks);
        homes = List.copyOf(homes);
        if (owner.isEmpty()
                || owner.length() > LONGEST_OWNER
                || locks.size() > MOST_LOCKS
                || (step.queues() && locks.size() != 1)) {
            throw new IllegalArgumentException("A request for locks has an owner of 1 to " + LONGEST_OWNER
                    + " characters and at most " + MOST_LOCKS + " locks, and waits for exactly one");
        }
    }

    /** Another request of the same owner. */
    public LockRequest with(Step otherStep, List<Lock> otherLocks) {
        return new LockRequest(otherStep, owner, otherLocks, homes);
    }

    public byte[] encode() {
        ByteWriter writer = new ByteWriter(256);
        writer.writeString(step.name());
        writer.writeString(owner);
        writer.writeVariable(locks.size());
        locks.forEach(lock -> lock.write(writer));
        writer.writeVariable(homes.size());
        homes.forEach(writer::writeVariable);
        return writer.toByteArray();
    }

    /** Fails with CORRUPTION unless the bytes are exactly one request. */
    public static LockRequest decode(byte[] bytes) {
        ByteReader reader = new ByteReader(bytes, 0, bytes.length, "A request for locks");
        try {
            LockRequest request = new LockRequest(
                    constant(Step.class, reader),
                    reader.readString(),
                    reader.readList(Lock::read),
                    reader.readList(ByteReader::readVariableInt));
            reader.checkEnd();
            return request;
        } catch (IllegalArgumentException beyondBounds) {
            throw reader.corrupt(String.valueOf(beyondBounds.getMessage()));
        }
    }

    /** Reads a constant by its name, and fails with CORRUPTION for an unknown one. */
    public static <E extends Enum<E>> E constant(Class<E> type, ByteReader reader) {
        return constant(type, reader.readString(), reader);
    }

    static <E extends Enum<E>> E constant(Class<E> type, String name, ByteReader reader) {
        try {
            return Enum.valueOf(type, name);
        } catch (IllegalArgumentException unknown) {
            throw reader.corrupt("it has an unknown " + type.getSimpleName());
        }
    }
}
