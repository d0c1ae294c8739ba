package io.partita.engine.partitions.archive;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The tables of a database at one time, and the ends of their histories. A restore without the database begins here.
 *
 * @param time of the cut, at which the histories agree with each other
 */
public record Inventory(long time, List<Entry> tables) {
    private static final String FOLDER = "inventories/";

    /**
     * A table.
     *
     * @param chain null if it has no history that is complete up to that time
     */
    public record Entry(
            String name, int id, Instant created, @Nullable SegmentChain chain) {}

    public Inventory {
        tables = List.copyOf(tables);
    }

    public void write(ArchiveFiles archive, long random) {
        List<Document> entries = tables.stream()
                .map(table -> new Document()
                        .with("name", table.name())
                        .with("id", table.id())
                        .with("created", table.created())
                        .with(
                                "chain",
                                table.chain() == null ? null : table.chain().document()))
                .toList();
        archive.write(TimedNames.unique(FOLDER, time, random), new Document().with("tables", entries));
    }

    /** The newest inventory up to a time, or null. */
    public static @Nullable Inventory at(ArchiveFiles archive, long time) {
        String name = newest(archive, time);
        return name == null
                ? null
                : archive.read(
                        name,
                        document -> new Inventory(
                                TimedNames.time(name),
                                document.documents("tables").stream()
                                        .map(table -> new Entry(
                                                table.text("name"),
                                                table.integer("id"),
                                                Document.time(table, "created"),
                                                SegmentChain.in(table, "chain")))
                                        .toList()));
    }

    private static @Nullable String newest(ArchiveFiles archive, long time) {
        return archive.names(FOLDER, "")
                .filter(TimedNames::isName)
                .takeWhile(name -> TimedNames.time(name) <= time)
                .reduce((older, newer) -> newer)
                .orElse(null);
    }

    /** Deletes the inventories that are not needed for a time or any later one. */
    public static void prune(ArchiveFiles archive, long time) {
        String kept = newest(archive, time);
        if (kept != null) {
            archive.deleteBefore(FOLDER, kept);
        }
    }
}
