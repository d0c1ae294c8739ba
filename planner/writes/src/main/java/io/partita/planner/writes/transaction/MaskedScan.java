package io.partita.planner.writes.transaction;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.ConditionLimits;
import io.partita.engine.api.expression.Operand;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.table.KeySchema;
import io.partita.planner.queries.spill.ImageFile;
import io.partita.planner.writes.transaction.item.TrackedItem;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A scan of a transaction that has written few items of its table, and that keeps its reduction. A further filter masks the stored versions of those
 * items, and their own versions follow the results of the first page.
 *
 * @param unwritten holds for all other items
 * @param own entries that the scan finds among the written ones
 */
record MaskedScan(Condition unwritten, List<Item> own) {

    /** Rows that the store tests one by one are compared with each key. */
    private static final int MOST_KEYS = ConditionLimits.MAX_CANDIDATES;

    private static final long MOST_OWN_BYTES = 1 << 20;

    /** Returns null if they are too many for one filter, together with that of the scan. */
    static @Nullable MaskedScan of(
            KeySchema schema, List<TrackedItem> written, List<Item> own, @Nullable Condition filter) {
        if (written.size() > MOST_KEYS
                || own.stream().mapToLong(Item::sizeBytes).sum() > MOST_OWN_BYTES) {
            return null;
        }
        List<Item> keys =
                written.stream().map(item -> schema.itemOf(item.id().key())).toList();
        List<Path> paths =
                schema.attributes().stream().map(each -> Path.of(each.name())).toList();
        List<Condition> tests = new ArrayList<>();
        for (Path path : paths) {
            tests.add(new Condition.In(
                    path,
                    keys.stream()
                            .<Operand>map(key -> Operand.of(Objects.requireNonNull(path.in(key))))
                            .toList()));
        }
        if (paths.size() > 1) {
            // The lookups leave few rows for this.
            tests.add(new Condition.Or(
                    keys.stream().map(key -> hasKey(key, paths)).toList()));
        }
        MaskedScan masked = new MaskedScan(new Condition.Not(new Condition.And(tests)), own);
        return ConditionLimits.fits(masked.beside(filter), ConditionLimits.MAX_OPERATORS) ? masked : null;
    }

    private Condition beside(@Nullable Condition filter) {
        return filter == null ? unwritten : new Condition.And(List.of(filter, unwritten));
    }

    private static Condition hasKey(Item key, List<Path> paths) {
        return new Condition.And(paths.stream()
                .map(path -> Condition.equal(path, Objects.requireNonNull(path.in(key))))
                .toList());
    }

    /** The next page may be one of a {@link MergedRead}, so it takes and gives the same positions. */
    Page page(ReadOptions options, Function<ReadOptions, Page> store) {
        PagePosition start = PagePosition.of(options.startKey());
        Condition filter = options.filter();
        Page stored = store.apply(options.startingAfter(start.storeKey()).withFilter(beside(filter)));
        List<Item> rest = own.subList(start.taken(), own.size());
        List<Item> passing = rest.stream()
                .map(ImageFile::loaded)
                .filter(item -> filter == null || filter.test(item))
                .map(options.projection()::apply)
                .toList();
        return new Page(
                Stream.concat(stored.items().stream(), passing.stream()).toList(),
                stored.count() + passing.size(),
                stored.scannedCount() + rest.size(),
                stored.lastKey() == null ? null : new PagePosition(stored.lastKey(), false, own.size()),
                stored.consumed());
    }
}
