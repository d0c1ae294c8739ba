package io.partita.planner.catalog;

import io.partita.engine.api.gate.GuardOwners;
import io.partita.engine.api.table.TableDescription;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.View;
import io.partita.planner.values.error.QueryException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Notes what one compilation asks a catalog. Another database that gives the same answers would get the same plan. Only questions about tables and
 * rights can be asked again, so any other use of the catalog, and any use by another thread, leaves the witness without answers.
 */
public final class CatalogWitness {
    private final SqlCatalog plain;
    private final SqlCatalog watched;
    private final long usesOfSamples;
    private final List<Asked> answers = new ArrayList<>();
    private final Thread compiling = Thread.currentThread();
    private volatile boolean isListening = true;

    private record Asked(Function<SqlCatalog, ?> question, Object value) {}

    public CatalogWitness(SqlCatalog plain) {
        this.plain = plain;
        this.watched = plain.watchedBy(this);
        this.usesOfSamples = plain.samples().uses();
    }

    /** The catalog for the compilation. After {@link #stop}, it is an ordinary one. */
    public SqlCatalog catalog() {
        return watched;
    }

    <T> T ask(Function<SqlCatalog, T> question) {
        try {
            T value = question.apply(plain);
            note(question, value);
            return value;
        } catch (RuntimeException failure) {
            // The binder may go on after it.
            stop();
            throw failure;
        }
    }

    /** @param question holds on to nothing of its database */
    void note(Function<SqlCatalog, ?> question, Object value) {
        if (isListening && Thread.currentThread().equals(compiling) && !(value instanceof View)) {
            answers.add(new Asked(question, value));
        } else {
            stop();
        }
    }

    public void stop() {
        // The threads that execute the plan come here too, and should not write to shared memory.
        if (isListening) {
            isListening = false;
        }
    }

    /** Whether a table of the plan is one that the catalog has given, and not one that the binder has made from that. */
    @SuppressWarnings("ReferenceEquality")
    public boolean hasGiven(SqlTable table) {
        return answers.stream()
                .anyMatch(answer -> answer.value() instanceof SqlTable given
                        && given.description() == table.description()
                        && given.kept() == table.kept()
                        && given.columns().equals(table.columns()));
    }

    /** What the plan rests on, or null if that is more than can be asked again. */
    public @Nullable Answers answers() {
        return isListening && plain.samples().uses() == usesOfSamples
                ? new Answers(answers.stream()
                        .map(answer -> new Asked(answer.question(), comparable(answer.value())))
                        .toList())
                : null;
    }

    /** A table without what tells it from its like in another database: its versions, its time of creation and the name of its guard table. */
    private static Object comparable(Object value) {
        if (!(value instanceof SqlTable table)) {
            return value;
        }
        TableDescription described = table.description();
        return Arrays.asList(
                GuardOwners.withoutGuards(table.definition()),
                table.rules().guards() == null,
                table.rules().lackGuards(described.created()),
                table.isMirror(),
                described.status(),
                described.size(),
                described.indexes(),
                described.schemaStatus().takesVersions(),
                described.schemaStatus().fault());
    }

    /** Holds on to nothing of its database. Safe to share between threads. */
    public static final class Answers {
        private final List<Asked> expected;

        private Answers(List<Asked> expected) {
            this.expected = expected;
        }

        /** The tables of a catalog by their names, or null if one of its answers differs. */
        public @Nullable Map<String, SqlTable> tablesIn(SqlCatalog catalog) {
            Map<String, SqlTable> tables = new HashMap<>();
            try {
                for (Asked answer : expected) {
                    Object value = answer.question().apply(catalog);
                    if (!comparable(value).equals(answer.value())) {
                        return null;
                    } else if (value instanceof SqlTable table) {
                        tables.put(table.name(), table);
                    }
                }
                return tables;
            } catch (QueryException refusal) {
                // The binder meets it too, and knows what to say.
                return null;
            }
        }
    }
}
