package io.partita.jdbc.pair;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.jdbc.statement.Quoting;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.column.IdentityColumn;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.statements.dump.DumpedPart;
import io.partita.planner.statements.dump.DumpedSchema;
import io.partita.planner.statements.dump.LateIndexes;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.writes.send.WriteKeys;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates a table as a dump would, and fills it with the stored items of another. It holds one batch at a time. */
public final class TableCopy {
    private static final int BATCH_ITEMS = 1_000;
    private static final long BATCH_BYTES = 4L << 20;

    private final TableEnd source;
    private final TableEnd target;
    private final @Nullable OnTakenKey conflict;
    private final Consumer<String> notes;
    private final @Nullable Settings settings;

    /** Null unless the copy has created its table. */
    private @Nullable LateIndexes late;

    private long read;
    private long written;
    private long batchBytes;

    /** What happens to an item whose key the target has. */
    public enum OnTakenKey {
        FAIL,
        SKIP,
        REPLACE
    }

    /** What a new table does with the time to live and the capacity of its source. */
    public enum Settings {
        KEEP,
        DROP
    }

    /** Without a rule for conflicts, the target has to be new or empty. Without one for settings, the copy drops them. */
    public TableCopy(
            TableEnd source,
            TableEnd target,
            @Nullable OnTakenKey conflict,
            @Nullable Settings settings,
            Consumer<String> notes) {
        this.settings = settings;
        this.source = source;
        this.target = target;
        this.conflict = conflict;
        this.notes = notes;
    }

    /** Returns a summary. */
    public String run() throws SQLException {
        List<String> afterRows = List.of();
        if (target.exists()) {
            requireFit();
        } else {
            afterRows = create();
        }
        try {
            copyRows();
            for (String statement :
                    Stream.concat(lateIndexes().stream(), afterRows.stream()).toList()) {
                target.execute(statement);
            }
        } catch (SQLException failure) {
            notes.accept("the copy is incomplete; "
                    + (afterRows.isEmpty()
                                    && lateIndexes().isEmpty()
                                    && !TableDiff.key(source.table()).isEmpty()
                            ? "--on-conflict skip continues it"
                            : "drop its table, and copy again"));
            throw failure;
        }
        return String.format(Locale.ROOT, "%,d copied, %,d skipped", written, read - written);
    }

    private void requireFit() throws SQLException {
        SqlTable from = source.table();
        SqlTable to = target.table();
        if (!TableDiff.key(from).equals(TableDiff.key(to))
                || (to.isSqlTable() && !columns(from).equals(columns(to)))) {
            throw refused("has another key or other columns; partita export and import convert values");
        } else if ((conflict == null || TableDiff.key(to).isEmpty()) && !target.isEmpty()) {
            throw refused("has items already; "
                    + (TableDiff.key(to).isEmpty() ? "empty it" : "add --on-conflict skip or replace")
                    + ", or choose another name with --to");
        }
        notes.accept("the target has the table, so its indexes, constraints and sequences stay as they are");
    }

    private static Set<List<?>> columns(SqlTable table) {
        return table.columns().stream()
                .map(column -> Arrays.asList(column.name(), column.declaredType(), table.requires(column.name())))
                .collect(Collectors.toSet());
    }

    private QueryException refused(String why) {
        return new QueryException(
                QueryErrorCode.DUPLICATE_TABLE, "the table \"" + target.name() + "\" of the target " + why);
    }

    /** Creates the table, and returns the statements that complete it after its rows. */
    private List<String> create() throws SQLException {
        Set<String> present = new HashSet<>();
        if (source.table().isSqlTable()) {
            present.addAll(target.catalog().types().all().keySet());
            target.catalog().sequences().all().forEach(sequence -> present.add(sequence.name()));
        }
        IdentityColumn identity = IdentityColumn.of(source.table().definition());
        if (identity != null && present.contains(identity.identity().sequence().toLowerCase(Locale.ROOT))) {
            throw refused("would need the sequence " + identity.identity().sequence()
                    + ", which is taken; copy under another tablePrefix");
        }
        DumpedSchema schema = DumpedSchema.read(
                source.catalog(),
                source.options(),
                new DumpedPart(
                        Map.of(source.table().name(), target.name()),
                        present,
                        isInert() ? DumpedPart.Purpose.INERT_COPY : DumpedPart.Purpose.COPY),
                true);
        schema.warnings().forEach(notes);
        for (String statement : schema.beforeRows()) {
            target.execute(statement);
        }
        SqlTable created = target.table();
        SqlCatalog catalog = target.catalog();
        late = new LateIndexes(created, () -> catalog.withCapacity(created.definition()));
        return Stream.concat(schema.positions().stream(), schema.afterRows().stream())
                .toList();
    }

    private boolean isInert() {
        return settings != Settings.KEEP;
    }

    private List<String> lateIndexes() {
        return late == null ? List.of() : late.additions();
    }

    private void postponeIndexesFor(Map<String, AttributeValue> item) throws SQLException {
        if (late == null) {
            return;
        }
        for (IndexDefinition index : late.refusing(item)) {
            notes.accept("the item " + WriteKeys.ofRow(source.table(), Item.of(item))
                    + " does not fit the key of the index " + index.name()
                    + ", so the copy adds that index after the items");
            target.execute(late.postpone(index));
        }
    }

    private void copyRows() throws SQLException {
        String clause = switch (Objects.requireNonNullElse(conflict, OnTakenKey.FAIL)) {
            case FAIL -> "";
            case SKIP -> " ON CONFLICT DO NOTHING";
            case REPLACE -> " ON CONFLICT DO REPLACE";
        };
        Set<String> generated =
                target.table().rules().declarations().generated().keySet();
        try (PreparedStatement insert = target.connection()
                .prepareStatement("INSERT /*+ STORED */ INTO "
                        + Quoting.identifier(target.table().name(), true) + " VALUE [?]" + clause)) {
            source.forEachRow("copying " + source.name(), row -> {
                Map<String, AttributeValue> given = new LinkedHashMap<>(row);
                given.keySet().removeAll(generated);
                postponeIndexesFor(row);
                insert.setObject(1, AttributeValue.of(given));
                insert.addBatch();
                batchBytes += Item.of(row).sizeBytes();
                if (++read % BATCH_ITEMS == 0 || batchBytes >= BATCH_BYTES) {
                    send(insert);
                }
            });
            send(insert);
        }
    }

    private void send(PreparedStatement insert) throws SQLException {
        written += Arrays.stream(insert.executeBatch()).sum();
        batchBytes = 0;
    }
}
