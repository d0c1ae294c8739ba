package io.partita.planner.queries.operator.subqueries;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NullValue;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.operator.tuples.TupleKey;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.Subqueries;
import io.partita.planner.values.expression.SubqueryFunction.Form;
import io.partita.planner.values.row.Tuple;
import io.partita.planner.values.session.Execution;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The distinct rows of a subquery, as far as they are needed. */
final class FoundRows implements Subqueries.Found {
    /** What an instance without rows takes on the heap. */
    static final int EMPTY_BYTES = 176;

    private static final AttributeValue TRUE = AttributeValue.of(true);
    private static final AttributeValue FALSE = AttributeValue.of(false);
    private static final List<Scalar> BOTH = List.of(new Scalar.Column(0), new Scalar.Column(1));

    private final MemoryBound memory;
    private final Set<TupleKey> rows = new HashSet<>();
    private final List<TupleKey> withNull = new ArrayList<>();
    private final List<AttributeValue> listed = new ArrayList<>();
    private @Nullable Tuple first;
    private long bytes;

    FoundRows(Execution execution) {
        this.memory = new MemoryBound(execution, "of subqueries", "add conditions to them, or write them as joins");
    }

    /**
     * Takes a row.
     *
     * @return whether more of them are needed
     */
    boolean add(Tuple row, Form form) {
        if (form == Form.ROWS) {
            AttributeValue numbered = numbered(row);
            hold(HeapSize.of(numbered));
            return listed.add(numbered);
        } else if (form == Form.VALUE && first != null) {
            throw new QueryException(
                    QueryErrorCode.MORE_THAN_ONE_ROW,
                    "a subquery that stands for one value returned more than one row;"
                            + " add a condition or LIMIT 1, or use IN or EXISTS");
        }
        if (first == null) {
            first = row;
            hold(HeapSize.of(row));
        }
        TupleKey key = TupleKey.of(row);
        if (form == Form.ANY && rows.add(key)) {
            hold(key.heapBytes());
            if (key.hasNull()) {
                withNull.add(key);
            }
        }
        return form != Form.EXISTS;
    }

    private static AttributeValue numbered(Tuple row) {
        Map<String, AttributeValue> columns = new HashMap<>();
        for (int i = 0; i < row.width(); i++) {
            if (row.value(i) != null) {
                columns.put(String.valueOf(i), row.value(i));
            }
        }
        return AttributeValue.of(columns);
    }

    /**
     * Counts something more that is held with the rows.
     *
     * @return everything that is
     */
    long hold(long more) {
        memory.add(more);
        bytes += more + MemoryBound.OVERHEAD;
        return bytes;
    }

    void release() {
        memory.release();
    }

    @Override
    public boolean isEmpty() {
        return first == null;
    }

    @Override
    public @Nullable AttributeValue only() {
        return first == null ? NullValue.NULL : first.value(0);
    }

    @Override
    public AttributeValue all() {
        return AttributeValue.of(listed);
    }

    @Override
    public AttributeValue matches(Tuple row, ScalarFunctions comparison) {
        if (comparison != ScalarFunctions.EQUAL) {
            return compares(row, comparison);
        }
        TupleKey sought = TupleKey.of(row);
        if (!sought.hasNull() && rows.contains(sought)) {
            return TRUE;
        }
        Iterable<TupleKey> undecided = sought.hasNull() ? rows : withNull;
        for (TupleKey candidate : undecided) {
            if (mayBeEqual(sought, candidate, row.width())) {
                return NullValue.NULL;
            }
        }
        return FALSE;
    }

    /** Whether no value differs that both rows know. */
    private static boolean mayBeEqual(TupleKey one, TupleKey other, int width) {
        for (int i = 0; i < width; i++) {
            if (!one.isNull(i) && !other.isNull(i) && !one.value(i).equals(other.value(i))) {
                return false;
            }
        }
        return true;
    }

    private AttributeValue compares(Tuple row, ScalarFunctions comparison) {
        boolean unknown = false;
        for (TupleKey candidate : rows) {
            AttributeValue result =
                    comparison.evaluate(BOTH, new Tuple(row.value(0), candidate.value(0)), Arguments.NONE);
            if (TRUE.equals(result)) {
                return TRUE;
            }
            unknown |= !FALSE.equals(result);
        }
        return unknown ? NullValue.NULL : FALSE;
    }
}
