package io.partita.planner.binder.definition.sketch;

import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;

/** The refusals that definitions have in common. */
public final class Refusal {
    private Refusal() {}

    public static QueryException invalid(String message, Position position) {
        return new QueryException(QueryErrorCode.INVALID_STATEMENT, message, position);
    }

    public static QueryException twice(String kind, Identifier name) {
        return invalid("the " + kind + " " + name.text() + " is declared twice", name.position());
    }
}
