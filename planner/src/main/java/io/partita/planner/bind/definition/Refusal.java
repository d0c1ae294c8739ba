package io.partita.planner.bind.definition;

import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;

/** The refusals that definitions have in common. */
final class Refusal {
    private Refusal() {}

    static QueryException invalid(String message, Position position) {
        return new QueryException(QueryErrorCode.INVALID_STATEMENT, message, position);
    }

    static QueryException twice(String kind, Identifier name) {
        return invalid("the " + kind + " " + name.text() + " is declared twice", name.position());
    }
}
