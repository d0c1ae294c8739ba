package io.partita.parser.internal.statement;

import io.partita.parser.internal.PartitaParser;
import io.partita.parser.internal.diagnosis.ExpectationNames;
import io.partita.parser.internal.token.Source;
import io.partita.parser.internal.token.TokenList;
import io.partita.parser.syntax.Relation;
import io.partita.parser.syntax.Relation.Join;
import io.partita.parser.syntax.Relation.JoinCondition;
import io.partita.parser.syntax.Relation.JoinKind;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.antlr.v4.runtime.Token;

/**
 * Groups the joins of one relation from left to right. A join whose condition comes later takes all joins in between as its right side:
 * {@code a LEFT JOIN b JOIN c ON x ON y} is {@code a LEFT JOIN (b JOIN c ON x) ON y}.
 */
final class JoinChain {
    private final Source source;
    private final TokenList tokens;
    private final Builders builders;
    private final Deque<OpenJoin> open = new ArrayDeque<>();
    private Relation last;
    private Token start;

    /** A join that waits for its condition. */
    private record OpenJoin(Relation left, Token start, PartitaParser.JoinContext written) {}

    JoinChain(Source source, TokenList tokens, Builders builders, Relation first, Token start) {
        this.source = source;
        this.tokens = tokens;
        this.builders = builders;
        this.last = first;
        this.start = start;
    }

    /** Adds a join, and the conditions that follow its table. */
    void add(PartitaParser.JoinContext join, List<PartitaParser.JoinConditionContext> conditions) {
        PartitaParser.RelationPrimaryContext right = join.relationPrimary();
        open.push(new OpenJoin(last, start, join));
        last = builders.relations().primary(right);
        start = right.start;
        // The elements of a list belong to the row that holds them, and so need no condition.
        if (join.NATURAL() != null) {
            close(Optional.of(new Relation.Natural()), right.stop);
        } else if (join.CROSS() != null || (conditions.isEmpty() && last instanceof Relation.Unnested)) {
            close(Optional.empty(), right.stop);
        }
        for (PartitaParser.JoinConditionContext condition : conditions) {
            if (open.isEmpty()) {
                throw source.failure(
                        condition.start,
                        "no join waits for this condition; move it into WHERE, or add it to the one before with AND");
            }
            close(Optional.of(condition(condition)), condition.stop);
        }
    }

    private void close(Optional<JoinCondition> condition, Token stop) {
        OpenJoin join = open.pop();
        start = join.start();
        last = new Join(kind(join.written()), join.left(), last, condition, source.position(start, stop));
    }

    private static JoinKind kind(PartitaParser.JoinContext join) {
        if (join.joinKind() == null) {
            return join.CROSS() == null ? JoinKind.INNER : JoinKind.CROSS;
        }
        return JoinKind.valueOf(ExpectationNames.word(join.joinKind().start.getType()));
    }

    private JoinCondition condition(PartitaParser.JoinConditionContext context) {
        return context.expression() != null
                ? new Relation.On(builders.expressions().expression(context.expression()))
                : new Relation.Using(builders.names().columns(context.columnNames()));
    }

    /** All that was added. Fails if a join still has no condition. */
    Relation relation() {
        if (!open.isEmpty()) {
            throw source.failure(
                    tokens.get(open.getLast().written().relationPrimary().stop.getTokenIndex() + 1),
                    "this join has no condition; expected ON or USING");
        }
        return last;
    }
}
