package io.partita.engine.api.table;

import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a table is told beside its shape.
 *
 * @param throughput what was provisioned, or null if the table is paid for by the request
 * @param indexThroughput what was provisioned for global indexes, by name; empty if throughput is null
 * @param deletionProtected whether the table refuses to be dropped
 * @param infrequentAccess whether it is of the class STANDARD_INFREQUENT_ACCESS
 * @param stream a new table may have one; later only {@code TableUpdate.SwitchStream} changes it
 */
public record TableSettings(
        @Nullable Throughput throughput,
        Map<String, Throughput> indexThroughput,
        boolean deletionProtected,
        boolean infrequentAccess,
        StreamSettings stream) {

    /** Paid for by the request, and nothing else. */
    public static final TableSettings DEFAULT = new TableSettings(null, Map.of(), false, false);

    public TableSettings {
        indexThroughput = Map.copyOf(indexThroughput);
    }

    /** Without a stream. */
    public TableSettings(
            @Nullable Throughput throughput,
            Map<String, Throughput> indexThroughput,
            boolean deletionProtected,
            boolean infrequentAccess) {
        this(throughput, indexThroughput, deletionProtected, infrequentAccess, StreamSettings.NONE);
    }

    /** Provisioned units per second; the store keeps them for its callers. */
    public record Throughput(long readUnits, long writeUnits, ThroughputChanges changes) {
        /** Units that were never changed. */
        public Throughput(long readUnits, long writeUnits) {
            this(readUnits, writeUnits, ThroughputChanges.NONE);
        }

        /** The same units without their history. */
        public Throughput units() {
            return new Throughput(readUnits, writeUnits);
        }

        /** The wanted units, with the history of these. One change can be both an increase and a decrease. */
        public Throughput changedTo(Throughput wanted, Instant time) {
            ThroughputChanges history = changes;
            if (wanted.readUnits > readUnits || wanted.writeUnits > writeUnits) {
                history = history.increased(time);
            }
            if (wanted.readUnits < readUnits || wanted.writeUnits < writeUnits) {
                history = history.decreased(time);
            }
            return new Throughput(wanted.readUnits, wanted.writeUnits, history);
        }
    }

    public TableSettings withThroughput(@Nullable Throughput newThroughput, Map<String, Throughput> ofIndexes) {
        return new TableSettings(newThroughput, ofIndexes, deletionProtected, infrequentAccess, stream);
    }

    public TableSettings withDeletionProtected(boolean newDeletionProtected) {
        return new TableSettings(throughput, indexThroughput, newDeletionProtected, infrequentAccess, stream);
    }

    public TableSettings withInfrequentAccess(boolean newInfrequentAccess) {
        return new TableSettings(throughput, indexThroughput, deletionProtected, newInfrequentAccess, stream);
    }

    public TableSettings withStream(StreamSettings newStream) {
        return new TableSettings(throughput, indexThroughput, deletionProtected, infrequentAccess, newStream);
    }
}
