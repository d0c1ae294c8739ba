package io.partita.planner.binder.partiql;

import io.partita.engine.api.item.AttributeType;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Statement;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.util.Arrays;

/** The refusals that the driver and the server word or place differently. All others are the same for both. */
record RefusalVariants(StatementText text, boolean ofDriver) {

    QueryException like(Expression.Like like) {
        String word = like.ignoringCase() ? "ILIKE" : "LIKE";
        return PartiqlRefusals.operator(
                word, ofDriver ? like.position() : text.wordAfter(like.operand().position(), word));
    }

    QueryException alias(Identifier alias) {
        return PartiqlRefusals.clause(
                "AS",
                ofDriver ? alias.position() : text.wordBefore(alias.position().offset(), "AS"));
    }

    QueryException output(Expression output) {
        return PartiqlRefusals.invalid(
                ofDriver ? "Unsupported expression in select clause" : "Only document paths can be selected",
                output.position());
    }

    QueryException expression(Expression expression, QueryException ofServer) {
        return ofDriver ? PartiqlRefusals.invalid("Unsupported expression", expression.position()) : ofServer;
    }

    QueryException subquery(Expression predicate) {
        return ofDriver
                ? new QueryException(
                        QueryErrorCode.NOT_SUPPORTED_YET,
                        "subqueries outside of a SELECT are not supported yet",
                        predicate.position())
                : PartiqlRefusals.unexpectedToken();
    }

    QueryException insert(Statement.Insert insert, QueryException ofServer) {
        return ofDriver
                ? PartiqlRefusals.malformed("Expected VALUE and one item"
                        + PartiqlRefusals.at(insert.source().position()))
                : ofServer;
    }

    QueryException typeName(String name) {
        return new QueryException(
                QueryErrorCode.INVALID_VALUE,
                "Invalid attribute type name found; type: " + name + ", valid types: "
                        + (ofDriver ? Arrays.toString(AttributeType.values()) : "{B,NULL,SS,BOOL,L,BS,N,NS,S,M}"));
    }

    /** What a refusal calls an attribute of an inserted item. */
    String key(String root, String attribute) {
        return ofDriver ? root : root + "." + attribute;
    }
}
