package io.partita.session.registry;

import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.script.ScriptReader;
import io.partita.planner.plans.Plan;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.values.text.StoredLiteral;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One execution of a statement as a text that EXPLAIN takes. */
final class StatementExample {
    private static final int MOST_CHARACTERS = 4_000;

    private StatementExample() {}

    /** Returns the text with the parameters in their places. It is null if it is long, or if the statement searches for no rows and so has no plan worth showing. */
    static @Nullable String of(PreparedQuery query, List<@Nullable AttributeValue> parameters) {
        Plan plan = query.lastPlan();
        boolean searches = plan instanceof Plan.Locking
                || plan instanceof Plan.Staged
                || (plan instanceof Plan.Reading reading
                        && !reading.accesses().all().isEmpty())
                || (plan instanceof Plan.Writing writing && !(writing.write() instanceof WritePlan.Put));
        String text = query.source().text();
        if (!searches
                || text.length() > MOST_CHARACTERS
                || parameters.size() != query.parameters().size()
                || parameters.stream().mapToLong(HeapSize::of).sum() > MOST_CHARACTERS) {
            return null;
        }
        List<String> literals = parameters.stream()
                .map(value -> value == null ? "NULL" : StoredLiteral.of(value))
                .toList();
        Iterator<String> unnumbered = literals.iterator();
        Map<String, String> numbered = IntStream.range(0, literals.size())
                .boxed()
                .collect(Collectors.toMap(index -> "$" + (index + 1), literals::get));
        String example = ScriptReader.replace(
                text,
                token -> token.equals("?") && !text.contains("$1") && unnumbered.hasNext()
                        ? unnumbered.next()
                        : numbered.getOrDefault(token, token));
        return example.length() > MOST_CHARACTERS ? null : example;
    }
}
