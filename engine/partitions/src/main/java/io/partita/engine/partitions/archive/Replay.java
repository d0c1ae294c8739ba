package io.partita.engine.partitions.archive;

import io.partita.engine.api.backup.Archive;
import io.partita.engine.api.backup.SourceTable;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.encoding.ItemGenerations;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.ConversionHistory;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.partitions.keyspace.Keyspace;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A table at a time: a base, and the segments of the log with the changes since. */
public record Replay(ArchiveFiles archive, Segment base, List<Segment> log, long time) {
    /** The table as the last segment up to that time has it, or the next one if that alone fits the conversions. */
    public SourceTable table() {
        int generation = conversions().generation();
        return Stream.of(lastEnded(), last())
                .filter(segment -> conversionsOf(segment).generation() == generation)
                .findFirst()
                .map(Segment::table)
                .orElseGet(this::betweenSegments);
    }

    /** No segment has the schema between two conversions that it spans. The keys still have to fit the items. */
    private SourceTable betweenSegments() {
        SourceTable earlier = lastEnded().table();
        TableDefinition definition = earlier.definition();
        for (ConversionHistory.Dated step :
                conversions().after(conversionsOf(lastEnded()).generation())) {
            definition = step.conversion().apply(definition);
        }
        return earlier.with(definition);
    }

    private Segment lastEnded() {
        return log.stream().filter(segment -> segment.to() <= time).reduce(base, (older, newer) -> newer);
    }

    private Segment last() {
        return log.isEmpty() ? base : log.get(log.size() - 1);
    }

    /** Those that the table had had at that time. */
    private ConversionHistory conversions() {
        ConversionHistory certain = conversionsOf(lastEnded());
        ConversionHistory dated = conversionsOf(last()).until(TimedNames.instant(time));
        return dated.generation() > certain.generation() ? dated : certain;
    }

    private static ConversionHistory conversionsOf(Segment segment) {
        return segment.table().definition().settings().conversions();
    }

    /** How many bytes have to be read. */
    public long bytes() {
        return base.bytes() + log.stream().mapToLong(Segment::bytes).sum();
    }

    /**
     * The items in the order of their keys. The caller closes the cursor.
     *
     * @param check throws if the work has to stop
     */
    public VersionCursor items(Runnable check) {
        return items(check, conversions());
    }

    private VersionCursor items(Runnable check, ConversionHistory conversions) {
        VersionCursor changes = LatestChanges.of(archive, log, base.to(), time, check);
        KeyJoin both = new KeyJoin(new SegmentCursor(archive, base), changes);
        return new VersionCursor() {
            @Override
            public @Nullable Version next() {
                while (both.next()) {
                    Version latest = both.right() == null ? both.left() : both.right();
                    if (latest != null && latest.bytes().length > 0) {
                        return conversions.generation() == 0
                                ? latest
                                : new Version(
                                        latest.key(),
                                        latest.time(),
                                        ItemEncoding.encode(ItemGenerations.current(
                                                conversions, ItemEncoding.decode(latest.bytes()))));
                    }
                }
                return null;
            }

            @Override
            public void close() {
                changes.close();
            }
        };
    }

    /** Reads the items in the order of their keys. */
    public void read(Runnable check, Consumer<Item> reader) {
        try (VersionCursor items = items(check)) {
            for (VersionCursor.Version version = items.next(); version != null; version = items.next()) {
                reader.accept(ItemEncoding.decode(version.bytes()));
            }
        }
    }

    /** Reads the items that are different at a later time of the same chain. */
    public void compare(SegmentChain chain, long later, Runnable check, Consumer<Archive.Difference> reader) {
        List<Segment> between = chain.between(archive, time, later);
        Segment latest = between.isEmpty() ? last() : between.get(between.size() - 1);
        Keyspace keys = Keyspace.ofTable(0, latest.table().definition().key());
        // As in a stream, a conversion is a change from when the item is stored again.
        try (VersionCursor items = items(check, ConversionHistory.NONE);
                VersionCursor changes = LatestChanges.of(archive, between, time, later, check)) {
            for (KeyJoin both = new KeyJoin(items, changes); both.next(); check.run()) {
                VersionCursor.Version change = both.right();
                Item before = KeyJoin.item(both.left());
                Item after = KeyJoin.item(change);
                if (change != null && !Objects.equals(before, after)) {
                    reader.accept(new Archive.Difference(
                            keys.keyAttributes(ItemGenerations.current(
                                    conversionsOf(latest), Objects.requireNonNullElse(after, before))),
                            before,
                            after,
                            TimedNames.instant(change.time())));
                }
            }
        }
    }
}
