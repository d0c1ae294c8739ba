package io.partita.engine.cluster.replicaset;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.encoding.PathEncoding;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.request.SearchRequest;
import io.partita.engine.api.request.SearchResponse;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableDescription.IndexDescription;
import io.partita.engine.partitions.command.encoding.ConditionEncoding;
import io.partita.engine.partitions.keyspace.KeyRanges;
import io.partita.engine.partitions.partition.vectors.RangeSearch;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/** Searches of vector indexes, their answers, and the states of these indexes as bytes. */
final class SearchEncoding {

    private static final int ROOM = 1_024;

    private SearchEncoding() {}

    static void write(ByteWriter writer, RangeSearch search) {
        SearchRequest request = search.request();
        writer.writeVariable(search.table());
        search.ranges().write(writer);
        writer.writeString(request.table());
        writer.writeString(request.index());
        ByteBuffer vector = ByteBuffer.allocate(request.vector().length * Float.BYTES);
        vector.asFloatBuffer().put(request.vector());
        writer.writeBytes(vector.array());
        writer.writeVariable(request.limit());
        writer.writeVariable(request.candidates());
        writer.writeByte(request.condition() == null ? 0 : 1);
        if (request.condition() != null) {
            ConditionEncoding.write(writer, request.condition());
        }
        PathEncoding.writePaths(writer, request.projection().paths());
    }

    static RangeSearch readSearch(ByteReader reader) {
        return new RangeSearch(
                reader.readVariableInt(),
                KeyRanges.read(reader),
                new SearchRequest(
                        reader.readString(),
                        reader.readString(),
                        floats(reader.readBytes()),
                        reader.readVariableInt(),
                        reader.readVariableInt(),
                        reader.readFlag() ? ConditionEncoding.read(reader) : null,
                        new Projection(PathEncoding.readPaths(reader), false)));
    }

    private static float[] floats(byte[] bytes) {
        float[] floats = new float[bytes.length / Float.BYTES];
        ByteBuffer.wrap(bytes).asFloatBuffer().get(floats);
        return floats;
    }

    static byte[] encode(SearchResponse response) {
        ByteWriter writer = new ByteWriter(ROOM);
        writer.writeVariable(response.matches().size());
        for (SearchResponse.Match match : response.matches()) {
            writer.writeBytes(ItemEncoding.encode(match.item()));
            writer.writeSigned(Double.doubleToRawLongBits(match.score()));
        }
        writer.writeVariable(response.bytes());
        writer.writeByte(response.isBackfilling() ? 1 : 0);
        return writer.toByteArray();
    }

    static SearchResponse decodeResponse(byte[] bytes) {
        ByteReader reader = new ByteReader(bytes, 0, bytes.length, "The answer to a search");
        SearchResponse response = new SearchResponse(
                reader.readList(each -> new SearchResponse.Match(
                        ItemEncoding.decode(each.readBytes()), Double.longBitsToDouble(each.readSignedLong()))),
                reader.readVariableLong(),
                reader.readFlag());
        reader.checkEnd();
        return response;
    }

    static byte[] encode(Map<String, IndexDescription> states) {
        ByteWriter writer = new ByteWriter(ROOM);
        writer.writeVariable(states.size());
        states.forEach((index, state) -> {
            writer.writeString(index);
            writer.writeByte(state.status() == TableDescription.Status.CREATING ? 1 : 0);
            writer.writeVariable(state.size().items());
            writer.writeVariable(state.size().bytes());
        });
        return writer.toByteArray();
    }

    static Map<String, IndexDescription> decodeStates(byte[] bytes) {
        ByteReader reader = new ByteReader(bytes, 0, bytes.length, "The states of vector indexes");
        Map<String, IndexDescription> states = new HashMap<>();
        for (int left = reader.readCount(); left > 0; left--) {
            states.put(
                    reader.readString(),
                    new IndexDescription(
                            reader.readFlag() ? TableDescription.Status.CREATING : TableDescription.Status.ACTIVE,
                            new TableDescription.Size(reader.readVariableLong(), reader.readVariableLong())));
        }
        reader.checkEnd();
        return states;
    }
}
