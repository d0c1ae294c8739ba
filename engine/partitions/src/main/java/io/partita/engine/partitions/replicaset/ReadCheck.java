package io.partita.engine.partitions.replicaset;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.partitions.keyspace.KeyRanges;
import java.util.ArrayList;
import java.util.List;

/**
 * What an optimistic read has relied on in one replica set.
 *
 * @param reads of ranges that the set hosts
 * @param sources of global indexes, wherever they are hosted, whose tables have partitions in the set
 * @param isShared whether it is of several reads. It then fails instead of waiting for a transaction, which may concern only one of them
 */
public record ReadCheck(List<Read> reads, List<Source> sources, boolean isShared) {
    public ReadCheck(List<Read> reads, List<Source> sources) {
        this(reads, sources, false);
    }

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

    /** The check that passes only if both do. Sources of one position become one, so that the leader looks at each later change once. */
    public ReadCheck and(ReadCheck other) {
        List<Read> allReads = new ArrayList<>(reads);
        allReads.addAll(other.reads);
        List<Source> allSources = new ArrayList<>(sources);
        other.sources.forEach(source -> merge(source, allSources));
        return new ReadCheck(allReads, allSources, true);
    }

    private static void merge(Source source, List<Source> all) {
        for (int i = 0; i < all.size(); i++) {
            Source known = all.get(i);
            if (known.table == source.table && known.since == source.since) {
                all.set(
                        i,
                        new Source(
                                known.table,
                                known.since,
                                known.items.union(source.items),
                                known.entries.union(source.entries)));
                return;
            }
        }
        all.add(source);
    }

    /** The bytes of the bounds of all its ranges. */
    public long keyBytes() {
        long bytes = 0;
        for (Read read : reads) {
            bytes += read.ranges.keyBytes();
        }
        for (Source source : sources) {
            bytes += source.items.keyBytes() + source.entries.keyBytes();
        }
        return bytes;
    }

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
        writer.writeByte(isShared ? 1 : 0);
    }

    public static ReadCheck read(ByteReader reader) {
        return new ReadCheck(
                reader.readList(each -> new Read(each.readVariableLong(), KeyRanges.read(each))),
                reader.readList(each -> new Source(
                        each.readVariableInt(), each.readVariableLong(), KeyRanges.read(each), KeyRanges.read(each))),
                reader.readFlag());
    }
}
