package io.partita.engine.consensus;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import java.nio.ByteBuffer;
import java.util.List;

/** The commands of an entry of the log, encoded each: their number, and of each its length and bytes. JRaft has a checksum around it. */
final class EntryEncoding {
    private EntryEncoding() {}

    static ByteBuffer encode(List<RaftProposal> proposals) {
        ByteWriter writer = new ByteWriter(0);
        writer.writeList(proposals.stream().map(RaftProposal::command).toList());
        return ByteBuffer.wrap(writer.toByteArray());
    }

    /** @throws io.partita.engine.api.error.StoreException CORRUPTION if the bytes are something else */
    static List<byte[]> decode(ByteBuffer data) {
        byte[] bytes = new byte[data.remaining()];
        data.duplicate().get(bytes);
        ByteReader reader = new ByteReader(bytes, 0, bytes.length, "An entry of the log");
        List<byte[]> commands = reader.readList();
        reader.checkEnd();
        return commands;
    }
}
