package io.partita.engine.consensus.encoding;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.api.encoding.PathEncoding;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.reduction.Reducer;
import io.partita.engine.partitions.command.encoding.ConditionEncoding;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.partitions.partition.pages.PageRequest;
import io.partita.engine.partitions.partition.pages.PageRequest.Bounds;
import io.partita.engine.partitions.partition.pages.PageRequest.Evaluation;
import java.util.List;

/**
 * What to read for a page.
 *
 * <pre>
 * flags        1 byte
 * keyspace     see {@link KeyspaceEncoding}
 * ranges       their number, if there are several; of each, length and bytes of its first key, and of the one behind its last
 * bounds       entries, bytes
 * projection   number of paths, and each
 * filter       condition, if there is one
 * fetch from   keyspace, if there is one
 * reducer      length and bytes, if there is one
 * </pre>
 */
final class PageRequestEncoding {
    private static final int DESCENDING = 1;
    private static final int COUNT_ONLY = 2;
    private static final int WHOLE = 4;
    private static final int HAS_FILTER = 8;
    private static final int FETCHES = 16;
    private static final int REDUCES = 32;
    private static final int MERGES = 64;
    private static final int SKIPS_NULLS = 128;

    private PageRequestEncoding() {}

    static void write(ByteWriter writer, PageRequest request) {
        Evaluation evaluation = request.evaluation();
        writer.writeByte(flags(request));
        KeyspaceEncoding.write(writer, request.keyspace());
        if (request.ranges().size() > 1) {
            writer.writeVariable(request.ranges().size());
        }
        for (KeyRange range : request.ranges()) {
            writer.writeBytes(range.from());
            writer.writeBytes(range.to());
        }
        writer.writeSigned(request.bounds().entries());
        writer.writeSigned(request.bounds().bytes());
        PathEncoding.writePaths(writer, evaluation.projection().paths());
        if (evaluation.filter() != null) {
            ConditionEncoding.write(writer, evaluation.filter());
        }
        if (evaluation.fetchFrom() != null) {
            KeyspaceEncoding.write(writer, evaluation.fetchFrom());
        }
        if (evaluation.reducer() != null) {
            writer.writeBytes(evaluation.reducer().encoded());
        }
    }

    private static int flags(PageRequest request) {
        Evaluation evaluation = request.evaluation();
        return (request.descending() ? DESCENDING : 0)
                | (evaluation.countOnly() ? COUNT_ONLY : 0)
                | (evaluation.projection().whole() ? WHOLE : 0)
                | (evaluation.filter() != null ? HAS_FILTER : 0)
                | (evaluation.fetchFrom() != null ? FETCHES : 0)
                | (evaluation.reducer() != null ? REDUCES : 0)
                | (request.ranges().size() > 1 ? MERGES : 0)
                | (evaluation.skipsNulls() ? SKIPS_NULLS : 0);
    }

    static PageRequest read(ByteReader reader) {
        int flags = reader.readByte();

        Keyspace keyspace = KeyspaceEncoding.read(reader);
        List<KeyRange> ranges =
                (flags & MERGES) == 0 ? List.of(range(reader)) : reader.readList(PageRequestEncoding::range);
        Bounds bounds = new Bounds(reader.readSignedInt(), reader.readSignedLong());
        return new PageRequest(keyspace, ranges, (flags & DESCENDING) != 0, evaluation(flags, reader), bounds);
    }

    private static KeyRange range(ByteReader reader) {
        return new KeyRange(reader.readBytes(), reader.readBytes());
    }

    private static Evaluation evaluation(int flags, ByteReader reader) {
        List<Path> paths = PathEncoding.readPaths(reader);
        Condition filter = (flags & HAS_FILTER) == 0 ? null : ConditionEncoding.read(reader);
        Keyspace fetchFrom = (flags & FETCHES) == 0 ? null : KeyspaceEncoding.read(reader);
        Reducer reducer = (flags & REDUCES) == 0 ? null : Reducer.of(reader.readBytes());
        return new Evaluation(
                filter,
                new Projection(paths, (flags & WHOLE) != 0),
                (flags & COUNT_ONLY) != 0,
                fetchFrom,
                reducer,
                (flags & SKIPS_NULLS) != 0);
    }
}
