package io.partita.engine.cluster.discovery;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import java.util.Map;
import java.util.TreeMap;

/**
 * How busy a node is, and with what.
 *
 * @param processorPercent of its whole machine, in the last seconds
 * @param requests how often its router has asked each replica set in that time
 */
public record NodeUsage(int processorPercent, Map<Integer, Long> requests) {

    public static final NodeUsage IDLE = new NodeUsage(0, Map.of());

    byte[] encode() {
        ByteWriter writer = new ByteWriter(Long.BYTES * (1 + requests.size()));
        writer.writeVariable(processorPercent);
        writer.writeVariable(requests.size());
        requests.forEach((id, count) -> {
            writer.writeVariable(id);
            writer.writeVariable(count);
        });
        return writer.toByteArray();
    }

    static NodeUsage decode(byte[] bytes) {
        ByteReader reader = new ByteReader(bytes, 0, bytes.length, "The usage of a node");
        NodeUsage usage = new NodeUsage(reader.readVariableInt(), new TreeMap<>());
        for (int i = reader.readCount(); i > 0; i--) {
            usage.requests.put(reader.readVariableInt(), reader.readVariableLong());
        }
        reader.checkEnd();
        return usage;
    }
}
