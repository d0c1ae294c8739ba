package io.partita.planner.catalog.constraint;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.Conversion;
import io.partita.engine.api.table.TableSchema;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What remains to be done to a table before it has a schema again. Any client can do it, also a second time. While a change
 * only checks and stages rows, this is what takes it back; one write of the record then replaces it by what finishes the change.
 *
 * @param owner the client that is working on it
 * @param renewed the heartbeat of the owner, which rises with each renewal, or {@link #RELEASED}
 * @param reserved the attributes that other clients may not store meanwhile, or null if they may not write at all
 * @param draft null unless the change is a part of the commit of a draft, whose journal has the lease
 */
public record PendingChange(
        String owner,
        long renewed,
        Steps steps,
        @Nullable List<String> reserved,
        @Nullable DraftMark draft) {
    /** The heartbeat of a change that any client may take over at once. */
    public static final long RELEASED = 0;

    /** A change that holds up all writers. */
    public PendingChange(String owner, long renewed, Steps steps) {
        this(owner, renewed, steps, null, null);
    }

    /**
     * Ties a table to the commit of a draft.
     *
     * @param number tells the table from the others of the draft while their names change
     * @param isApplied whether the table has its new schema
     */
    public record DraftMark(String journal, int number, boolean isApplied) {}

    public boolean holdsUp(TableIntent intent) {
        return switch (intent) {
            case READ -> steps.hidesRows();
            case WRITE -> reserved == null;
            case DEFINE -> true;
        };
    }

    /**
     * The steps, in the order in which they are taken.
     *
     * @param hidesRows whether rows are in between two schemas, so that queries have to wait as writes do
     * @param truncates whether all rows go
     * @param staged the attributes that take the values which were staged for them
     * @param fills the values of the attributes that rows lack
     * @param announces whether the parents of the table have yet to learn of its foreign keys
     * @param sweeps whether the guard table may have items of constraints that are gone
     * @param discarded the tables that are dropped; the table itself if its creation is taken back
     * @param schema the one that the table has afterwards
     */
    public record Steps(
            boolean hidesRows,
            boolean truncates,
            List<String> droppedIndexes,
            List<String> staged,
            Map<String, AttributeValue> fills,
            List<String> removed,
            List<AddedIndex> addedIndexes,
            boolean announces,
            List<Follower> followers,
            boolean sweeps,
            List<String> discarded,
            TableSchema schema) {
        public Steps {
            droppedIndexes = List.copyOf(droppedIndexes);
            staged = List.copyOf(staged);
            fills = Map.copyOf(fills);
            removed = List.copyOf(removed);
            addedIndexes = List.copyOf(addedIndexes);
            followers = List.copyOf(followers);
            discarded = List.copyOf(discarded);
        }

        /** Steps that change no visible value and no index. */
        public static Steps undoing(List<String> removed, boolean sweeps, List<String> discarded, TableSchema schema) {
            return new Steps(
                    false, false, List.of(), List.of(), Map.of(), removed, List.of(), false, List.of(), sweeps,
                    discarded, schema);
        }

        /** Steps that settle a new or moved table among its relatives. */
        public static Steps settling(List<Follower> followers, List<String> discarded, TableSchema schema) {
            return new Steps(
                    true, false, List.of(), List.of(), Map.of(), List.of(), List.of(), true, followers, false,
                    discarded, schema);
        }

        /** Steps that tell other tables of renamed columns. */
        public static Steps following(List<Follower> followers, TableSchema schema) {
            return new Steps(
                    true, false, List.of(), List.of(), Map.of(), List.of(), List.of(), false, followers, false,
                    List.of(), schema);
        }

        /** Steps that only replace the indexes and the schema. */
        public static Steps reshaping(
                boolean hidesRows, List<String> dropped, List<AddedIndex> added, TableSchema schema) {
            return new Steps(
                    hidesRows, false, dropped, List.of(), Map.of(), List.of(), added, false, List.of(), false,
                    List.of(), schema);
        }

        /** Steps that empty a table and its guard table. */
        public static Steps truncating(TableSchema schema) {
            return new Steps(
                    true, true, List.of(), List.of(), Map.of(), List.of(), List.of(), false, List.of(), false,
                    List.of(), schema);
        }

        public Steps withTruncation(boolean empties) {
            return new Steps(
                    hidesRows,
                    empties,
                    droppedIndexes,
                    staged,
                    fills,
                    removed,
                    addedIndexes,
                    announces,
                    followers,
                    sweeps,
                    discarded,
                    schema);
        }

        public Steps withDroppedIndexes(List<String> dropped) {
            return new Steps(
                    hidesRows,
                    truncates,
                    dropped,
                    staged,
                    fills,
                    removed,
                    addedIndexes,
                    announces,
                    followers,
                    sweeps,
                    discarded,
                    schema);
        }

        public Steps withoutStaged() {
            return withRows(fills, removed);
        }

        /** What remains when the rows have their new values. */
        public Steps withoutRows() {
            return withRows(Map.of(), List.of());
        }

        private Steps withRows(Map<String, AttributeValue> filling, List<String> removing) {
            return new Steps(
                    hidesRows,
                    truncates,
                    droppedIndexes,
                    List.of(),
                    filling,
                    removing,
                    addedIndexes,
                    announces,
                    followers,
                    sweeps,
                    discarded,
                    schema);
        }

        /** Steps that drop a table, last among some others. */
        public static Steps dropping(List<String> discarded, TableSchema schema) {
            return new Steps(
                    true, false, List.of(), List.of(), Map.of(), List.of(), List.of(), false, List.of(), false,
                    discarded, schema);
        }

        /** Steps that drop a table whose successor has all its rows. Its parents go on knowing its name. */
        public static Steps leaving(String table, TableSchema schema) {
            return settling(List.of(), List.of(table), schema);
        }

        /** What remains when only indexes are missing. A client that takes over then does not drop them again. */
        public Steps onlyIndexes(TableSchema finished) {
            return new Steps(
                    hidesRows,
                    false,
                    List.of(),
                    List.of(),
                    Map.of(),
                    List.of(),
                    addedIndexes,
                    false,
                    List.of(),
                    false,
                    discarded,
                    finished);
        }

        /** What they do to a row that has no staged values. */
        public Conversion conversion() {
            return new Conversion(Map.of(), Set.copyOf(removed), fills);
        }

        public boolean changeRows() {
            return !staged.isEmpty() || !fills.isEmpty() || !removed.isEmpty();
        }
    }

    /**
     * A foreign key of another table that has to follow its parent.
     *
     * @param parent the name that the parent has afterwards, or null if the foreign key is dropped
     */
    public record Follower(
            String table, String constraint, @Nullable String parent, List<String> referenced) {
        public Follower {
            referenced = List.copyOf(referenced);
        }
    }
}
