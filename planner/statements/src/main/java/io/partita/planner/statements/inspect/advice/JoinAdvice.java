package io.partita.planner.statements.inspect.advice;

import io.partita.planner.plans.JoinKey;
import io.partita.planner.plans.JoinKind;
import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.RowTree;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.plans.path.Reach;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.expression.Scalar;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The indexes by which a join could look up the partners of a few rows, instead of scanning their table. */
final class JoinAdvice {
    private JoinAdvice() {}

    /** The statements for the joins at and below a node. */
    static Stream<String> in(RowNode node, ReadContext context) {
        return Stream.concat(
                node instanceof RowNode.HashJoin join ? of(join, context) : Stream.empty(),
                RowTree.inputs(node).stream().flatMap(input -> in(input, context)));
    }

    /** A side can be looked up only if the join does not keep its rows without a partner. */
    private static Stream<String> of(RowNode.HashJoin join, ReadContext context) {
        JoinKind kind = join.kind();
        return Stream.concat(
                kind == JoinKind.RIGHT || kind == JoinKind.FULL
                        ? Stream.empty()
                        : forSide(join.right(), join.left(), values(join, JoinKey::right), context),
                kind == JoinKind.INNER || kind == JoinKind.RIGHT || kind == JoinKind.SEMI
                        ? forSide(join.left(), join.right(), values(join, JoinKey::left), context)
                        : Stream.empty());
    }

    private static List<Scalar> values(RowNode.HashJoin join, Function<JoinKey, Scalar> side) {
        return join.keys().stream().map(side).toList();
    }

    private static Stream<String> forSide(RowNode side, RowNode other, List<Scalar> values, ReadContext context) {
        return values.stream()
                .flatMap(value -> WantedOrder.origin(side, value).stream())
                .filter(found -> found.access().path().spansAll() && hasFewRows(other, found.access()))
                .flatMap(
                        found -> OrderingStatements.of(found.access(), context)
                                .flatMap(statements -> statements.forLookups(found.value()))
                                .stream())
                .limit(1);
    }

    /** A lookup costs up to a read unit, however little it finds. */
    private static boolean hasFewRows(RowNode side, TableAccess scan) {
        List<TableAccess> accesses = RowTree.accesses(side);
        return !accesses.isEmpty()
                && accesses.stream()
                        .allMatch(access -> access.path().reach() == Reach.EQUALITY
                                && Math.max(1, access.estimate().rows())
                                        < scan.estimate().readUnits());
    }
}
