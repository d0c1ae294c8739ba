package io.partita.engine.partitions.archive;

import io.partita.engine.api.backup.SourceTable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The manifest of some data files: a base, which has all items of a table at one time, or a piece of its log, which has all changes between two times.
 * It is written after its data files, so a segment is whole or absent.
 *
 * @param name has the time of the base, or the last time of the log. The files have it with {@code .manifest}, {@code .0}, {@code .1} and so on
 * @param from the time after which the changes begin; of a base, its own time
 * @param previous the segment that ends at that time, or null if a base has it
 * @param base the newest base that was complete when this was written; of a base, itself
 * @param table as it was at the end of the segment
 * @param bytes of the keys and items
 */
public record Segment(
        String name, long from, @Nullable String previous, String base, SourceTable table, int files, long bytes) {
    static final String MANIFEST = ".manifest";

    public long to() {
        return TimedNames.time(name);
    }

    String file(int number) {
        return name + "." + number;
    }

    /** Makes the segment a part of the archive. */
    public void write(ArchiveFiles archive) {
        archive.write(
                name + MANIFEST,
                new Document()
                        .with("from", from)
                        .with("previous", previous)
                        .with("base", base)
                        .with("table", table)
                        .with("files", files)
                        .with("bytes", bytes));
    }

    static Segment read(ArchiveFiles archive, String name) {
        return archive.read(
                name + MANIFEST,
                document -> new Segment(
                        name,
                        document.number("from"),
                        Document.textOrNull(document, "previous"),
                        document.text("base"),
                        Document.source(document, "table"),
                        document.integer("files"),
                        document.number("bytes")));
    }

    /** The segments in a folder that end at a time or later, as far as a listing shows them. */
    static Stream<String> listed(ArchiveFiles archive, String folder, long time) {
        return archive.names(folder, TimedNames.first(folder, time))
                .filter(file -> file.endsWith(MANIFEST))
                .map(file -> file.substring(0, file.length() - MANIFEST.length()))
                .filter(TimedNames::isName);
    }
}
