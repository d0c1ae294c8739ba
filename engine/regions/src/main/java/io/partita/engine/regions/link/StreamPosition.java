package io.partita.engine.regions.link;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import java.util.List;

/**
 * How far a stream has been delivered. The order of its records does not matter, so one time serves all shards.
 *
 * @param through every record up to this time was delivered
 * @param unfinished the shards that may have later records, beside those after the last
 * @param lastShard the id of the newest shard that is known
 */
record StreamPosition(long through, List<String> unfinished, String lastShard) {
    static final StreamPosition NONE = new StreamPosition(0, List.of(), "");

    void write(ByteWriter writer) {
        writer.writeVariable(through);
        writer.writeVariable(unfinished.size());
        unfinished.forEach(writer::writeString);
        writer.writeString(lastShard);
    }

    static StreamPosition read(ByteReader reader) {
        return new StreamPosition(
                reader.readVariableLong(), reader.readList(ByteReader::readString), reader.readString());
    }
}
