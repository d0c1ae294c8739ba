package io.partita.engine.partitions.replicaset;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.partitions.keyspace.KeyRanges;
import java.util.List;

/**
 * What an optimistic read has relied on in one replica set.
 *
 * @param reads of ranges that the set hosts
 * @param sources of global indexes, wherever they are hosted, whose tables have partitions in the set
 */
public record ReadCheck(List<Read> reads, List<Source> sources) {
    /** Ranges that a replica has read after it had reached a position in the log. */
    public record Read(long since, KeyRanges ranges) {}

    /**
     * A table whose global indexes were read.
     *
     * @param since a position in the log up to which the indexes had the changes of the table before the check began
     * @param items the parts of the table that the reader expects in the set
     * @param entries what was read of the indexes
     */
    public record Source(int table, long since, KeyRanges items, KeyRanges entries) {}

    public void write(ByteWriter writer) {
        writer.writeVariable(reads.size());
        for (Read read : reads) {
            writer.writeVariable(read.since);
            read.ranges.write(writer);
        }
        writer.writeVariable(sources.size());
        for (Source source : sources) {
            writer.writeVariable(source.table);
            writer.writeVariable(source.since);
            source.items.write(writer);
            source.entries.write(writer);
        }
    }

    public static ReadCheck read(ByteReader reader) {
        return new ReadCheck(
                reader.readList(each -> new Read(each.readVariableLong(), KeyRanges.read(each))),
                reader.readList(each -> new Source(
                        each.readVariableInt(), each.readVariableLong(), KeyRanges.read(each), KeyRanges.read(each))));
    }
}
