package io.partita.planner.catalog.constraint;

import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.ConstraintClause;
import io.partita.parser.syntax.ConstraintClause.Action;
import io.partita.planner.values.row.PackedSqlValues;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A constraint as the schema record keeps it. Its expressions are SQL text that names columns exactly. */
public sealed interface TableConstraint {
    /** The id of a constraint that has no items in the guard table. */
    int NO_GUARDS = 0;

    String name();

    boolean isEnforced();

    /** What the keys of its items in the guard table begin with. It changes when they are rebuilt. */
    int id();

    TableConstraint with(String newName, int newId);

    /** The partition key that some values have in the guard table. */
    default AttributeValue pack(List<@Nullable AttributeValue> values) {
        return PackedSqlValues.begin()
                .add(AttributeValue.of(id()))
                .addAll(values)
                .key();
    }

    /**
     * UNIQUE, or a unique index. One that the primary key implies has no guards.
     *
     * @param condition of a partial index, or null
     * @param isUnindexed whether queries find its rows by their guards, because the table has {@code unique_indexes = false}
     */
    record Unique(
            String name,
            boolean isEnforced,
            int id,
            List<String> parts,
            @Nullable String condition,
            boolean isIndex,
            boolean nullsAreEqual,
            boolean isUnindexed)
            implements TableConstraint {
        public Unique {
            parts = List.copyOf(parts);
        }

        /** The same with other texts for its expressions. */
        public Unique edited(UnaryOperator<@Nullable String> edit) {
            return new Unique(
                    name,
                    isEnforced,
                    id,
                    parts.stream().map(edit).toList(),
                    edit.apply(condition),
                    isIndex,
                    nullsAreEqual,
                    isUnindexed);
        }

        /** The constraint that a unique index becomes. */
        public Unique asConstraint() {
            return new Unique(name, isEnforced, id, parts, condition, false, nullsAreEqual, isUnindexed);
        }

        public Unique withUnindexed(boolean value) {
            return new Unique(name, isEnforced, id, parts, condition, isIndex, nullsAreEqual, value);
        }

        @Override
        public Unique with(String newName, int newId) {
            return new Unique(newName, isEnforced, newId, parts, condition, isIndex, nullsAreEqual, isUnindexed);
        }
    }

    /** CHECK. */
    record Check(String name, boolean isEnforced, String condition) implements TableConstraint {
        @Override
        public int id() {
            return NO_GUARDS;
        }

        @Override
        public Check with(String newName, int newId) {
            return new Check(newName, isEnforced, condition);
        }
    }

    /**
     * FOREIGN KEY.
     *
     * @param hasLinks whether the guard table lists the children of each parent. Otherwise they are a range of their table's key
     * @param isSuspended whether it is not enforced only because its table was restored without its parent
     */
    record ForeignKey(
            String name,
            boolean isEnforced,
            int id,
            List<String> columns,
            String parent,
            List<String> referenced,
            Action onDelete,
            Action onUpdate,
            boolean matchesFull,
            ConstraintClause.Timing timing,
            boolean hasLinks,
            boolean isSuspended)
            implements TableConstraint {
        public ForeignKey {
            columns = List.copyOf(columns);
            referenced = List.copyOf(referenced);
        }

        @Override
        public ForeignKey with(String newName, int newId) {
            return new ForeignKey(
                    newName,
                    isEnforced,
                    newId,
                    columns,
                    parent,
                    referenced,
                    onDelete,
                    onUpdate,
                    matchesFull,
                    timing,
                    hasLinks,
                    isSuspended);
        }

        /** Its ON DELETE in the words of SQL. */
        public String deleteAction() {
            return onDelete.words();
        }

        /** Its ON UPDATE in the words of SQL. */
        public String updateAction() {
            return onUpdate.words();
        }

        /** The same while it waits for its parent. Links serve whatever key the table has by then. */
        public ForeignKey suspended() {
            return new ForeignKey(
                    name,
                    false,
                    NO_GUARDS,
                    columns,
                    parent,
                    referenced,
                    onDelete,
                    onUpdate,
                    matchesFull,
                    timing,
                    true,
                    true);
        }

        public ForeignKey withTiming(ConstraintClause.Timing other) {
            return new ForeignKey(
                    name,
                    isEnforced,
                    id,
                    columns,
                    parent,
                    referenced,
                    onDelete,
                    onUpdate,
                    matchesFull,
                    other,
                    hasLinks,
                    isSuspended);
        }

        public boolean isDeferrable() {
            return timing != ConstraintClause.Timing.NOT_DEFERRABLE;
        }

        public boolean isInitiallyDeferred() {
            return timing == ConstraintClause.Timing.INITIALLY_DEFERRED;
        }

        public ForeignKey resumed(int newId) {
            return new ForeignKey(
                    name,
                    true,
                    newId,
                    columns,
                    parent,
                    referenced,
                    onDelete,
                    onUpdate,
                    matchesFull,
                    timing,
                    hasLinks,
                    false);
        }

        public ForeignKey from(List<String> newColumns, boolean newLinks) {
            return new ForeignKey(
                    name,
                    isEnforced,
                    id,
                    newColumns,
                    parent,
                    referenced,
                    onDelete,
                    onUpdate,
                    matchesFull,
                    timing,
                    newLinks,
                    isSuspended);
        }

        public ForeignKey to(String newParent, List<String> newReferenced) {
            return new ForeignKey(
                    name,
                    isEnforced,
                    id,
                    columns,
                    newParent,
                    newReferenced,
                    onDelete,
                    onUpdate,
                    matchesFull,
                    timing,
                    hasLinks,
                    isSuspended);
        }
    }
}
