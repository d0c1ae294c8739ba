package io.partita.planner.queries.operator.joins;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NullValue;
import io.partita.planner.plans.JoinKey;
import io.partita.planner.plans.JoinKind;
import io.partita.planner.plans.RowNode;
import io.partita.planner.queries.operator.tuples.Columns;
import io.partita.planner.queries.operator.tuples.TupleKey;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.row.Tuple;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a join is by: its kind, its keys on both sides, and the condition beside them. Immutable. */
final class JoinSides {
    private final JoinKind kind;
    private final int leftWidth;
    private final int rightWidth;
    private final Columns leftKeys;
    private final Columns rightKeys;
    private final boolean[] nullsMatch;
    private final @Nullable Scalar condition;
    private final Arguments arguments;

    private JoinSides(JoinKind kind, Width width, List<JoinKey> keys, @Nullable Scalar condition, Arguments arguments) {
        this.kind = kind;
        this.leftWidth = width.left();
        this.rightWidth = width.right();
        List<Scalar> left = new ArrayList<>(keys.size());
        List<Scalar> right = new ArrayList<>(keys.size());
        this.nullsMatch = new boolean[keys.size()];
        for (int i = 0; i < nullsMatch.length; i++) {
            left.add(keys.get(i).left());
            right.add(keys.get(i).right());
            nullsMatch[i] = keys.get(i).nullsMatch();
        }
        this.leftKeys = new Columns(left, arguments);
        this.rightKeys = new Columns(right, arguments);
        this.condition = condition;
        this.arguments = arguments;
    }

    /** How many columns each side has. */
    record Width(int left, int right) {}

    static JoinSides of(
            JoinKind kind, Width width, List<JoinKey> keys, @Nullable Scalar condition, Arguments arguments) {
        return new JoinSides(kind, width, keys, condition, arguments);
    }

    static JoinSides of(RowNode.HashJoin join, Arguments arguments) {
        return of(
                join.kind(), new Width(join.leftWidth(), join.rightWidth()), join.keys(), join.condition(), arguments);
    }

    JoinKind kind() {
        return kind;
    }

    int leftWidth() {
        return leftWidth;
    }

    Columns leftKeys() {
        return leftKeys;
    }

    Columns rightKeys() {
        return rightKeys;
    }

    TupleKey emptyKey() {
        return new TupleKey(nullsMatch.length);
    }

    /** Whether a row with this key can have a partner at all. */
    boolean canMatch(TupleKey key) {
        if (!key.hasNull()) {
            return true;
        }
        for (int i = 0; i < nullsMatch.length; i++) {
            if (!nullsMatch[i] && key.isNull(i)) {
                return false;
            }
        }
        return true;
    }

    /** Whether left rows without a partner stay. */
    boolean keepsLeft() {
        return kind == JoinKind.LEFT || kind == JoinKind.FULL;
    }

    /** Whether right rows without a partner stay. */
    boolean keepsRight() {
        return kind == JoinKind.RIGHT || kind == JoinKind.FULL;
    }

    /** Whether it is only asked if there is a partner. */
    boolean isExistence() {
        return kind == JoinKind.SEMI || kind == JoinKind.ANTI;
    }

    /** Whether a second right row of a key could change nothing. */
    boolean needsOneOfAKey() {
        return isExistence() && condition == null;
    }

    /** Whether there is no result without right rows. */
    boolean needsRight() {
        return kind == JoinKind.INNER || kind == JoinKind.RIGHT || kind == JoinKind.SEMI;
    }

    /** Both rows as one, or null if the condition is not true for them. */
    @Nullable
    Tuple pair(Tuple left, Tuple right) {
        if (condition == null && isExistence()) {
            return left;
        }
        @Nullable AttributeValue[] values = Arrays.copyOf(left.values(), leftWidth + rightWidth);
        System.arraycopy(right.values(), 0, values, leftWidth, rightWidth);
        Tuple pair = new Tuple(values);
        return condition == null || condition.isTrue(pair, arguments) ? pair : null;
    }

    Tuple withoutRight(Tuple left) {
        @Nullable AttributeValue[] values = Arrays.copyOf(left.values(), leftWidth + rightWidth);
        Arrays.fill(values, leftWidth, values.length, NullValue.NULL);
        return new Tuple(values);
    }

    Tuple withoutLeft(Tuple right) {
        @Nullable AttributeValue[] values = new AttributeValue[leftWidth + rightWidth];
        Arrays.fill(values, 0, leftWidth, NullValue.NULL);
        System.arraycopy(right.values(), 0, values, leftWidth, rightWidth);
        return new Tuple(values);
    }
}
