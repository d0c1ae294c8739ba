package io.partita.planner.plans;

import io.partita.engine.api.expression.Path;
import io.partita.planner.catalog.column.ColumnRule;
import io.partita.planner.catalog.column.ColumnRules;
import io.partita.planner.catalog.column.RowDefaults;
import io.partita.planner.catalog.column.StoredForm;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.type.ColumnDescription;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A write of items, each of them one conditional request or a few. */
public sealed interface WritePlan {

    SqlTable table();

    /** Whether it is an INSERT to which an item that is there already is a mistake. */
    default boolean failsOnDuplicates() {
        WritePlan put = this instanceof PutEach each ? each.put() : this;
        return put instanceof Put rows && rows.conflict() == Conflict.FAIL;
    }

    /** Whether it puts rows. */
    default boolean inserts() {
        return this instanceof Put || this instanceof PutEach;
    }

    /** How many of the rows that it has written count towards a new look at the size of the table. Updates by key leave their number alone. */
    default long growth(long written) {
        return this instanceof Update ? 0 : written;
    }

    /** The attributes that it assigns or removes in rows that exist. */
    default Set<String> assigned() {
        WritePlan write = this instanceof PutEach each ? each.put() : this;
        if (write instanceof Steps steps) {
            return steps.steps().stream()
                    .flatMap(step -> step.assigned().stream())
                    .collect(Collectors.toSet());
        }
        List<Assignment> assignments = write instanceof Put put && put.update() != null
                ? put.update().assignments()
                : write instanceof Update update
                        ? update.assignments()
                        : write instanceof UpdateEach update
                                ? update.assignments()
                                : write instanceof EachFound found ? found.assignments() : null;
        return assignments == null
                ? Set.of()
                : assignments.stream()
                        .map(assignment -> assignment.path().attribute())
                        .collect(Collectors.toSet());
    }

    default ConflictTarget conflictTarget() {
        WritePlan write = this instanceof Steps steps ? steps.steps().get(0) : this;
        return (write instanceof PutEach each ? each.put() : write) instanceof Put put
                ? put.target()
                : ConflictTarget.KEY;
    }

    /** What RETURNING asks for, or null. */
    @Nullable
    Returned returned();

    /** Whether RETURNING has expressions, which can fail after the items are written. */
    default boolean computesReturned() {
        Returned returned = returned();
        return returned != null && !returned.outputs().stream().allMatch(Scalar.Attribute.class::isInstance);
    }

    /** The queries that give it its rows. */
    default Stream<Plan.Reading> queries() {
        if (this instanceof Steps all) {
            return all.steps().stream().flatMap(WritePlan::queries);
        }
        return this instanceof PutEach put
                ? Stream.of(put.query())
                : this instanceof EachFound found ? Stream.of(found.query()) : Stream.empty();
    }

    /**
     * INSERT, UPSERT and REPLACE of one or more rows.
     *
     * @param items each a scalar whose value is a map
     * @param columns what the attributes take; null in Amazon's dialect, which stores values as they are
     * @param conflict what happens if there is an item with the key
     * @param update what is done to that item if the conflict is UPDATE, else null
     */
    record Put(
            SqlTable table,
            List<Scalar> items,
            @Nullable ColumnRules columns,
            RowDefaults defaults,
            Conflict conflict,
            ConflictTarget target,
            @Nullable ConflictUpdate update,
            @Nullable Returned returned)
            implements WritePlan {
        public Put {
            items = List.copyOf(items);
        }
    }

    /**
     * INSERT, UPSERT and REPLACE of the rows of a query.
     *
     * @param put what becomes of each row; its own items are none
     * @param attributes one for each column of the query, or empty if its only column is the item
     * @param allFirst whether the query is read to its end before the first row is written, because it may read the
     *     table that is written
     */
    record PutEach(Put put, Plan.Reading query, List<String> attributes, boolean allFirst) implements WritePlan {
        public PutEach {
            attributes = List.copyOf(attributes);
        }

