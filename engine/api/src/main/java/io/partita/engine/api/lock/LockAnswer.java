package io.partita.engine.api.lock;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import java.util.List;

/**
 * What has come of a {@link LockRequest}.
 *
 * @param held how many of its locks the owner has, from the first on
 * @param homes the replica sets that were asked
 * @param waits only for the step WAITS
 */
public record LockAnswer(int held, Obstacle obstacle, List<Integer> homes, List<Wait> waits) {
    /** Why the owner lacks the next lock. */
    public enum Obstacle {
        NONE,
        TAKEN,
        /** The lock is still taken after {@link LockRequest#WAIT}. */
        WAITED,
        /** The owner is the one victim of a cycle, and has to end its locks. */
        DEADLOCK,
        /** The memory for locks is used up. */
        FULL,
        /** The lock cannot be decided yet, because its leader is about to change, or its leader or home has just changed. */
        RECOVERING,
        /** The owner has its locks, but the item of a kept one exists, and may have holders too. */
        ITEM
    }

    /** One owner waits for a lock that another one holds. */
    public record Wait(String waiter, String holder) {}

    public static LockAnswer of(int held, Obstacle obstacle) {
        return new LockAnswer(held, obstacle, List.of(), List.of());
    }

    public byte[] encode() {
        ByteWriter writer = new ByteWriter(32);
        writer.writeVariable(held);
        writer.writeString(obstacle.name());
        writer.writeVariable(homes.size());
        homes.forEach(writer::writeVariable);
        writer.writeVariable(waits.size());
        for (Wait wait : waits) {
            writer.writeString(wait.waiter());
            writer.writeString(wait.holder());
        }
        return writer.toByteArray();
    }

    public static LockAnswer decode(byte[] bytes) {
        ByteReader reader = new ByteReader(bytes, 0, bytes.length, "An answer about locks");
        LockAnswer answer = new LockAnswer(
                reader.readVariableInt(),
                LockRequest.constant(Obstacle.class, reader),
                reader.readList(ByteReader::readVariableInt),
                reader.readList(each -> new Wait(each.readString(), each.readString())));
        reader.checkEnd();
        return answer;
    }
}
