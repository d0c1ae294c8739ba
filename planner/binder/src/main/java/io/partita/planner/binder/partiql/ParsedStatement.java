package io.partita.planner.binder.partiql;

import io.partita.engine.api.statement.StatementAccess.Action;
import io.partita.parser.StatementParser;
import io.partita.parser.SyntaxException;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Relation.TableReference;
import io.partita.parser.syntax.Statement;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A statement of which only the text has been looked at.
 *
 * @param index the index that it reads, or null for the table itself
 */
public record ParsedStatement(
        Statement statement,
        Action action,
        String table,
        @Nullable String index) {

    /** Parses the text, and reports syntax errors as DynamoDB does. */
    public static ParsedStatement parse(PartiqlBinding binding) {
        try {
            return of(StatementParser.parsePartiql(binding.text().text()), binding);
        } catch (SyntaxException failure) {
            throw SyntaxMistakes.translated(binding.text(), failure);
        }
    }

    /** Refuses the statements and clauses that PartiQL lacks. {@link ReadBinder} or {@link WriteBinder} comes next. */
    public static ParsedStatement of(Statement statement, PartiqlBinding binding) {
        if (statement instanceof Statement.QueryStatement query) {
            return read(statement, query.query(), binding);
        } else if (statement instanceof Statement.ExistsCheck exists) {
            return read(statement, exists.query(), binding);
        } else if (statement instanceof Statement.Insert insert && insert.kind() == Statement.InsertKind.INSERT) {
            checkClauses(insert, binding);
            return write(statement, Action.INSERT, insert.table(), Optional.empty(), binding);
        } else if (statement instanceof Statement.Update update) {
            update.from().ifPresent(others -> {
                throw PartiqlRefusals.clause("FROM", others.position());
            });
            return write(statement, Action.UPDATE, update.table(), update.alias(), binding);
        } else if (statement instanceof Statement.Delete delete) {
            delete.using().ifPresent(others -> {
                throw PartiqlRefusals.clause("USING", others.position());
            });
            return write(statement, Action.DELETE, delete.table(), delete.alias(), binding);
        }
        throw PartiqlRefusals.noDataManipulation();
    }

    private static ParsedStatement read(Statement statement, Query query, PartiqlBinding binding) {
        TableReference table = new SelectShape(binding).check(query);
        return new ParsedStatement(
                statement,
                Action.SELECT,
                table.table().text(),
                table.index().map(Identifier::text).orElse(null));
    }

    private static ParsedStatement write(
            Statement statement, Action action, Identifier table, Optional<Identifier> alias, PartiqlBinding binding) {
        alias.ifPresent(name -> binding.extension(() -> PartiqlRefusals.clause("AS", name.position())));
        return new ParsedStatement(statement, action, table.text(), null);
    }

    private static void checkClauses(Statement.Insert insert, PartiqlBinding binding) {
        RefusalVariants refusals = binding.variants();
        if (insert.alias().isPresent()) {
            throw refusals.insert(insert, PartiqlRefusals.unexpectedToken());
        } else if (insert.returning().isPresent()) {
            Position clause = insert.returning().get().position();
            throw refusals.insert(insert, PartiqlRefusals.clause("RETURNING", clause));
        } else if (insert.onConflict().isPresent()) {
            Position on = binding.text()
                    .wordBefore(insert.onConflict().get().position().offset() + 2, "ON");
            throw refusals.insert(insert, PartiqlRefusals.clause("ON CONFLICT", on));
        } else if (!(insert.source() instanceof Statement.InsertValue)) {
            throw refusals.insert(insert, PartiqlRefusals.unexpectedToken());
        }
    }

    public boolean isCheck() {
        return statement instanceof Statement.ExistsCheck;
    }

    /** Whether it only reads; a check stands among writes. */
    public boolean isRead() {
        return statement instanceof Statement.QueryStatement;
    }

    public boolean isReturning() {
        return (statement instanceof Statement.Update update
                        && update.returning().isPresent())
                || (statement instanceof Statement.Delete delete
                        && delete.returning().isPresent());
    }
}
