package io.partita.planner.writes.schema.change;

import io.partita.engine.api.digest.Digests;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.KeySchema;
import io.partita.planner.catalog.constraint.PendingChange.Steps;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.row.Hidden;
import io.partita.planner.values.type.ValueJson;
import io.partita.planner.writes.transaction.item.MergedWrite;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finishes the rows of a change where SDKs do not wait for it, as at Amazon. A staged row has a digest of each value that the change
 * replaces or removes, and is finished only as it was read. A row that an SDK has written since is converted again. A client that
 * has taken the change over lacks the conversion, and leaves the SDK's values as they are.
 */
final class OutsideWrites {
    private static final String DIGESTS = StagedRows.attribute(Hidden.PREFIX + "read");

    /** An SDK that always writes a row first gets so many chances. The change then stays pending. */
    private static final int MOST_ATTEMPTS = 100;

    private final Steps steps;
    private final Set<String> watched;

    OutsideWrites(Steps steps) {
        this.steps = steps;
        this.watched = Stream.concat(steps.staged().stream(), steps.removed().stream())
                .filter(name -> !Hidden.isName(name))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Without staged values, a step only removes attributes or fills absent ones, which is right whoever has written the row. */
    static boolean matter(ChangeContext context, Steps steps) {
        return !context.catalog().isOnEngine() && !steps.staged().isEmpty();
    }

    /** The staging of a row, with its digests where they matter. */
    static Update marked(ChangeContext context, Steps steps, Item row, Update staging) {
        return matter(context, steps) ? new OutsideWrites(steps).marked(row, staging) : staging;
    }

    private Update marked(Item row, Update staging) {
        if (watched.isEmpty()
                || (staging.actions().isEmpty() && steps.removed().stream().allMatch(name -> row.get(name) == null))) {
            return staging;
        }
        // One text holds them in the order of the names, because some endpoints cannot compare maps in a condition.
        String digests = watched.stream().map(name -> digest(row.get(name))).collect(Collectors.joining(" "));
        List<Update.Action> actions = new ArrayList<>(staging.actions());
        actions.add(new Update.SetTo(Path.of(DIGESTS), new Update.Constant(AttributeValue.of(digests))));
        return new Update(actions);
    }

    /** What removes the digests of a row, if it has some. */
    static Stream<Update.Action> unmarking(Item row) {
        return row.get(DIGESTS) == null ? Stream.empty() : Stream.of(new Update.Remove(Path.of(DIGESTS)));
    }

    private static String digest(@Nullable AttributeValue value) {
        return value == null
                ? "-"
                : HexFormat.of()
                        .formatHex(
                                Digests.sha256()
                                        .digest((value.type() + ValueJson.of(value)).getBytes(StandardCharsets.UTF_8)),
                                0,
                                Long.BYTES);
    }

    /**
     * Finishes rows, and again those that another client changes meanwhile.
     *
     * @param conversion that of the statement, if no row was finished when it was read; else null
     */
    void finish(
            ChangeContext context,
            ChangeLease lease,
            List<Item> rows,
            @Nullable UnaryOperator<Item> conversion,
            Map<String, AttributeValue> fills) {
        List<Item> open = rows;
        Set<Item> unchanged = new HashSet<>();
        for (int attempts = 0; !open.isEmpty(); attempts++) {
            if (attempts == MOST_ATTEMPTS) {
                throw new QueryException(
                        QueryErrorCode.TRANSACTION_CONFLICT,
                        "another client writes a row of \"" + lease.table().name()
                                + "\" before each attempt to convert it; stop that client");
            }
            List<Finishing> writes = open.stream()
                    .map(row -> new Finishing(row, finishing(row, conversion, fills)))
                    .filter(each -> !each.update().actions().isEmpty())
                    .toList();
            List<@Nullable StoreException> refusals = context.send(
                    lease,
                    held -> writes.stream()
                            .map(each -> write(held, each.row(), each.update(), unchanged.contains(each.row())))
                            .toList());
            open = new ArrayList<>();
            for (int place = 0; place < writes.size(); place++) {
                Finishing write = writes.get(place);
                Item now = refusals.get(place) == null ? null : read(context, lease.table(), write.row());
                if (now != null && isUnfinished(now, write.update().applyTo(write.row()))) {
                    open.add(now);
                    if (now.equals(write.row())) {
                        unchanged.add(now);
                    }
                }
            }
        }
    }

    private record Finishing(Item row, Update update) {}

    private static @Nullable Item read(ChangeContext context, SqlTable table, Item row) {
        return context.store()
                .get(new GetRequest(
                        table.name(), KeyValues.of(table.definition().key(), row), Projection.ALL, true))
                .item();
    }

    private Update finishing(Item row, @Nullable UnaryOperator<Item> conversion, Map<String, AttributeValue> fills) {
        Set<String> written = written(row);
        if (conversion != null && (!written.isEmpty() || !isStaged(row))) {
            try {
                return replacing(row, conversion.apply(row));
            } catch (QueryException failure) {
                if (!failure.mayDependOnDefinitions() && failure.code() != QueryErrorCode.DEPENDENT_OBJECTS) {
                    throw failure;
                }
                // The column does not take the SDK's value, which stays as if it had been written after the change.
            }
        }
        return new Update(StagedRows.finishing(row, steps, fills).actions().stream()
                .filter(action -> !written.contains(action.path().attribute()))
                .toList());
    }

    /** A row that release 0.6.0 has staged has no digests. */
    private boolean isStaged(Item row) {
        return row.get(DIGESTS) != null
                || steps.staged().stream().anyMatch(name -> row.get(StagedRows.attribute(name)) != null);
    }

    /** The attributes that another client has written since the staging. One that has put a whole item has written all. */
    private Set<String> written(Item row) {
        if (row.get(DIGESTS) instanceof AttributeValue.StringValue digests) {
            List<String> names = List.copyOf(watched);
            List<String> staged = List.of(digests.value().split(" ", -1));
            return IntStream.range(0, names.size())
                    .filter(place -> place >= staged.size()
                            || !digest(row.get(names.get(place))).equals(staged.get(place)))
                    .mapToObj(names::get)
                    .collect(Collectors.toSet());
        }
        return isStaged(row)
                ? Set.of()
                : watched.stream().filter(name -> row.get(name) != null).collect(Collectors.toSet());
    }

    private Update replacing(Item row, Item converted) {
        List<Update.Action> actions = new ArrayList<>(unmarking(row).toList());
        steps.staged().stream()
                .map(StagedRows::attribute)
                .filter(name -> row.get(name) != null)
                .forEach(name -> actions.add(new Update.Remove(Path.of(name))));
        for (String name : changed()) {
            AttributeValue value = converted.get(name);
            if (!Objects.equals(value, row.get(name))) {
                actions.add(
                        value == null
                                ? new Update.Remove(Path.of(name))
                                : new Update.SetTo(Path.of(name), new Update.Constant(value)));
            }
        }
        return new Update(actions);
    }

    private Set<String> changed() {
        Set<String> names = new TreeSet<>(steps.staged());
        names.addAll(steps.removed());
        names.addAll(steps.fills().keySet());
        return names;
    }

    /**
     * The write of a row, which fails if the item differs from the row in what the change writes.
     *
     * @param wasRefused whether the store has refused that write although the item was as read, because it cannot compare maps and lists
     */
    private WriteRequest write(SqlTable table, Item row, Update finishing, boolean wasRefused) {
        KeySchema key = table.definition().key();
        Set<String> names = changed();
        names.add(DIGESTS);
        names.removeIf(name -> wasRefused
                && (row.get(name) instanceof AttributeValue.MapValue
                        || row.get(name) instanceof AttributeValue.ListValue));
        return new WriteRequest.UpdateItem(
                table.name(),
                KeyValues.of(key, row),
                finishing,
                table.guard(WriteOptions.onlyIf(MergedWrite.asRead(key, row, names))));
    }

    /** Whether a row that was read after a refused write is certainly unfinished. That write may have happened, and lost its answer. */
    private boolean isUnfinished(Item now, Item finished) {
        return isStaged(now) || watched.stream().anyMatch(name -> !Objects.equals(now.get(name), finished.get(name)));
    }
}
