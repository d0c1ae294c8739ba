package io.partita.planner.statements.inspect.entity;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.queries.ListedRows;
import io.partita.planner.queries.RowCursor;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rows of SHOW ENTITIES. */
public final class EntityRows {
    private static final List<ColumnDescription> COLUMNS = List.of(
            column("view_name", SqlType.STRING),
            column("sampled_rows", SqlType.BIGINT),
            column("left_out", SqlType.BIGINT),
            column("statement", SqlType.STRING),
            column("breaking_rules", SqlType.BIGINT),
            column("notes", SqlType.STRING));

    private EntityRows() {}

    public static RowCursor of(SqlTable table, ItemStore store) {
        if (table.isSqlTable()) {
            throw new QueryException(
                    QueryErrorCode.WRONG_OBJECT,
                    "\"" + table.name()
                            + "\" is a SQL table, which has one kind of row; SHOW ENTITIES takes a document table");
        }
        SpreadSample read = new SpreadSample(table, store);
        EntitySample sample = new EntitySample(table.definition(), read.items());
        List<EntityGuess> guesses = EntityGuesses.of(sample);
        List<String> coverage = List.of(read.coverage());
        Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        List<List<@Nullable AttributeValue>> rows = new ArrayList<>();
        for (EntityGuess guess : guesses) {
            EntityText text = new EntityText(sample, guess, guesses);
            String view = ProposalText.free(table.name() + "_" + (text.word().isEmpty() ? "item" : text.word()), names);
            rows.add(row(
                    view,
                    text.rows().size(),
                    guess.items.size() - text.rows().size(),
                    text.view(view),
                    text.breakingRules(),
                    Stream.concat(coverage.stream(), text.notes(view).stream()).toList()));
            text.lists().forEach((attribute, elements) -> {
                String ofList = ProposalText.free(view + "_" + attribute, names);
                rows.add(row(
                        ofList, elements.size(), 0, text.viewOfList(ofList, view, attribute, elements), 0, coverage));
            });
        }
        int others = sample.items.size()
                - guesses.stream().mapToInt(guess -> guess.items.size()).sum();
        if (read.items().isEmpty() && !read.isWhole()) {
            rows.add(row("", 0, 0, "-- the budget has paid for no item", 0, coverage));
        } else if (others > 0) {
            rows.add(row("", 0, others, "-- items of rarer entities", 0, coverage));
        }
        return new ListedRows(COLUMNS, rows);
    }

    private static List<@Nullable AttributeValue> row(
            String view, long rows, long leftOut, String statement, long breakingRules, List<String> notes) {
        return List.of(
                AttributeValue.of(view),
                AttributeValue.of(rows),
                AttributeValue.of(leftOut),
                AttributeValue.of(statement),
                AttributeValue.of(breakingRules),
                AttributeValue.of(String.join("\n", notes)));
    }

    private static ColumnDescription column(String label, SqlType type) {
        return new ColumnDescription(label, type, null, null);
    }
}
