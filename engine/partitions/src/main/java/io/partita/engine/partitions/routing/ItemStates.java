package io.partita.engine.partitions.routing;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemSize;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.stream.SequenceNumber;
import io.partita.engine.api.validation.KeyValidation;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.PartitionMap;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.UpkeepCommand;
import io.partita.engine.partitions.keyspace.HashRange;
import io.partita.engine.partitions.keyspace.KeyPosition;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.partitions.keyspace.Origin;
import io.partita.engine.partitions.keyspace.OriginRows;
import io.partita.engine.partitions.partition.pages.PageRequest;
import io.partita.engine.partitions.partition.pages.PartialPage;
import io.partita.engine.partitions.partition.staging.CatalogRefusals;
import io.partita.engine.partitions.replicaset.ReplicaSet;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import io.partita.engine.partitions.routing.lookup.CatalogSource;
import io.partita.engine.partitions.routing.lookup.Tables;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The items of global tables with their origins, for replication. No capacity is counted. Safe for any number of threads. */
public final class ItemStates {
    private static final PageRequest.Bounds PAGE = new PageRequest.Bounds(500, PageRequest.Bounds.PAGE_BYTES);

    private final Tables tables;
    private final ReplicaSets sets;

    /**
     * Some keys of a table, in the order of their hashes.
     *
     * @param next where the following page begins, or null after the last
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record KeyPage(List<PrimaryKey> keys, byte @Nullable [] next) {}

    public ItemStates(CatalogSource catalog, ReplicaSets sets) {
        this.tables = new Tables(catalog);
        this.sets = sets;
    }

    /** The same table with the partitions that it has now. */
    private Table current(Table table) {
        Table now = tables.table(table.name());
        if (now.id() != table.id()) {
            throw CatalogRefusals.noTable(table.name());
        }
        return now;
    }

    private <T> Map<Integer, List<T>> bySet(Table table, List<T> elements, Function<T, PrimaryKey> key) {
        PartitionMap partitions = current(table).partitions();
        return elements.stream()
                .collect(Collectors.groupingBy(
                        element -> partitions
                                .owner(table.items().keyOf(key.apply(element)))
                                .replicaSetId(),
                        TreeMap::new,
                        Collectors.toList()));
    }

    /** The states of those of some keys that have an item or a tombstone, with every write that was acknowledged before the call. */
    public List<ItemState> read(Table table, List<PrimaryKey> keys) {
        return tables.following(() -> {
            List<ItemState> states = new ArrayList<>();
            bySet(table, keys, key -> key).forEach((id, ofSet) -> read(table, sets.set(id), ofSet, states));
            return states;
        });
    }

    /**
     * A large answer comes in parts, so a write may fall between an origin and its item. The origin is read first: a newer
     * item under an older origin is replaced when its own origin follows. A missing origin is read again after the item.
     */
    private static void read(Table table, ReplicaSet set, List<PrimaryKey> keys, List<ItemState> states) {
        List<byte[]> storageKeys = keys.stream()
                .map(table.items()::keyOf)
                .flatMap(key -> Stream.of(OriginRows.key(key), key))
                .toList();
        List<@Nullable Item> read = set.getEach(storageKeys, true);
        List<Integer> unmarked = IntStream.range(0, keys.size())
                .filter(i -> read.get(2 * i) == null && read.get(2 * i + 1) != null)
                .boxed()
                .toList();
        List<@Nullable Item> again = unmarked.isEmpty()
                ? List.of()
                : set.getEach(unmarked.stream().map(i -> storageKeys.get(2 * i)).toList(), true);
        Set<Integer> overtaken = IntStream.range(0, again.size())
                .filter(i -> again.get(i) != null)
                .mapToObj(unmarked::get)
                .collect(Collectors.toCollection(TreeSet::new));
        for (int i = 0; i < keys.size(); i++) {
            Origin origin = OriginRows.origin(
                    read.get(2 * i), read.get(2 * i + 1), table.replication().region());
            if (origin != null && !overtaken.contains(i)) {
                states.add(new ItemState(keys.get(i), read.get(2 * i + 1), origin));
            }
        }
        if (!overtaken.isEmpty()) {
            read(table, set, overtaken.stream().map(keys::get).toList(), states);
        }
    }

