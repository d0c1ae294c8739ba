package io.partita.planner.binder.partiql;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Relation;
import io.partita.parser.syntax.Relation.TableReference;
import io.partita.planner.values.error.QueryException;

/** Which clauses a query may have. */
final class SelectShape {
    private final StatementText text;

    private final PartiqlBinding binding;

    SelectShape(PartiqlBinding binding) {
        this.text = binding.text();
        this.binding = binding;
    }

    /**
     * Refuses what other dialects have.
     *
     * @return the table or index that is read
     * @throws QueryException INVALID_STATEMENT
     */
    TableReference check(Query query) {
        int start = query.position().offset();
        if (!query.with().isEmpty()) {
            throw PartiqlRefusals.clause("WITH", text.wordFrom(start, "WITH"));
        } else if (query.body() instanceof Query.SetOperation operation) {
            String word = operation.operator().name();
            throw PartiqlRefusals.clause(word, text.wordAfter(operation.left().position(), word));
        } else if (!isBare(query)) {
            binding.extension(PartiqlRefusals::noDataManipulation);
            return check(bare(query));
        } else if (!(query.body() instanceof Query.Select)) {
            throw PartiqlRefusals.noDataManipulation();
        }
        Query.Select select = select(query);
        check(select);
        query.limit().ifPresent(limit -> {
            throw bound(limit, "LIMIT");
        });
        query.offset().ifPresent(offset -> {
            throw bound(offset, "OFFSET");
        });
        return table(select);
    }

    /** The query without the parentheses around it. */
    static Query bare(Query query) {
        return isBare(query) ? query : bare(((Query.Nested) query.body()).query());
    }

    private static boolean isBare(Query query) {
        return !(query.body() instanceof Query.Nested)
                || !query.with().isEmpty()
                || !query.orderBy().isEmpty()
                || query.limit().isPresent()
                || query.offset().isPresent();
    }

    /** The SELECT of a query that is nothing else. */
    static Query.Select select(Query query) {
        if (query.body() instanceof Query.Select select) {
            return select;
        }
        throw new IllegalStateException("the shape of the query has not been checked");
    }

    private QueryException bound(Expression count, String clause) {
        int offset = count.position().offset();
        String word = text.wordBefore(offset, clause).length() > 0 ? clause : "FETCH";
        return PartiqlRefusals.clause(word, text.wordBefore(offset, word));
    }

    private void check(Query.Select select) {
        int start = select.position().offset();
        if (select.distinct()) {
            throw PartiqlRefusals.clause("DISTINCT", text.wordFrom(start, "DISTINCT"));
        } else if (select.value().isPresent()) {
            throw PartiqlRefusals.clause("VALUE", text.wordFrom(start, "VALUE"));
        } else if (!select.groupBy().isEmpty()) {
            int offset = select.groupBy().get(0).position().offset();
            throw PartiqlRefusals.clause("GROUP BY", text.wordBefore(offset, "GROUP"));
        } else if (select.having().isPresent()) {
            int offset = select.having().get().position().offset();
            throw PartiqlRefusals.clause("HAVING", text.wordBefore(offset, "HAVING"));
        } else if (!select.windows().isEmpty()) {
            int offset = select.windows().get(0).position().offset();
            throw PartiqlRefusals.clause("WINDOW", text.wordBefore(offset, "WINDOW"));
        }
    }

    private TableReference table(Query.Select select) {
        Relation from = select.from().orElseThrow(() -> PartiqlRefusals.unexpectedToken());
        if (!(from instanceof TableReference table)) {
            throw PartiqlRefusals.severalTables();
        }
        table.alias().ifPresent(alias -> {
            throw PartiqlRefusals.clause("AS", alias.position());
        });
        return table;
    }
}
