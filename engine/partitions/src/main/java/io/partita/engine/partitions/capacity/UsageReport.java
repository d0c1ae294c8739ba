package io.partita.engine.partitions.capacity;

import io.partita.engine.api.capacity.Direction;
import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.api.encoding.ValueEncoding;
import io.partita.engine.partitions.keyspace.KeyPosition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What the clients of one node have used of a dimension since its last report. Every node gets every report and charges it to its own buckets, so each
 * has the balance of the whole cluster, a moment late. A lost report admits that much more.
 *
 * @param keyspace the id of the table or global index
 * @param partitions the units of {@code units} by a position within their partition; estimates if the node does not throttle
 */
record UsageReport(
        int table,
        int keyspace,
        Direction direction,
        double units,
        long refusals,
        Map<KeyPosition, Double> partitions,
        List<KeySketch.Use> keys) {

    /** Units travel in thousandths. */
    private static final double SCALE = 1000;

    /** Reports beyond this size come without their keys. */
    private static final int BYTES_WITH_KEYS = 256 << 10;

    private static final int OF_WRITES = 1;
    private static final int POSITIONS_WITH_KEYS = 2;

    static byte[] encode(List<UsageReport> reports) {
        ByteWriter writer = new ByteWriter(256);
        writer.writeVariable(reports.size());
        for (UsageReport report : reports) {
            writer.writeVariable(report.table);
            writer.writeVariable(report.keyspace);
            boolean hasKeys = report.partitions.keySet().stream().anyMatch(KeyPosition::hasKey);
            writer.writeByte(
                    (report.direction == Direction.WRITE ? OF_WRITES : 0) | (hasKeys ? POSITIONS_WITH_KEYS : 0));
            write(writer, report.units);
            writer.writeVariable(report.refusals);
            writer.writeVariable(report.partitions.size());
            report.partitions.forEach((at, units) -> {
                at.write(writer, hasKeys);
                write(writer, units);
            });
            List<KeySketch.Use> keys = writer.length() < BYTES_WITH_KEYS ? report.keys : List.of();
            writer.writeVariable(keys.size());
            for (KeySketch.Use use : keys) {
                ValueEncoding.write(writer, use.key());
                write(writer, use.units());
                writer.writeVariable(use.refusals());
            }
        }
        return writer.toByteArray();
    }

    private static void write(ByteWriter writer, double units) {
        writer.writeSigned(Math.round(units * SCALE));
    }

    /** @throws StoreException CORRUPTION if the bytes are something else */
    static List<UsageReport> decode(byte[] bytes) {
        ByteReader reader = new ByteReader(bytes, 0, bytes.length, "A report of used capacity");
        List<UsageReport> reports = new ArrayList<>();
        for (int count = reader.readCount(); count > 0; count--) {
            int table = reader.readVariableInt();
            int keyspace = reader.readVariableInt();
            int flags = reader.readByte();
            if ((flags & ~(OF_WRITES | POSITIONS_WITH_KEYS)) != 0) {
                throw reader.corrupt("its flags are " + flags);
            }
            reports.add(new UsageReport(
                    table,
                    keyspace,
                    (flags & OF_WRITES) != 0 ? Direction.WRITE : Direction.READ,
                    reader.readSignedLong() / SCALE,
                    reader.readVariableLong(),
                    partitions(reader, (flags & POSITIONS_WITH_KEYS) != 0),
                    keys(reader)));
        }
        reader.checkEnd();
        return reports;
    }

    private static Map<KeyPosition, Double> partitions(ByteReader reader, boolean hasKeys) {
        Map<KeyPosition, Double> partitions = new LinkedHashMap<>();
        for (int count = reader.readCount(); count > 0; count--) {
            partitions.put(KeyPosition.read(reader, hasKeys), reader.readSignedLong() / SCALE);
        }
        return partitions;
    }

    private static List<KeySketch.Use> keys(ByteReader reader) {
        List<KeySketch.Use> keys = new ArrayList<>();
        for (int count = reader.readCount(); count > 0; count--) {
            keys.add(new KeySketch.Use(
                    ValueEncoding.read(reader), reader.readSignedLong() / SCALE, reader.readVariableLong()));
        }
        return keys;
    }
}
