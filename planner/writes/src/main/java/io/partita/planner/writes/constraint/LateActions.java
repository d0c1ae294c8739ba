package io.partita.planner.writes.constraint;

import com.google.common.collect.Maps;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.queries.spill.RowSpool;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.row.Tuple;
import io.partita.planner.values.session.Execution;
import io.partita.planner.writes.transaction.atomic.AtomicStatement;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Follows the foreign keys of a large statement after its last row, as a small statement does. Otherwise its later parts would meet the rows that
 * the actions of earlier ones have changed. For one execution; must be closed.
 */
final class LateActions implements AutoCloseable {

    private final SqlTable table;
    private final List<Reference> children;
    private final Parts parts;
    private final ReadContext context;

    /** The columns at either end of a foreign key, and those of the primary key. */
    private final Set<String> columns = new HashSet<>();

    /** Each row has the changes of one part: their images before and after, in turn. */
    private final RowSpool spool;

    private long rows;

    /** Commits work on foreign keys into the draft. */
    interface Parts {

        /** Returns the cascades that it has left unfinished. It has written nothing if it throws. */
        List<ForeignKeys.Cascade> commit(Consumer<ForeignKeys> work);
    }

    LateActions(SqlTable table, Relatives relatives, Parts parts, ReadContext context) {
        this.table = table;
        this.children = relatives.to(table);
        this.parts = parts;
        this.context = context;
        this.spool = new RowSpool(
                MemoryBound.spilling(context.execution(), "to follow foreign keys", "write fewer rows at a time"));
        children.forEach(reference -> columns.addAll(reference.key().referenced()));
        table.rules().all(TableConstraint.ForeignKey.class).forEach(key -> columns.addAll(key.columns()));
        table.definition().key().attributes().forEach(attribute -> columns.add(attribute.name()));
        columns.addAll(table.primaryKey());
    }

    /** Keeps the changes of a part that is written. */
    void add(List<RowChange> changes) {
        AttributeValue[] images = changes.stream()
                .filter(change -> change.affects(columns))
                .flatMap(change -> Stream.of(image(change.before()), image(change.after())))
                .toArray(AttributeValue[]::new);
        if (images.length > 0) {
            spool.add(new Tuple(images));
            rows += images.length / 2;
        }
    }

    private AttributeValue image(@Nullable Item row) {
        return row == null
                ? AttributeValue.nullValue()
                : AttributeValue.of(Map.copyOf(Maps.filterKeys(row.attributes(), columns::contains)));
    }

    private static @Nullable Item row(@Nullable AttributeValue image) {
        return image instanceof AttributeValue.MapValue map ? Item.of(map.entries()) : null;
    }

    /** Carries out all actions, and then checks the parents of the statement's rows. */
    void finish(LongCascades cascades) {
        forEachPart("following foreign keys", changes -> act(changes, cascades));
        if (!table.rules().all(TableConstraint.ForeignKey.class).isEmpty()) {
            forEachPart(
                    "checking foreign keys",
                    changes -> cascades.finish(parts.commit(keys -> keys.expectParents(changes))));
        }
    }

    private void forEachPart(String step, Consumer<List<RowChange>> work) {
        long done = 0;
        for (long part = 0; part < spool.size(); part++) {
            context.execution().checkRunning();
            Tuple images = (Tuple) spool.get(part);
            work.accept(IntStream.range(0, images.width() / 2)
                    .mapToObj(i -> new RowChange(table, row(images.value(2 * i)), row(images.value(2 * i + 1))))
                    .toList());
            done += images.width() / 2;
            context.execution().report(new Execution.Progress(step, done, rows));
        }
    }

    /** Halves the changes while their children are too many for one commit. */
    private void act(List<RowChange> changes, LongCascades cascades) {
        List<ForeignKeys.Cascade> unfinished = List.of();
        try {
            unfinished = parts.commit(keys -> keys.act(changes));
        } catch (QueryException failure) {
            List<RowChange> first = changes.subList(0, changes.size() / 2);
            List<RowChange> second = changes.subList(first.size(), changes.size());
            if (!AtomicStatement.isTooLarge(failure)
                    || first.isEmpty()
                    || (takeKeys(first, second) && takeKeys(second, first))) {
                throw failure;
            }
            boolean isReversed = takeKeys(first, second);
            act(isReversed ? second : first, cascades);
            act(isReversed ? first : second, cascades);
        }
        cascades.finish(unfinished);
    }

    /** Whether some parents get keys that others have had. The children of those others have to leave first. */
    private boolean takeKeys(List<RowChange> some, List<RowChange> others) {
        return children.stream()
                .anyMatch(reference -> !Collections.disjoint(
                        keys(reference, some, RowChange::after), keys(reference, others, RowChange::before)));
    }

    private Set<List<@Nullable AttributeValue>> keys(
            Reference reference, List<RowChange> changes, Function<RowChange, @Nullable Item> image) {
        return changes.stream()
                .map(image)
                .filter(row -> reference.referenced().known(row) != null)
                .flatMap(row -> reference.valuesOfParent(row, context.arguments()).stream())
                .collect(Collectors.toSet());
    }

    @Override
    public void close() {
        spool.close();
    }
}
