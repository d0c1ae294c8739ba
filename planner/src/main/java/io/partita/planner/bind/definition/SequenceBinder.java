package io.partita.planner.bind.definition;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Statement;
import io.partita.planner.model.catalog.Sequence;
import io.partita.planner.model.plan.Plan;
import org.jspecify.annotations.Nullable;

/** Binds the statements about sequences. */
public final class SequenceBinder {
    /** The function that takes a number. It writes, so it is a statement of its own. */
    public static final String NEXTVAL = "NEXTVAL";

    private static final int LONGEST_NAME = 600;

    private SequenceBinder() {}

    /** The plan of such a statement; null for any other. */
    public static @Nullable Plan bind(Statement statement) {
        if (statement instanceof Statement.CreateSequence create) {
            Statement.Numbering numbering = create.numbering();
            return new Plan.CreatingSequence(
                    new Sequence(name(create.sequence()), numbering.start(), numbering.increment(), 0),
                    create.ifNotExists());
        } else if (statement instanceof Statement.RestartSequence restart) {
            return new Plan.RestartingSequence(name(restart.sequence()), restart.start());
        } else if (statement instanceof Statement.DropSequence drop) {
            return new Plan.DroppingSequence(name(drop.sequence()), drop.ifExists());
        } else if (statement instanceof Statement.ShowSequences) {
            return new Plan.Showing(Plan.Subject.SEQUENCES, null);
        }
        return statement instanceof Statement.QueryStatement query ? nextValue(query.query()) : null;
    }

    private static @Nullable Plan nextValue(Query query) {
        if (query.body() instanceof Query.Select select
                && isOneValue(query, select)
                && select.items().get(0) instanceof Query.Output output
                && output.expression() instanceof Expression.FunctionCall call
                && call.name().text().equalsIgnoreCase(NEXTVAL)
                && call.arguments().size() == 1
                && call.arguments().get(0) instanceof Expression.StringLiteral sequence) {
            return new Plan.TakingNumber(
                    name(new Identifier(sequence.value(), true, sequence.position())),
                    output.alias().map(Identifier::text).orElse("nextval"));
        }
        return null;
    }

    private static boolean isOneValue(Query query, Query.Select select) {
        return select.from().isEmpty()
                && select.items().size() == 1
                && select.where().isEmpty()
                && select.groupBy().isEmpty()
                && select.having().isEmpty()
                && query.limit().isEmpty()
                && query.offset().isEmpty();
    }

    private static String name(Identifier name) {
        if (name.text().isEmpty() || name.text().length() > LONGEST_NAME) {
            throw Refusal.invalid("the name of a sequence has 1 to " + LONGEST_NAME + " characters", name.position());
        }
        return name.text();
    }
}
