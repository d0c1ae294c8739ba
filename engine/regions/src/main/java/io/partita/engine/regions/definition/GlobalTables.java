package io.partita.engine.regions.definition;

import io.partita.engine.api.item.Item;
import io.partita.engine.partitions.load.job.EngineParts;
import io.partita.engine.partitions.load.job.OwnTable;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The global tables of a region, as rows of a hidden table. Safe for any number of threads, on any node. */
public final class GlobalTables {
    /** It also holds the positions of the links. */
    public static final String TABLE = OwnTable.PREFIX + "regions";

    private static final String GROUP = "tables";
    private static final String REVISION = "revision";

    private final OwnTable rows;

    public GlobalTables(EngineParts engine) {
        this.rows = new OwnTable(engine, TABLE);
    }

    public List<GlobalTable> all() {
        return rows.all(GROUP).stream()
                .map(row -> GlobalTable.decode(OwnTable.data(row)))
                .toList();
    }

    public @Nullable GlobalTable find(String name, String id) {
        Item row = rows.get(GROUP, name + "/" + id);
        return row == null ? null : GlobalTable.decode(OwnTable.data(row));
    }

    /**
     * Changes a record by compare-and-set, and returns it.
     *
     * @param change gets an {@linkplain GlobalTable#announced empty one} if there is none; is called again if the record changes meanwhile
     */
    public GlobalTable change(String name, String id, UnaryOperator<GlobalTable> change) {
        while (true) {
            Item row = rows.get(GROUP, name + "/" + id);
            GlobalTable before = row == null ? GlobalTable.announced(name, id) : GlobalTable.decode(OwnTable.data(row));
            GlobalTable after = change.apply(before);
            long revision = row == null ? 0 : OwnTable.number(row, REVISION);
            if (after.equals(before)
                    || rows.put(
                            GROUP,
                            name + "/" + id,
                            after.encode(),
                            Map.of(REVISION, revision + 1),
                            row == null ? OwnTable.ABSENT : OwnTable.has(REVISION, revision))) {
                return after;
            }
        }
    }
}
