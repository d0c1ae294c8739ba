package io.partita.planner.execute.operator.joins;

import io.partita.planner.execute.operator.joins.HeldRows.Held;
import io.partita.planner.execute.operator.tuples.CancellationCheck;
import io.partita.planner.execute.operator.tuples.TupleKey;
import io.partita.planner.model.expression.Tuple;
import io.partita.planner.model.plan.JoinKind;
import org.jspecify.annotations.Nullable;

/** The rows that one left row after another makes with the right rows that are held. */
final class Pairing {
    private final JoinSides sides;
    private final CancellationCheck cancellationCheck;
    private final TupleKey key;
    private Tuple left = new Tuple();
    private @Nullable Held candidate;
    private boolean isOpen;

    Pairing(JoinSides sides, CancellationCheck cancellationCheck) {
        this.sides = sides;
        this.cancellationCheck = cancellationCheck;
        this.key = sides.emptyKey();
    }

    /** Goes on with this left row. */
    void start(Tuple row, HeldRows right) {
        left = row;
        key.fill(sides.leftKeys(), row);
        candidate = sides.canMatch(key) ? right.first(key) : null;
        isOpen = true;
    }

    /** The next row that the left row makes, or null if there is none any more. */
    @Nullable
    Tuple next() {
        while (candidate != null) {
            Held partner = candidate;
            candidate = partner.next();
            cancellationCheck.step();
            Tuple pair = sides.pair(left, partner.tuple());
            if (pair != null) {
                isOpen = false;
                partner.foundPartner();
                if (!sides.isExistence()) {
                    return pair;
                }
                candidate = null;
                return sides.kind() == JoinKind.SEMI ? left : null;
            }
        }
        return isOpen ? alone() : null;
    }

    private @Nullable Tuple alone() {
        isOpen = false;
        if (sides.kind() == JoinKind.ANTI) {
            return left;
        }
        return sides.keepsLeft() ? sides.withoutRight(left) : null;
    }
}
