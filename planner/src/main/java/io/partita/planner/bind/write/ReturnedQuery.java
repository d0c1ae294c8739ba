package io.partita.planner.bind.write;

import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Operands;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Statement;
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
            Function<Optional<Statement.Returning>, Statement> write) {
        List<Query.SelectItem> items = clause.map(Statement.Returning::items).orElse(List.of());
        if (items.stream()
                .noneMatch(item -> item instanceof Query.Output output && Operands.hasSubquery(output.expression()))) {
            return statement;
        }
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
}