    /**
     * Takes in the states of another region, each unless a later one is here. After a failure, all may be sent again.
     *
     * @return how many have lost against later ones
     */
    public int merge(Table table, List<ItemState> states) {
        states.forEach(state -> check(table, state));
        Set<ItemState> open = new LinkedHashSet<>(states);
        AtomicInteger lost = new AtomicInteger();
        return tables.following(() -> {
            StoreException again = null;
            for (Map.Entry<ItemState, Pending<Result>> proposal :
                    propose(table, List.copyOf(open)).entrySet()) {
                try {
                    lost.addAndGet(proposal.getValue().get() instanceof Result.Outdated ? 1 : 0);
                    open.remove(proposal.getKey());
                } catch (StoreException failure) {
                    // A transaction holds an item only briefly, so only that item is tried again.
                    again = failure.code() == ErrorCode.TRANSACTION_CONFLICT
                            ? new StoreException(ErrorCode.GUARDED, String.valueOf(failure.getMessage()), failure)
                            : failure;
                    if (!Tables.isFollowed(again)) {
                        throw failure;
                    }
                }
            }
            if (again != null) {
                throw again;
            }
            return lost.get();
        });
    }

    private Map<ItemState, Pending<Result>> propose(Table table, List<ItemState> states) {
        Map<ItemState, Pending<Result>> proposals = new LinkedHashMap<>();
        bySet(table, states, ItemState::key).forEach((id, ofSet) -> {
            Iterator<ItemState> each = ofSet.iterator();
            sets.set(id)
                    .propose(ofSet.stream()
                            .<Command>map(state -> new ItemCommand.MergeItem(
                                    table.items().keyOf(state.key()), state.item(), state.origin()))
                            .toList())
                    .forEach(proposal -> proposals.put(each.next(), proposal));
        });
        return proposals;
    }

    /** The keys of indexes are not checked, because the other region may lack an index as yet. */
    private static void check(Table table, ItemState state) {
        KeyValidation.check(table.key(), state.key());
        Item item = state.item();
        if (state.origin().time() < 0
                || state.origin().time() > SequenceNumber.LAST_POSITION
                || (item != null
                        && (ItemSize.of(item.attributes()) != item.sizeBytes()
                                || item.sizeBytes() > ItemSize.MAX_ITEM_BYTES
                                || !Arrays.equals(
                                        table.items().keyOf(item), table.items().keyOf(state.key()))))) {
            throw StoreException.validation(
                    "Another region has sent an item that does not fit the table " + table.name());
        }
    }

    /**
     * A page of the keys of all items, and after those of all tombstones.
     *
     * @param from no bytes at the beginning
     */
    public KeyPage allKeys(Table table, byte[] from) {
        if (from.length > 0 && OriginRows.isKey(from)) {
            return tombstones(table, from, Long.MAX_VALUE);
        }
        KeyPage page = page(table, table.items(), from, null);
        return page.next() == null
                ? new KeyPage(
                        page.keys(),
                        OriginRows.of(table.items()).range(HashRange.ALL).from())
                : page;
    }

    /** A page of the keys of the tombstones up to a time. */
    public KeyPage tombstones(Table table, byte[] from, long latest) {
        return page(table, OriginRows.of(table.items()), from, OriginRows.tombstones(latest));
    }

    private KeyPage page(Table table, Keyspace keyspace, byte[] from, @Nullable Condition filter) {
        byte[] first = from.length == 0 ? keyspace.range(HashRange.ALL).from() : from;
        Projection projection = Projection.of(keyspace.attributes().stream()
                .map(attribute -> Path.of(attribute.name()))
                .toList());
        return tables.following(() -> {
            Partition partition = current(table).partitions().owner(first);
            KeyRange range =
                    new KeyRange(first, keyspace.range(partition.range()).to());
            PartialPage page = sets.set(partition.replicaSetId())
                    .read(
                            new PageRequest(
                                    keyspace,
                                    range,
                                    false,
                                    new PageRequest.Evaluation(filter, projection, false, null),
                                    PAGE),
                            true);
            KeyPosition end = partition.range().end();
            byte[] next = page.lastKey() != null
                    ? range.behind(keyspace.keyOf(page.lastKey()), false).from()
                    : end == null ? null : end.in(first);
            return new KeyPage(page.items().stream().map(keyspace.key()::keyOf).toList(), next);
        });
    }

    /** Removes those of some tombstones that are not later than a time. One that has just moved stays until the next call. */
    public void forget(Table table, List<PrimaryKey> keys, long latest) {
        bySet(table, keys, key -> key)
                .forEach((id, ofSet) -> sets.set(id)
                        .propose(List.of(new UpkeepCommand.ForgetTombstones(
                                ofSet.stream().map(table.items()::keyOf).toList(), latest)))
                        .forEach(Pending::get));
    }
}
