package io.partita.planner.statements.inspect;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.mirror.MirrorState;
import io.partita.engine.api.system.SystemTable;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.queries.ListedRows;
import io.partita.planner.queries.RowCursor;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rows of SHOW MIRRORS. */
final class MirrorRows {

    private static final int MILLISECONDS = 3;

    private MirrorRows() {}

    /** @param table null for all */
    static RowCursor of(@Nullable String table, SqlCatalog catalog, ItemStore store, Instant now) {
        return new ListedRows(
                List.of(
                        ShownRows.text("table_name"),
                        ShownRows.text("source"),
                        ShownRows.text("state"),
                        new ColumnDescription("age_seconds", SqlType.NUMBER, null, null),
                        ShownRows.number("filled_items"),
                        ShownRows.number("expected_items"),
                        ShownRows.number("read_units"),
                        ShownRows.text("problem")),
                SystemTable.MIRRORS.readAll(store, "").stream()
                        .map(MirrorState::of)
                        .filter(mirror -> table == null
                                ? catalog.hasTable(mirror.table()) || mirror.problem() != null
                                : mirror.table().equals(table))
                        .sorted(Comparator.comparing(MirrorState::table))
                        .map(mirror -> row(mirror, now))
                        .toList());
    }

    private static List<@Nullable AttributeValue> row(MirrorState mirror, Instant now) {
        Duration age = mirror.age(now);
        String state = switch (mirror.phase()) {
            case CLEARING, SCANNING, CATCHING_UP -> "filling";
            case FOLLOWING -> mirror.obstacle(now) == null ? "following" : "stale";
            case DETACHED -> "detached";
        };
        return ShownRows.row(
                mirror.table(),
                mirror.source(),
                state,
                age == null ? null : BigDecimal.valueOf(age.toMillis(), MILLISECONDS),
                mirror.progress().items(),
                mirror.progress().expected(),
                Math.round(mirror.progress().readUnits()),
                state.equals("stale") && mirror.problem() == null ? mirror.obstacle(now) : mirror.problem());
    }
}
