package io.partita.planner.binder.write;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Operands;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Relation;
import io.partita.parser.syntax.Statement;
import io.partita.planner.catalog.names.StatementNames;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Rewrites a write whose RETURNING has subqueries as {@code WITH w AS (write RETURNING *) SELECT items FROM w}. */
public final class ReturnedQuery {
    private ReturnedQuery() {}

    /** Any other statement is returned as it is. */
    public static Statement of(Statement statement) {
        Statement write = statement instanceof Statement.WriteWith prefixed ? prefixed.write() : statement;
        if (write instanceof Statement.Insert insert) {
            return query(
                    statement,
                    insert.returning(),
                    insert.alias().orElse(insert.table()),
                    Optional.empty(),
                    all -> new Statement.Insert(
                            insert.kind(),
                            insert.hints(),
                            insert.table(),
                            insert.alias(),
                            insert.source(),
                            insert.overridesIdentity(),
                            insert.onConflict(),
                            all,
                            insert.position()));
        } else if (write instanceof Statement.Update update) {
            return query(
                    statement,
                    update.returning(),
                    update.alias().orElse(update.table()),
                    update.from(),
                    all -> new Statement.Update(
                            update.hints(),
                            update.table(),
                            update.alias(),
                            update.clauses(),
                            update.from(),
                            update.where(),
                            all,
                            update.position()));
        } else if (write instanceof Statement.Delete delete) {
            return query(
                    statement,
                    delete.returning(),
                    delete.alias().orElse(delete.table()),
                    delete.using(),
                    all -> new Statement.Delete(
                            delete.hints(),
                            delete.table(),
                            delete.alias(),
                            delete.using(),
                            delete.where(),
                            all,
                            delete.position()));
        }
        return statement;
    }

    private static Statement query(
            Statement statement,
            Optional<Statement.Returning> clause,
            Identifier table,
            Optional<Relation> others,
            Function<Optional<Statement.Returning>, Statement> write) {
        List<Query.SelectItem> items = clause.map(Statement.Returning::items).orElse(List.of());
        if (items.stream()
                .noneMatch(item -> item instanceof Query.Output output && Operands.hasSubquery(output.expression()))) {
            return statement;
        }
        others.stream().flatMap(WriteScope::names).forEach(other -> requireUnread(other, items));
        Position at = statement.position();
        Identifier name = new Identifier("written rows", true, at);
        Statement whole = write.apply(clause.map(own -> new Statement.Returning(
                own.image(), List.of(new Query.AllColumns(Optional.of(table), at)), own.position())));
        List<Query.CommonTable> with =
                new ArrayList<>(statement instanceof Statement.WriteWith prefixed ? prefixed.with() : List.of());
        with.add(new Query.CommonTable(
                name, List.of(), Query.of(new Query.Effect(whole, at)), Optional.empty(), List.of(), at));
        return new Statement.QueryStatement(
                new WrittenTable(name, Optional.of(table), List.of(), Optional.empty(), with)
                        .query(items, Optional.empty()),
                at);
    }

    /** The query lacks the tables of FROM and USING, and a column of the written row must not answer in their place. */
    private static void requireUnread(Identifier other, List<Query.SelectItem> items) {
        for (Query.SelectItem item : items) {
            if (item instanceof Query.Output output
                    && Operands.anyMatch(
                            output.expression(),
                            part -> part instanceof Expression.PathExpression path
                                    && StatementNames.isDotted(path)
                                    && path.root().text().equalsIgnoreCase(other.text()))) {
                throw new QueryException(
                        QueryErrorCode.UNKNOWN_TABLE,
                        "a RETURNING with a subquery cannot read the table \"" + other.text()
                                + "\"; put the write into WITH, and the subquery into the SELECT after it",
                        output.position());
            }
        }
    }
}
