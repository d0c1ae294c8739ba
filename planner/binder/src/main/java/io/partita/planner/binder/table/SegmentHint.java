package io.partita.planner.binder.table;

import io.partita.parser.syntax.Hint;
import io.partita.parser.syntax.Statement;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.plans.AccessHints;
import java.util.List;

/**
 * The hint {@code SEGMENT(i n)}. It changes the rows of a query, so it is refused wherever the n results together would
 * not be the rows without it.
 */
public final class SegmentHint {
    public static final String NAME = "SEGMENT";

    private SegmentHint() {}

    static AccessHints.Segment bind(Hint hint, int most) {
        List<String> arguments = hint.arguments();
        if (arguments.size() == 2 && arguments.stream().allMatch(argument -> argument.matches("[0-9]{1,9}"))) {
            int number = Integer.parseInt(arguments.get(0));
            int of = Integer.parseInt(arguments.get(1));
            if (number < of && of <= most) {
                return new AccessHints.Segment(number, of);
            }
        }
        throw BindingRefusals.invalid(
                "hint SEGMENT takes the number of a segment, from 0, and how many there are, at most " + most
                        + ": SEGMENT(0 8)",
                hint.position());
    }

    public static void refuseInWrite(Statement statement) {
        if (statement instanceof Statement.Insert insert) {
            refuse(insert.hints());
        } else if (statement instanceof Statement.Update update) {
            refuse(update.hints());
        } else if (statement instanceof Statement.Delete delete) {
            refuse(delete.hints());
        }
    }

    public static void refuse(List<Hint> hints) {
        for (Hint hint : hints) {
            if (hint.name().equals(NAME)) {
                throw BindingRefusals.invalid(
                        "hint SEGMENT belongs to a SELECT from one table: no join, view or derived table",
                        hint.position());
            }
        }
    }
}
