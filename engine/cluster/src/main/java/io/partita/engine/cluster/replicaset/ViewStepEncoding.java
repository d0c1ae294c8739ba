package io.partita.engine.cluster.replicaset;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.partitions.keyspace.KeyRanges;
import io.partita.engine.partitions.replicaset.ViewStep;
import io.partita.engine.partitions.replicaset.WritePauses;
import java.time.Duration;
import java.util.List;

/** Steps of views as bytes: the id, the kind, and the other parts in the order of their declaration. Durations are milliseconds. */
final class ViewStepEncoding {

    private static final int OPEN = 0;
    private static final int SETTLE = 1;
    private static final int SEAL = 2;
    private static final int RENEW = 3;
    private static final int RELEASE = 4;
    private static final int RESUME = 5;
    private static final int OPEN_WITHOUT_PAUSE = 6;
    private static final int MARK = 7;
    private static final int CHECK_MARK = 8;

    private static final List<ViewStep.Basis> BASES = List.of(
            ViewStep.Basis.COMMIT_TIME,
            ViewStep.Basis.OWN_MOMENT,
            ViewStep.Basis.COMMON_MOMENT,
            ViewStep.Basis.MARKED_MOMENT);

    private ViewStepEncoding() {}

    static void write(ByteWriter writer, ViewStep step) {
        writer.writeSigned(step.id());
        if (step instanceof ViewStep.Open open) {
            writeOpen(writer, open);
        } else if (step instanceof ViewStep.Mark mark) {
            writer.writeByte(MARK);
            writer.writeVariable(mark.time());
            writer.writeVariable(mark.replicaSetIds().size());
            mark.replicaSetIds().forEach(writer::writeVariable);
        } else if (step instanceof ViewStep.CheckMark) {
            writer.writeByte(CHECK_MARK);
        } else if (step instanceof ViewStep.Settle settle) {
            writer.writeByte(SETTLE);
            writer.writeVariable(settle.time());
            writer.writeVariable(settle.indexedTables().size());
            settle.indexedTables().forEach(writer::writeVariable);
            writer.writeByte(settle.seals() ? 1 : 0);
        } else if (step instanceof ViewStep.Seal) {
            writer.writeByte(SEAL);
        } else if (step instanceof ViewStep.Renew) {
            writer.writeByte(RENEW);
        } else if (step instanceof ViewStep.Release) {
            writer.writeByte(RELEASE);
        } else if (step instanceof ViewStep.Resume) {
            writer.writeByte(RESUME);
        }
    }

    private static void writeOpen(ByteWriter writer, ViewStep.Open open) {
        WritePauses.Turn turn = open.turn();
        writer.writeByte(turn == null ? OPEN_WITHOUT_PAUSE : OPEN);
        if (turn != null) {
            writer.writeVariable(turn.overtaken());
            writer.writeSigned(turn.begunMillis());
        }
        open.ranges().write(writer);
        writer.writeByte(BASES.indexOf(open.basis()));
        writer.writeVariable(open.maxAge().toMillis());
        writer.writeVariable(open.lease().toMillis());
    }

    static ViewStep read(ByteReader reader) {
        long id = reader.readSignedLong();
        int kind = reader.readByte();
        return switch (kind) {
            case OPEN, OPEN_WITHOUT_PAUSE ->
                new ViewStep.Open(
                        id,
                        kind == OPEN
                                ? new WritePauses.Turn(reader.readVariableInt(), reader.readSignedLong(), id)
                                : null,
                        KeyRanges.read(reader),
                        readBasis(reader),
                        Duration.ofMillis(reader.readVariableInt()),
                        Duration.ofMillis(reader.readVariableInt()));
            case SETTLE ->
                new ViewStep.Settle(
                        id, reader.readVariableLong(), reader.readList(ByteReader::readVariableInt), reader.readFlag());
            case MARK -> new ViewStep.Mark(id, reader.readVariableLong(), reader.readList(ByteReader::readVariableInt));
            case CHECK_MARK -> new ViewStep.CheckMark(id);
            case SEAL -> new ViewStep.Seal(id);
            case RENEW -> new ViewStep.Renew(id);
            case RELEASE -> new ViewStep.Release(id);
            case RESUME -> new ViewStep.Resume(id);
            default -> throw reader.corrupt("no step of a view is of the kind " + kind);
        };
    }

    private static ViewStep.Basis readBasis(ByteReader reader) {
        int code = reader.readByte();
        if (code < 0 || code >= BASES.size()) {
            throw reader.corrupt("no basis of a snapshot has the code " + code);
        }
        return BASES.get(code);
    }
}
