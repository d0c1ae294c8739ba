package io.partita.engine.cluster.replicaset;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.consensus.encoding.AnswerEncoding;
import io.partita.engine.consensus.encoding.ResultEncoding;
import io.partita.engine.partitions.command.Result;
import java.util.List;

/**
 * What came of commands, in their order, as far as it fits into an answer: a ticket for the rest, their number, and of each
 * length and bytes.
 *
 * @param ticket what to ask for the rest with, or {@link #NO_REST}
 */
record ResultList(List<AnswerEncoding<Result>> results, long ticket) {
    static final long NO_REST = 0;
    private static final int TICKET_BYTES = 10;

    static byte[] encode(List<byte[]> results, long ticket) {
        ByteWriter writer = new ByteWriter(TICKET_BYTES);
        writer.writeVariable(ticket);
        writer.writeList(results);
        return writer.toByteArray();
    }

    static ResultList decode(byte[] bytes) {
        ByteReader reader = new ByteReader(bytes, 0, bytes.length, "A list of results");
        long ticket = reader.readVariableLong();
        List<AnswerEncoding<Result>> results =
                reader.readList().stream().map(ResultEncoding::decode).toList();
        reader.checkEnd();
        return new ResultList(results, ticket);
    }
}
