package io.partita.tck.sql.differential;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Makes a failing statement and its tables smaller for as long as they fail in the same way. */
final class Shrinking {
    private final Verdict failure;
    private final Reference reference;
    private List<RandomTable> tables;
    private RandomStatement statement;

    Shrinking(List<RandomTable> tables, RandomStatement statement, Verdict failure, Reference reference) {
        this.tables = tables;
        this.statement = statement;
        this.failure = failure;
        this.reference = reference;
    }

    /** What is left of it. */
    record Shrunk(List<RandomTable> tables, RandomStatement statement, Verdict verdict) {}

    /** Tries other choices before it leaves out words, because a simpler word can't be found by leaving out. */
    Shrunk shrink(List<Integer> choices) throws SQLException {
        try (Databases databases = Databases.of(tables, reference)) {
            statement = new FewerChoices(
                            choices,
                            made -> new RandomQuery(Choices.replay(made), tables, reference).statement(),
                            attempt -> fails(databases, attempt))
                    .shrink(statement);
            while (leaveOut(databases)) {}
        }
        for (int i = 0; i < tables.size(); i++) {
            if (statement.uses(tables.get(i))) {
                removeRows(i);
                removeValues(i);
            }
        }
        try (Databases databases = Databases.of(tables, reference)) {
            return new Shrunk(tables, statement, Verdict.of(databases, statement));
        }
    }

    private boolean fails(Databases databases, RandomStatement attempt) {
        return Verdict.of(databases, attempt).isLike(failure);
    }

    private boolean leaveOut(Databases databases) {
        boolean changed = false;
        Fragments fragments = new Fragments(statement);
        for (int length = Math.min(60, fragments.size()); length > 0; length--) {
            for (int from = 0; from + length <= fragments.size(); from++) {
                @Nullable RandomStatement attempt = fragments.without(from, from + length);
                if (attempt != null && fails(databases, attempt)) {
                    statement = attempt;
                    fragments = new Fragments(statement);
                    changed = true;
                }
            }
        }
        return changed;
    }

    private void removeRows(int table) throws SQLException {
        for (int length = 16; length > 0; length /= 2) {
            for (int from = 0; from + length <= tables.get(table).rows().size(); ) {
                List<List<String>> rows = new ArrayList<>(tables.get(table).rows());
                rows.subList(from, from + length).clear();
                if (!accept(table, rows)) {
                    from += length;
                }
            }
        }
    }

    private void removeValues(int table) throws SQLException {
        RandomTable whole = tables.get(table);
        for (int column = 0; column < whole.columns().size(); column++) {
            if (!whole.key().contains(whole.columns().get(column).text())) {
                List<List<String>> rows = new ArrayList<>();
                for (List<String> row : tables.get(table).rows()) {
                    List<String> values = new ArrayList<>(row);
                    values.set(column, "NULL");
                    rows.add(values);
                }
                accept(table, rows);
            }
        }
    }

    private boolean accept(int table, List<List<String>> rows) throws SQLException {
        List<RandomTable> attempt = new ArrayList<>(tables);
        attempt.set(table, tables.get(table).with(rows));
        try (Databases databases = Databases.of(attempt, reference)) {
            if (!fails(databases, statement)) {
                return false;
            }
        }
        tables = attempt;
        return true;
    }
}
