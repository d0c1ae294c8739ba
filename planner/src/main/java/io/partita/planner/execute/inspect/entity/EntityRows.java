package io.partita.planner.execute.inspect.entity;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Values;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.planner.execute.query.ListedRows;
import io.partita.planner.execute.query.RowCursor;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.session.Execution;
import io.partita.planner.model.type.ColumnDescription;
import io.partita.planner.model.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The rows of SHOW ENTITIES. */
public final class EntityRows {
    /** The sample is one page of each segment, and so at most 8 MB. */
    private static final int SEGMENTS = 8;

    private static final int PAGE_ITEMS = 1_250;
    private static final int MOST_ENTITIES = 100;
    private static final List<ColumnDescription> COLUMNS = List.of(
            column("view_name", SqlType.STRING),
            column("sampled_rows", SqlType.BIGINT),
            column("left_out", SqlType.BIGINT),
            column("statement", SqlType.STRING));

    private EntityRows() {}

    public static RowCursor of(SqlTable table, ItemStore store) {
        if (table.isSqlTable()) {
            throw new QueryException(
                    QueryErrorCode.WRONG_OBJECT,
                    "\"" + table.name()
                            + "\" is a SQL table, which has one kind of row; SHOW ENTITIES takes a document table");
        }
        EntitySample sample = new EntitySample(table.definition(), sample(table, store));
        List<EntityGuess> guesses = new ArrayList<>();
        for (List<Item> items : sample.entities().stream().limit(MOST_ENTITIES).toList()) {
            CallLimit.current().check();
            guesses.add(new EntityGuess(sample, items));
        }
        Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        List<List<@Nullable AttributeValue>> rows = new ArrayList<>();
        for (EntityGuess guess : guesses) {
            EntityText text = new EntityText(sample, guess);
            String view = EntityText.free(table.name() + "_" + (text.word().isEmpty() ? "item" : text.word()), names);
            rows.add(row(
                    view, text.rows().size(), guess.items.size() - text.rows().size(), text.view(view, guesses)));
            text.lists().forEach((attribute, elements) -> {
                String ofList = EntityText.free(view + "_" + attribute, names);
                rows.add(row(ofList, elements.size(), 0, text.viewOfList(ofList, view, attribute, elements)));
            });
        }
        int others = sample.items.size()
                - guesses.stream().mapToInt(guess -> guess.items.size()).sum();
        if (others > 0) {
            rows.add(row("", 0, others, "-- items of rarer entities"));
        }
        return new ListedRows(COLUMNS, rows);
    }

    private static List<Item> sample(SqlTable table, ItemStore store) {
        List<Item> items = new ArrayList<>();
        try {
            for (int segment = 0; segment < SEGMENTS; segment++) {
                Page page = store.scan(new ScanRequest(
                        table.name(),
                        null,
                        segment,
                        SEGMENTS,
                        ReadOptions.DEFAULT
                                .withLimit(PAGE_ITEMS)
                                .withConsistent(table.description().size().items() <= PAGE_ITEMS)));
                Execution.addSample(page.consumed());
                items.addAll(page.items());
            }
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        }
        // The proposals must not depend on the order of a store's hashes.
        for (KeyAttribute key : table.definition().key().attributes()) {
            items.sort((one, other) -> Values.compare(one.get(key.name()), other.get(key.name())));
        }
        return items;
    }

    private static List<@Nullable AttributeValue> row(String view, long rows, long leftOut, String statement) {
        return List.of(
                AttributeValue.of(view),
                AttributeValue.of(rows),
                AttributeValue.of(leftOut),
                AttributeValue.of(statement));
    }

    private static ColumnDescription column(String label, SqlType type) {
        return new ColumnDescription(label, type, null, null);
    }
}