        @Override
        public SqlTable table() {
            return put.table();
        }

        @Override
        public @Nullable Returned returned() {
            return put.returned();
        }
    }

    /**
     * Several writes of one table as one statement: the clauses of MERGE, or rows of VALUES that have subqueries. All their queries
     * are read before the first row is written.
     */
    record Steps(List<WritePlan> steps) implements WritePlan {
        public Steps {
            steps = List.copyOf(steps);
        }

        @Override
        public SqlTable table() {
            return steps.get(0).table();
        }

        @Override
        public @Nullable Returned returned() {
            return steps.get(0).returned();
        }
    }

    /**
     * The conflicts that ON CONFLICT handles. Any other one is an error.
     *
     * @param uniques the names of constraints that have guards
     */
    record ConflictTarget(boolean isKey, Set<String> uniques) {
        public static final ConflictTarget KEY = new ConflictTarget(true, Set.of());

        public ConflictTarget {
            uniques = Set.copyOf(uniques);
        }
    }

    /** What happens to an INSERT whose key exists. */
    enum Conflict {
        FAIL,
        IGNORE,
        REPLACE,
        UPDATE
    }

    /**
     * ON CONFLICT DO UPDATE.
     *
     * @param assignments whose scalars, like those of the guard, have the row that was to be inserted as argument
     *     {@link #EXCLUDED}
     */
    record ConflictUpdate(List<Assignment> assignments, Guard guard) {
        /** The slot of the row that was to be inserted, a map. */
        public static final int EXCLUDED = -1;

        public ConflictUpdate {
            assignments = List.copyOf(assignments);
        }
    }

    /**
     * What must hold of an item at the moment in which it is written.
     *
     * @param conjuncts all of it
     * @param condition what of it the store has to check; null for nothing
     * @param unchanged the attributes that must be as they were read, because what depends on them is not evaluated by
     *     the store
     */
    record Guard(List<Scalar> conjuncts, @Nullable Scalar condition, List<String> unchanged) {
        public Guard {
            conjuncts = List.copyOf(conjuncts);
            unchanged = List.copyOf(unchanged);
        }
    }

    /**
     * The items that a write without a key is for.
     *
     * @param access finds them: reads their keys, and what the guard needs
     * @param allFirst whether all of them are found before the first is written, because what is written moves items in
     *     the index that is read
     */
    record Search(TableAccess access, boolean allFirst) {}

    /** UPDATE of the items that a search finds. */
    record UpdateEach(
            SqlTable table,
            Search search,
            List<Assignment> assignments,
            Guard guard,
            @Nullable Returned returned) implements WritePlan {
        public UpdateEach {
            assignments = List.copyOf(assignments);
        }
    }

    /** DELETE of the items that a search finds. */
    record DeleteEach(
            SqlTable table,
            Search search,
            Guard guard,
            @Nullable Returned returned) implements WritePlan {}

    /**
     * UPDATE or DELETE of the items that a query finds, because their WHERE or what is assigned has subqueries. All of
     * them are found before the first is written.
     *
     * @param attributes what the columns of the query are: the key, what the guard needs, and names that no item has for
     *     what subqueries give to the assignments
     * @param rechecked the attributes that subqueries, or conditions with subqueries, read; if one of them changes
     *     before its item is written, the query runs again for that item
     * @param assignments null for a delete
     * @param isJoined whether the query may find an item several times, of which the first counts
     */
    record EachFound(
            SqlTable table,
            Plan.Reading query,
            List<String> attributes,
            Set<String> rechecked,
            @Nullable List<Assignment> assignments,
            Guard guard,
            boolean isJoined,
            @Nullable Returned returned)
            implements WritePlan {
        public EachFound {
            attributes = List.copyOf(attributes);
            rechecked = Set.copyOf(rechecked);
            assignments = assignments == null ? null : List.copyOf(assignments);
        }
    }

