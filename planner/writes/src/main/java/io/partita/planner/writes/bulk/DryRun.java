package io.partita.planner.writes.bulk;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.Plan;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.queries.ListedRows;
import io.partita.planner.queries.RowCursor;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.row.Hidden;
import io.partita.planner.values.session.Meter;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.writes.constraint.ConstrainedWrites;
import io.partita.planner.writes.send.WriteKeys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The report of the hint DRY_RUN: two totals, the first changes and the first failures. */
public final class DryRun implements ChangeRecorder.Listener {
    private static final int SHOWN_CHANGES = 10;
    private static final int SHOWN_FAILURES = 1_000;
    private static final double UNIT_BYTES = 1_024;
    private static final double READ_UNIT_BYTES = 4_096;

    private final SqlTable table;
    private final List<List<@Nullable AttributeValue>> changes = new ArrayList<>();
    private final List<List<@Nullable AttributeValue>> failures = new ArrayList<>();
    private long tableUnits;
    private long indexUnits;

    /** What a job would keep in its table, and read again before it deletes. */
    private long storedBytes;

    private long rereadUnits;
    private long failed;

    private DryRun(SqlTable table) {
        this.table = table;
    }

    public static RowCursor of(Plan.BulkWriting plan, BulkTarget target) {
        WritePlan write = plan.writing().write();
        DryRun run = new DryRun(write.table());
        Meter meter = target.context().execution().meter();
        double readBefore = meter.readUnits();
        ChangeRecorder recorder = new ChangeRecorder(write, target, run);
        long items = target.write(write, recorder.store());
        double read = meter.readUnits() - readBefore;
        boolean isJob = plan.job() != null;
        // Rows with rules are written in transactions, which cost twice in the table. A job has made the keys of an
        // entity beforehand.
        boolean isTransacted = ConstrainedWrites.areNeeded(write)
                && !(isJob
                        && write.table().entity() != null
                        && !write.table().rules().needGuards());
        long units = (isTransacted ? 2 : 1) * run.tableUnits
                + run.indexUnits
                + (isJob ? (long) Math.ceil(run.storedBytes / UNIT_BYTES) : 0);
        double readUnits =
                isJob ? read + run.rereadUnits + run.storedBytes / READ_UNIT_BYTES : read - recorder.keyReadUnits();
        AttributeValue time = plan.rate() == 0
                ? null
                : AttributeValue.of("about " + (long) Math.ceil(units / plan.rate()) + " s at this rate");
        List<List<@Nullable AttributeValue>> rows = new ArrayList<>();
        rows.add(Arrays.asList(
                AttributeValue.of("would write"),
                AttributeValue.of(items),
                AttributeValue.of(units),
                null,
                null,
                null,
                time,
                AttributeValue.of((long) Math.ceil(readUnits))));
        rows.add(Arrays.asList(
                AttributeValue.of("would fail"), AttributeValue.of(run.failed), null, null, null, null, null, null));
        rows.addAll(run.changes);
        rows.addAll(run.failures);
        List<ColumnDescription> columns = plan.columns();
        rows.replaceAll(row -> row.subList(0, columns.size()));
        return new ListedRows(columns, rows);
    }

    @Override
    public void changes(List<ItemChange> batch) {
        for (ItemChange change : batch) {
            tableUnits += units(change, table.definition().key(), null);
            storedBytes += change.reduced(table).images().stream()
                    .mapToLong(image -> image.item().sizeBytes())
                    .sum();
            rereadUnits +=
                    change.after() == null ? (long) Math.ceil(change.row().sizeBytes() / READ_UNIT_BYTES) : 0;
            table.definition().indexes().forEach(index -> indexUnits += units(change, index.key(), index.projection()));
            if (changes.size() < SHOWN_CHANGES && !change.changed().isEmpty()) {
                changes.add(Arrays.asList(
                        AttributeValue.of(change.kind().name().toLowerCase(Locale.ROOT)),
                        null,
                        null,
                        key(change.row()),
                        shown(change.before(), change),
                        shown(change.after(), change),
                        null,
                        null));
            }
        }
    }

    @Override
    public boolean skips(Item row, QueryException failure) {
        if (++failed <= SHOWN_FAILURES) {
            failures.add(Arrays.asList(
                    AttributeValue.of("failure"),
                    null,
                    null,
                    key(row),
                    null,
                    null,
                    AttributeValue.of(failure.code().sqlState() + ": " + failure.getMessage()),
                    null));
        }
        return true;
    }

    private AttributeValue key(Item row) {
        return AttributeValue.of(WriteKeys.ofRow(table, row));
    }

    private static @Nullable AttributeValue shown(@Nullable Item image, ItemChange change) {
        return image == null
                ? null
                : AttributeValue.of(
                        Hidden.without(ItemChange.part(image, change.changed()).attributes()));
    }

    /** The units in an index, or with no projection in the table. A new key costs a delete and a put. */
    private long units(ItemChange change, KeySchema key, @Nullable IndexProjection projection) {
        Item before = entry(change.before(), key, projection);
        Item after = entry(change.after(), key, projection);
        Set<String> differing = ItemChange.differing(before, after);
        if (differing.stream()
                .anyMatch(name -> key.contains(name) || table.definition().key().contains(name))) {
            return units(before) + units(after);
        }
        return differing.isEmpty() && projection != null ? 0 : Math.max(units(before), units(after));
    }

    private static long units(Item entry) {
        return (long) Math.ceil(entry.sizeBytes() / UNIT_BYTES);
    }

    private Item entry(@Nullable Item item, KeySchema key, @Nullable IndexProjection projection) {
        if (item == null || key.attributes().stream().anyMatch(attribute -> item.get(attribute.name()) == null)) {
            return Item.EMPTY;
        } else if (projection == null || projection.kind() == IndexProjection.Kind.ALL) {
            return item;
        }
        Set<String> projected = new HashSet<>(projection.included());
        Stream.of(key, table.definition().key())
                .flatMap(each -> each.attributes().stream())
                .forEach(attribute -> projected.add(attribute.name()));
        return ItemChange.part(item, projected);
    }
}
