package io.partita.planner.queries.read;

import static io.partita.engine.api.validation.KeyValidation.MAX_PARTITION_KEY_BYTES;
import static io.partita.engine.api.validation.KeyValidation.MAX_SORT_KEY_BYTES;

import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.planner.catalog.table.MixedTimes;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.plans.path.AccessPath.BatchKeyLookup;
import io.partita.planner.plans.path.AccessPath.KeyGroup;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.queries.read.context.AccessRead;
import io.partita.planner.queries.read.context.QualifiedCursor;
import io.partita.planner.queries.read.context.ReadPaths;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.LookedUp;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.expression.TimeKeys;
import io.partita.planner.values.expression.TimeValues;
import io.partita.planner.values.row.Row;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** BatchGetItem: distinct keys, 100 a request, several requests at a time, items in the order of the keys. */
final class BatchKeyReader {
    /** The most keys of one access. */
    static final int MAX_KEYS = 100_000;

    private BatchKeyReader() {}

    static Cursor<Item> open(AccessRead read, BatchKeyLookup path) {
        KeySchema schema = path.table().description().definition().key();
        Set<PrimaryKey> keys = new LinkedHashSet<>();
        for (KeyGroup group : path.groups()) {
            read.arguments()
                    .ofEachKey(() -> Stream.concat(group.partitions().stream(), group.sorts().stream()))
                    .forEach(row -> addKeys(keys, schema, group, row));
        }
        if (keys.isEmpty()) {
            return Cursor.empty();
        } else if (keys.size() == 1) {
            return KeyLookupReader.open(read, path.table(), keys.iterator().next());
        } else if (isOneKey(path, read.arguments()) && !MixedTimes.areInKeyOf(path.table())) {
            PrimaryKey first = keys.iterator().next();
            PrimaryKey written = new PrimaryKey(
                    written(path.table(), schema.partition(), first.partition(), read.arguments()),
                    first.sort() == null ? null : written(path.table(), schema.sort(), first.sort(), read.arguments()));
            Item item = KeyLookupReader.item(read, path.table(), written);
            if (item != null) {
                return KeyLookupReader.cursor(read, item);
            }
            keys.remove(written);
        }
        TableAccess access = read.access();
        Projection projection = ReadPaths.of(path.table(), access)
                .and(schema)
                .and(access.filter())
                .and(access.remainder())
                .projection();
        boolean consistent = read.isConsistent(null);
        BatchRead batch = new BatchRead(
                read.store(),
                keys.size() <= BatchGetRequest.MAX_KEYS,
                read.workers().pause(),
                schema,
                path.table().name(),
                projection,
                consistent);
        if (isOneKey(path, read.arguments()) && MixedTimes.areInKeyOf(path.table())) {
            // Writers in two time zones can store both kinds of one moment, so both are read before the older
            // spellings.
            List<PrimaryKey> written = keys.stream()
                    .filter(key -> isAsWritten(path.table(), schema.itemOf(key), read.arguments()))
                    .toList();
            List<Item> found = written.isEmpty() ? List.of() : batch.read(written);
            written.forEach(keys::remove);
            if (!found.isEmpty() || keys.isEmpty()) {
                return new QualifiedCursor<>(Cursor.of(found), read::qualifies);
            }
        }
        int ahead = read.workers().parallelism();
        Cursor<Item> items = new BatchedItems(chunks(keys), batch, read.workers(), ahead).opened();
        boolean allQualify = access.filter() == null && access.remainder() == null;
        return allQualify ? items : new QualifiedCursor<>(items, read::qualifies);
    }

    /**
     * Whether all keys are ways to write one, of which the first is that in which it is written now: where an item has it,
     * older ones are not looked for.
     */
    private static boolean isOneKey(BatchKeyLookup path, Arguments arguments) {
        KeyGroup group = path.groups().get(0);
        return path.groups().size() == 1
                && areOneValue(group.partitions(), arguments)
                && areOneValue(group.sorts(), arguments);
    }

