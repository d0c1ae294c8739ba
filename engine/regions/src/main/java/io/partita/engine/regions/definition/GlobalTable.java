package io.partita.engine.regions.definition;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a region keeps of a global table beside its catalog. Immutable.
 *
 * @param seen for each part, the digests of the values that the local table has, or is being given. Any other value is a local change
 * @param held the number of this region for which it has got its table, or {@link #NO_TABLE}
 * @param problem why the local table does not follow the definition, or empty
 */
public record GlobalTable(
        String name,
        String id,
        SharedDefinition shared,
        SortedMap<String, List<Long>> seen,
        long held,
        String problem) {
    /** Changes whenever an older release could not read the rows of global tables and their links. */
    public static final int VERSION = 1;

    static final long NO_TABLE = -1;

    public GlobalTable {
        seen = Collections.unmodifiableSortedMap(new TreeMap<>(seen));
    }

    /** Of a table that this region does not have yet. */
    public static GlobalTable announced(String name, String id) {
        return new GlobalTable(name, id, SharedDefinition.EMPTY, new TreeMap<>(), NO_TABLE, "");
    }

    /** With another definition, of which a region that has left keeps only the members. */
    public GlobalTable with(SharedDefinition next, String here) {
        return new GlobalTable(
                name, id, next.members().containsKey(here) ? next : next.membersOnly(), seen, held, problem);
    }

    GlobalTable withSeen(SortedMap<String, List<Long>> next) {
        return new GlobalTable(name, id, shared, next, held, problem);
    }

    GlobalTable holding(long number) {
        return new GlobalTable(name, id, shared, seen, number, problem);
    }

    GlobalTable withProblem(String next) {
        return new GlobalTable(name, id, shared, seen, held, next);
    }

    byte[] encode() {
        ByteWriter writer = new ByteWriter(1024);
        writer.writeByte(VERSION);
        writer.writeString(name);
        writer.writeString(id);
        shared.write(writer);
        writer.writeVariable(seen.size());
        seen.forEach((part, digests) -> {
            writer.writeString(part);
            writer.writeVariable(digests.size());
            digests.forEach(writer::writeSigned);
        });
        writer.writeSigned(held);
        writer.writeString(problem);
        return writer.toByteArray();
    }

    /** A reader of a row, after its version. */
    public static ByteReader reader(byte[] row) {
        ByteReader reader = new ByteReader(row, 0, row.length, "The record of a global table");
        if (reader.readByte() != VERSION) {
            throw reader.corrupt("a later release has written it");
        }
        return reader;
    }

    static GlobalTable decode(byte[] row) {
        ByteReader reader = reader(row);
        String name = reader.readString();
        String id = reader.readString();
        SharedDefinition shared = SharedDefinition.read(reader);
        SortedMap<String, List<Long>> seen = new TreeMap<>();
        for (int left = reader.readCount(); left > 0; left--) {
            seen.put(reader.readString(), reader.readList(ByteReader::readSignedLong));
        }
        return new GlobalTable(name, id, shared, seen, reader.readSignedLong(), reader.readString());
    }
}