    /**
     * UPDATE of one item.
     *
     * @param condition beside the existence of the item, or null
     * @param guard of the item when it has to be looked at, because the store cannot make what is assigned; null in
     *     Amazon's dialect, where that is an error
     * @param failsIfAbsent whether an absent item or a false condition is an error (partiql) or 0 rows (sql)
     */
    record Update(
            SqlTable table,
            ItemKey key,
            List<Assignment> assignments,
            @Nullable Scalar condition,
            @Nullable Guard guard,
            boolean failsIfAbsent,
            @Nullable Returned returned)
            implements WritePlan {
        public Update {
            assignments = List.copyOf(assignments);
        }
    }

    /**
     * DELETE of one item.
     *
     * @param condition beside the key, or null
     * @param failsOnCondition whether a false condition on an existing item is an error (partiql) or 0 rows (sql)
     */
    record Delete(
            SqlTable table,
            ItemKey key,
            @Nullable Scalar condition,
            boolean failsOnCondition,
            @Nullable Returned returned)
            implements WritePlan {}

    /** The primary key as constant scalars. */
    record ItemKey(Scalar partition, @Nullable Scalar sort) {}

    /** One SET or REMOVE. */
    sealed interface Assignment {
        Path path();
    }

    /**
     * SET path = value.
     *
     * @param column what the attribute takes; null in Amazon's dialect, which stores values as they are
     * @param form how the value follows the one that it replaces; null if the column is
     */
    record SetTo(
            Path path,
            UpdateValue value,
            @Nullable ColumnRule column,
            @Nullable StoredForm form) implements Assignment {
        /** Stores the value as it is. */
        public SetTo(Path path, UpdateValue value) {
            this(path, value, null, null);
        }
    }

    record Remove(Path path) implements Assignment {}

    /** {@code SET p = set_add(p, x)}. */
    record AddToSet(Path path, Scalar elements) implements Assignment {}

    /** {@code SET p = set_delete(p, x)}. */
    record DeleteFromSet(Path path, Scalar elements) implements Assignment {}

    /** What SET assigns, in the forms that an update expression has. */
    sealed interface UpdateValue {}

    /**
     * A value that does not depend on the item.
     *
     * @param value a constant scalar
     */
    record Given(Scalar value) implements UpdateValue {}

    /** A value that the store cannot make of the item, so that it is made here of the item as it was read. */
    record Computed(Scalar value) implements UpdateValue {}

    record At(Path path) implements UpdateValue {}

    /**
     * A value that the store makes of most items as SQL has it. Of the others it is made here, as if it were
     * {@link Computed}.
     *
     * @param form made of {@link Given}, {@link At}, {@link FirstKnown}, {@link Plus} and {@link Minus}
     * @param reads the attributes that the value depends on
     */
    record MadeByStore(UpdateValue form, Scalar value, List<String> reads) implements UpdateValue {
        public MadeByStore {
            reads = List.copyOf(reads);
        }
    }

    /** COALESCE. */
    record FirstKnown(List<UpdateValue> values) implements UpdateValue {
        public FirstKnown {
            values = List.copyOf(values);
        }
    }

    /** {@code if_not_exists(path, otherwise)}, for which NULL exists. */
    record AtOrElse(Path path, UpdateValue otherwise) implements UpdateValue {}

    record Plus(UpdateValue left, UpdateValue right) implements UpdateValue {}

    record Minus(UpdateValue left, UpdateValue right) implements UpdateValue {}

    record ListAppend(UpdateValue left, UpdateValue right) implements UpdateValue {}

    /**
     * What RETURNING asks for.
     *
     * @param outputs evaluated over the returned image, or empty for all of its attributes
     */
    record Returned(Image image, List<Scalar> outputs, List<ColumnDescription> columns) {
        public Returned {
            outputs = List.copyOf(outputs);
            columns = List.copyOf(columns);
        }
    }

    /** Which image of the item. */
    enum Image {
        ALL_OLD,
        MODIFIED_OLD,
        ALL_NEW,
        MODIFIED_NEW
    }
}