    /** Whether all are conversions of one argument, with one result. Two arguments may name two spellings on purpose. */
    private static boolean areOneValue(List<Scalar> candidates, Arguments arguments) {
        for (int place = 0; place < candidates.size(); place++) {
            Scalar value = compared(candidates.get(place));
            if (Spread.isSpread(value)
                    || LookedUp.isIn(value)
                    || (place > 0 && !repeats(value, compared(candidates.get(0)), arguments))) {
                return false;
            }
        }
        return true;
    }

    private static boolean repeats(Scalar value, Scalar first, Arguments arguments) {
        return source(value) instanceof Scalar.Argument argument
                && argument.equals(source(first))
                && Objects.equals(value.evaluate(Row.EMPTY, arguments), first.evaluate(Row.EMPTY, arguments));
    }

    private static Scalar source(Scalar value) {
        return value instanceof Scalar.Call call && !call.operands().isEmpty()
                ? source(call.operands().get(0))
                : value;
    }

    private static boolean isAsWritten(SqlTable table, Item key, Arguments arguments) {
        return MixedTimes.of(table, List.copyOf(key.attributes().keySet())).columns().stream()
                .allMatch(column -> TimeValues.isAsStored(key.get(column), arguments));
    }

    /** A column of the type TIMESTAMPTZ holds a local time as an instant. */
    private static AttributeValue written(SqlTable table, KeyAttribute key, AttributeValue value, Arguments arguments) {
        return table.holdsInstants(key.name()) && !TimeValues.isInstant(value)
                ? Objects.requireNonNullElse(TimeValues.otherKind(value, arguments), value)
                : value;
    }

    static Iterator<List<PrimaryKey>> chunks(Set<PrimaryKey> keys) {
        List<PrimaryKey> all = new ArrayList<>(keys);
        List<List<PrimaryKey>> chunks = new ArrayList<>();
        for (int from = 0; from < all.size(); from += BatchGetRequest.MAX_KEYS) {
            chunks.add(all.subList(from, Math.min(from + BatchGetRequest.MAX_KEYS, all.size())));
        }
        return chunks.iterator();
    }

    private static void addKeys(Set<PrimaryKey> keys, KeySchema schema, KeyGroup group, Arguments arguments) {
        KeyAttribute sort = schema.sort();

        List<AttributeValue> sorts =
                sort == null ? List.of() : values(sort, MAX_SORT_KEY_BYTES, group.sorts(), arguments);
        List<AttributeValue> partitions =
                values(schema.partition(), MAX_PARTITION_KEY_BYTES, group.partitions(), arguments);
        requireFew(keys.size() + (long) partitions.size() * Math.max(1, sorts.size()));
        for (AttributeValue partition : partitions) {
            if (sort == null) {
                keys.add(PrimaryKey.of(partition));
            }
            for (AttributeValue value : sorts) {
                keys.add(new PrimaryKey(partition, value));
            }
        }
    }

    /** The scalar, or what it names keys of. */
    private static Scalar compared(Scalar scalar) {
        Scalar time = TimeKeys.time(scalar);
        return time == null ? scalar : time;
    }

    private static List<AttributeValue> values(
            KeyAttribute attribute, int maxBytes, List<Scalar> scalars, Arguments arguments) {
        List<AttributeValue> values = new ArrayList<>(scalars.size());
        for (Scalar scalar : scalars) {
            AttributeValue bound = scalar.evaluate(Row.EMPTY, arguments);
            Iterable<AttributeValue> spread = Spread.isSpread(scalar)
                    ? Spread.elements(bound)
                    : List.of(bound == null ? AttributeValue.nullValue() : bound);
            for (AttributeValue each : spread) {
                AttributeValue value = KeyValues.candidate(attribute, maxBytes, scalar, each);
                if (value != null) {
                    values.add(value);
                }
            }
        }
        return values;
    }

    static void requireFew(long keys) {
        if (keys > MAX_KEYS) {
            throw new QueryException(
                    QueryErrorCode.INVALID_STATEMENT,
                    "the statement asks for " + keys + " keys; " + MAX_KEYS
                            + " are allowed at once, so ask for them in several statements");
        }
    }
}
