package io.partita.engine.partitions.archive;

import io.partita.engine.api.backup.SourceTable;
import io.partita.engine.api.encoding.ByteWriter;

/**
 * Writes the data files of a segment. A record is an item's key, its commit time, and the item, which has no bytes if it was deleted. The records of a
 * base are in the order of their keys. For one thread.
 */
public final class SegmentWriter {
    private static final int FILE_BYTES = 8 << 20;

    private final ArchiveFiles archive;
    private final String name;
    private ByteWriter records = new ByteWriter(4096);
    private int files;
    private long count;
    private long bytes;

    private SegmentWriter(ArchiveFiles archive, String name) {
        this.archive = archive;
        this.name = name;
    }

    public static SegmentWriter ofBase(ArchiveFiles archive, String folder, long time, long random) {
        return new SegmentWriter(archive, TimedNames.unique(folder + SegmentChain.BASES, time, random));
    }

    public static SegmentWriter ofLog(ArchiveFiles archive, String folder, long to, long random) {
        return new SegmentWriter(archive, TimedNames.unique(folder + SegmentChain.LOG, to, random));
    }

    public void add(byte[] key, long time, byte[] item) {
        records.writeBytes(key);
        records.writeVariable(time);
        records.writeBytes(item);
        count++;
        bytes += key.length + item.length;
        if (records.length() >= FILE_BYTES) {
            flush();
        }
    }

    private void flush() {
        if (records.length() > 0) {
            archive.write(name + "." + files++, records.toByteArray());
            records = new ByteWriter(records.length() < FILE_BYTES ? 0 : FILE_BYTES + (1 << 19));
        }
    }

    /** How many records it has taken. */
    public long count() {
        return count;
    }

    /** Writes the last file of a base, and returns the manifest that is still to be written. */
    public Segment endBase(SourceTable table) {
        flush();
        return new Segment(name, TimedNames.time(name), null, name, table, files, bytes);
    }

    /** The same for the piece of a log that continues a chain from a time on. */
    public Segment endLog(SourceTable table, SegmentChain chain, long from) {
        flush();
        return new Segment(name, from, chain.head(), chain.base(), table, files, bytes);
    }

    /** Deletes the files of a segment that gets no manifest. */
    public void discard() {
        if (files > 0) {
            archive.delete(name);
        }
    }
}
