package io.partita.engine.regions.link;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.api.region.RegionReplica;
import io.partita.engine.regions.definition.GlobalTable;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What is stored of a link, so that any node can go on with it or report on it.
 *
 * @param generation names the table in the other region and the members. If it changes, all items are sent again
 * @param copyFrom where the copy of all items goes on, or null if it is done
 * @param caughtUp when the other region last had every change
 * @param problem empty if there is none
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record LinkCheckpoint(
        String generation,
        byte @Nullable [] copyFrom,
        StreamPosition position,
        long conflicts,
        Instant caughtUp,
        Instant saved,
        String problem) {
    /** An idle link is saved this often. */
    static final Duration IDLE = Duration.ofSeconds(10);

    static LinkCheckpoint first(Instant now) {
        return new LinkCheckpoint("", new byte[0], StreamPosition.NONE, 0, now, now, "");
    }

    /** The time up to which the other region has every change. */
    public long through() {
        return copyFrom == null ? position.through() : 0;
    }

    /** If the checkpoint is overdue, the link has stood still since. */
    public RegionReplica report(String region, Instant now) {
        boolean isOverdue = Duration.between(saved, now).compareTo(IDLE.multipliedBy(2)) > 0;
        Duration lag = Duration.between(caughtUp, isOverdue || !problem.isEmpty() ? now : saved);
        RegionReplica.State state = !problem.isEmpty()
                ? RegionReplica.State.STALLED
                : copyFrom == null ? RegionReplica.State.ACTIVE : RegionReplica.State.COPYING;
        return new RegionReplica(
                region, state, lag.isNegative() ? Duration.ZERO : lag, conflicts, problem.isEmpty() ? null : problem);
    }

    byte[] encode() {
        ByteWriter writer = new ByteWriter(256);
        writer.writeByte(GlobalTable.VERSION);
        writer.writeString(generation);
        writer.writeList(copyFrom == null ? List.of() : List.of(copyFrom));
        position.write(writer);
        writer.writeVariable(conflicts);
        writer.writeSigned(caughtUp.toEpochMilli());
        writer.writeSigned(saved.toEpochMilli());
        writer.writeString(problem);
        return writer.toByteArray();
    }

    static LinkCheckpoint decode(byte[] row) {
        ByteReader reader = GlobalTable.reader(row);
        return new LinkCheckpoint(
                reader.readString(),
                reader.readList().stream().findFirst().orElse(null),
                StreamPosition.read(reader),
                reader.readVariableLong(),
                Instant.ofEpochMilli(reader.readSignedLong()),
                Instant.ofEpochMilli(reader.readSignedLong()),
                reader.readString());
    }
}
