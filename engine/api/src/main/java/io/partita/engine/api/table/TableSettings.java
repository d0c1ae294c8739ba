package io.partita.engine.api.table;

import io.partita.engine.api.capacity.CapacitySettings;
import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.capacity.ServiceQuotas;
import io.partita.engine.api.capacity.UnitRates;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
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
 * @param capacity later only {@code TableUpdate.ChangeCapacity} and {@code TableUpdate.Scale} change it
 * @param policies by the label of a stream, or {@link ResourcePolicy#OF_TABLE}; later only {@code TableUpdate.SetPolicy} changes them
 * @param replication a new table has none; only {@code TableUpdate.AddReplica} and {@code TableUpdate.DropReplica} change it
 * @param conversions only the engine knows them, and only {@code TableUpdate.Alter} adds one
 * @param vectorIndexes later only {@code TableUpdate.AddVectorIndex} and {@code TableUpdate.DropVectorIndex} change them
 */
public record TableSettings(
        @Nullable Throughput throughput,
        Map<String, Throughput> indexThroughput,
        boolean deletionProtected,
        boolean infrequentAccess,
        StreamSettings stream,
        CapacitySettings capacity,
        Map<String, ResourcePolicy> policies,
        Replication replication,
        ConversionHistory conversions,
        List<VectorIndex> vectorIndexes) {
    /** Paid for by the request, and nothing else. */
    public static final TableSettings DEFAULT = new TableSettings(null, Map.of(), false, false);

    public TableSettings {
        indexThroughput = Map.copyOf(indexThroughput);
        policies = Map.copyOf(policies);
        vectorIndexes = vectorIndexes.stream()
                .sorted(Comparator.comparing(VectorIndex::name))
                .toList();
    }

    /** Without vector indexes. */
    public TableSettings(
            @Nullable Throughput throughput,
            Map<String, Throughput> indexThroughput,
            boolean deletionProtected,
            boolean infrequentAccess,
            StreamSettings stream,
            CapacitySettings capacity,
            Map<String, ResourcePolicy> policies,
            Replication replication,
            ConversionHistory conversions) {
        this(
                throughput,
                indexThroughput,
                deletionProtected,
                infrequentAccess,
                stream,
                capacity,
                policies,
                replication,
                conversions,
                List.of());
    }

    /** Of a table that lies in one region. */
    public TableSettings(
            @Nullable Throughput throughput,
            Map<String, Throughput> indexThroughput,
            boolean deletionProtected,
            boolean infrequentAccess,
            StreamSettings stream,
            CapacitySettings capacity,
            Map<String, ResourcePolicy> policies) {
        this(
                throughput,
                indexThroughput,
                deletionProtected,
                infrequentAccess,
                stream,
                capacity,
                policies,
                Replication.NONE,
                ConversionHistory.NONE);
    }

    /** Without conversions. */
    public TableSettings(
            @Nullable Throughput throughput,
            Map<String, Throughput> indexThroughput,
            boolean deletionProtected,
            boolean infrequentAccess,
            StreamSettings stream,
            CapacitySettings capacity,
            Map<String, ResourcePolicy> policies,
            Replication replication) {
        this(
                throughput,
                indexThroughput,
                deletionProtected,
                infrequentAccess,
                stream,
                capacity,
                policies,
                replication,
                ConversionHistory.NONE);
    }

    /** Without a stream, further capacity settings or policies. */
    public TableSettings(
            @Nullable Throughput throughput,
            Map<String, Throughput> indexThroughput,
            boolean deletionProtected,
            boolean infrequentAccess) {
        this(
                throughput,
                indexThroughput,
                deletionProtected,
                infrequentAccess,
                StreamSettings.NONE,
                CapacitySettings.NONE,
                Map.of());
    }

    /** Provisioned units per second. */
    public record Throughput(long readUnits, long writeUnits, ThroughputChanges changes) {
        /** Units that were never changed. */
        public Throughput(long readUnits, long writeUnits) {
            this(readUnits, writeUnits, ThroughputChanges.NONE);
        }

        public UnitRates rates() {
            return new UnitRates(readUnits, writeUnits);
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
        return new TableSettings(
                newThroughput,
                ofIndexes,
                deletionProtected,
                infrequentAccess,
                stream,
                capacity,
                policies,
                replication,
                conversions,
                vectorIndexes);
    }

    public TableSettings withDeletionProtected(boolean newDeletionProtected) {
        return new TableSettings(
                throughput,
                indexThroughput,
                newDeletionProtected,
                infrequentAccess,
                stream,
                capacity,
                policies,
                replication,
                conversions,
                vectorIndexes);
    }

    public TableSettings withInfrequentAccess(boolean newInfrequentAccess) {
        return new TableSettings(
                throughput,
                indexThroughput,
                deletionProtected,
                newInfrequentAccess,
                stream,
                capacity,
                policies,
                replication,
                conversions,
                vectorIndexes);
    }

    public TableSettings withStream(StreamSettings newStream) {
        return new TableSettings(
                throughput,
                indexThroughput,
                deletionProtected,
                infrequentAccess,
                newStream,
                capacity,
                policies,
                replication,
                conversions,
                vectorIndexes);
    }

    public TableSettings withCapacity(CapacitySettings newCapacity) {
        return new TableSettings(
                throughput,
                indexThroughput,
                deletionProtected,
                infrequentAccess,
                stream,
                newCapacity,
                policies,
                replication,
                conversions,
                vectorIndexes);
    }

    public TableSettings withPolicies(Map<String, ResourcePolicy> newPolicies) {
        return new TableSettings(
                throughput,
                indexThroughput,
                deletionProtected,
                infrequentAccess,
                stream,
                capacity,
                newPolicies,
                replication,
                conversions,
                vectorIndexes);
    }

    public TableSettings withReplication(Replication newReplication) {
        return new TableSettings(
                throughput,
                indexThroughput,
                deletionProtected,
                infrequentAccess,
                stream,
                capacity,
                policies,
                newReplication,
                conversions,
                vectorIndexes);
    }

    public TableSettings withConversions(ConversionHistory newConversions) {
        return new TableSettings(
                throughput,
                indexThroughput,
                deletionProtected,
                infrequentAccess,
                stream,
                capacity,
                policies,
                replication,
                newConversions,
                vectorIndexes);
    }

    public TableSettings withVectorIndexes(List<VectorIndex> newIndexes) {
        return new TableSettings(
                throughput,
                indexThroughput,
                deletionProtected,
                infrequentAccess,
                stream,
                capacity,
                policies,
                replication,
                conversions,
                newIndexes);
    }

    /** The units of a global index or of {@link Dimension#TABLE}; null on demand. An index without units of its own has as many as its table. */
    public @Nullable Throughput throughputOf(String index) {
        return throughput == null || index.equals(Dimension.TABLE)
                ? throughput
                : indexThroughput.getOrDefault(index, throughput.units());
    }

    /** What a global index or {@link Dimension#TABLE} can take at once. It never falls. */
    public UnitRates warmOf(String index) {
        Throughput units = throughputOf(index);
        return capacity.warm()
                .getOrDefault(index, UnitRates.NONE)
                .max(units == null ? ServiceQuotas.ON_DEMAND : units.rates());
    }
}
