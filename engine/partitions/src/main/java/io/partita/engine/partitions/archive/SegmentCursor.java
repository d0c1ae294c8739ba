package io.partita.engine.partitions.archive;

import io.partita.engine.api.encoding.ByteReader;
import org.jspecify.annotations.Nullable;

/** Reads the records of a segment, one file at a time. */
final class SegmentCursor implements VersionCursor {
    private final ArchiveFiles archive;
    private final Segment segment;
    private ByteReader records = new ByteReader(new byte[0], 0, 0, "");
    private int files;

    SegmentCursor(ArchiveFiles archive, Segment segment) {
        this.archive = archive;
        this.segment = segment;
    }

    @Override
    public @Nullable Version next() {
        while (!records.hasRemaining()) {
            if (files == segment.files()) {
                return null;
            }
            String name = segment.file(files++);
            byte[] content = archive.read(name);
            records = new ByteReader(content, 0, content.length, archive.subject(name));
        }
        return new Version(records.readBytes(), records.readVariableLong(), records.readBytes());
    }
}
