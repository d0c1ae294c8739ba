package io.partita.faults.world;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Operand;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.TransactGetRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.IndexDefinition;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Two tables, and a head item in a third that says what they hold. Each commit writes the head too, so any reader of one moment can check itself.
 * The contents of a table are a text with a letter for each row, or a dash for none.
 */
final class ForkTables {
    static final String RECORDED = Schema.TABLE;
    static final String PLAIN = "plain";
    static final String HEADS = "heads";
    static final List<String> BOTH = List.of(RECORDED, PLAIN);
    static final String EMPTY = "--------";
    static final ReadOptions STRONG = ReadOptions.DEFAULT.withConsistent(true);

    private ForkTables() {}

    /** The numbered state that a commit has left, and what the recorded table held before it. */
    record Head(int number, List<String> contents, String former) {
        static Head of(@Nullable Item item) {
            if (item == null) {
                return new Head(0, List.of(EMPTY, EMPTY), EMPTY);
            }
            List<String> parts = List.of(Row.of(item).value().split(" "));
            return new Head(Integer.parseInt(parts.get(0)), parts.subList(1, 3), parts.get(3));
        }

        private String text() {
            return number + " " + String.join(" ", contents) + " " + former;
        }

        /** The write of the next head, on the condition that this one is the last. */
        WriteRequest replacedBy(List<String> next) {
            return new WriteRequest.Put(
                    HEADS,
                    Schema.item(key(0), new Head(number + 1, next, contents.get(0)).text(), null),
                    WriteOptions.onlyIf(
                            number == 0
                                    ? new Condition.NotExists(Path.of("v"))
                                    : new Condition.Comparison(
                                            Condition.Comparator.EQUAL,
                                            Path.of("v"),
                                            Operand.of(AttributeValue.of(text())))));
        }
    }

    private static ItemKey key(int row) {
        return new ItemKey("p" + row, row);
    }

    static GetRequest get(String table, int row) {
        return new GetRequest(table, Schema.key(key(row)), Projection.ALL, true);
    }

    /** Changes one to three rows. */
    static String changed(String contents, Random random) {
        char[] rows = contents.toCharArray();
        random.ints(3, 0, rows.length)
                .forEach(row -> rows[row] = random.nextInt(4) == 0 ? '-' : (char) ('a' + random.nextInt(26)));
        return new String(rows);
    }

    static List<WriteRequest> writes(String table, String before, String after) {
        return IntStream.range(0, before.length())
                .filter(row -> before.charAt(row) != after.charAt(row))
                .mapToObj(row -> write(table, key(row), after.substring(row, row + 1)))
                .toList();
    }

    private static WriteRequest write(String table, ItemKey key, String value) {
        return value.equals("-")
                ? new WriteRequest.Delete(table, Schema.key(key), WriteOptions.DEFAULT)
                : new WriteRequest.Put(table, Schema.item(key, value, value), WriteOptions.DEFAULT);
    }

    /** A row that is there twice shows as a plus. */
    static String contents(List<Item> items) {
        char[] rows = EMPTY.toCharArray();
        for (Item item : items) {
            int row = Schema.keyOf(item).sort();
            rows[row] = rows[row] == '-' ? Row.of(item).value().charAt(0) : '+';
        }
        return new String(rows);
    }

    static List<Item> scan(ItemStore store, String table, @Nullable String index, ReadOptions options) {
        Page page = store.scan(new ScanRequest(table, index, 0, 1, options));
        return page.lastKey() == null
                ? page.items()
                : Stream.concat(
                                page.items().stream(),
                                scan(store, table, index, options.startingAfter(page.lastKey())).stream())
                        .toList();
    }

    static Head checkByKeys(ItemStore store) {
        int rows = EMPTY.length();
        List<GetResponse> read = store.transactGet(new TransactGetRequest(IntStream.rangeClosed(0, 2 * rows)
                .mapToObj(i -> get(i == 2 * rows ? HEADS : BOTH.get(i / rows), i % rows))
                .toList()));
        Head head = Head.of(read.get(2 * rows).item());
        assertThat(Stream.of(0, rows)
                        .map(first -> contents(read.subList(first, first + rows).stream()
                                .map(GetResponse::item)
                                .filter(Objects::nonNull)
                                .toList())))
                .as("TransactGetItems at %s", head)
                .isEqualTo(head.contents());
        return head;
    }

    static Head checkIn(Snapshot snapshot, ItemStore store, @Nullable String index) {
        ReadOptions options = ReadOptions.DEFAULT.in(snapshot);
        Head head = Head.of(scan(store, HEADS, null, options).stream().findAny().orElse(null));
        assertThat(BOTH.stream()
                        .map(table -> contents(scan(store, table, index, options)))
                        .toList())
                .as("a snapshot of the index %s at %s", index, head)
                .isEqualTo(head.contents());
        return head;
    }

    /** Checks the indexes and the counts of tables at rest. */
    static Head checkAtRest(ItemStore store) {
        Head head = checkByKeys(store);
        for (String table : BOTH) {
            String expected = head.contents().get(BOTH.indexOf(table));
            long rows = expected.replace("-", "").length();
            assertThat(store.count(table, null, true))
                    .as("the count of " + table)
                    .hasValue(rows);
            for (IndexDefinition index : store.describeTable(table).definition().indexes()) {
                String what = index.name() + " of " + table;
                assertThat(contents(scan(store, table, index.name(), STRONG)))
                        .as(what)
                        .isEqualTo(expected);
                assertThat(store.count(table, index.name(), true).orElse(rows))
                        .as("the count of " + what)
                        .isEqualTo(rows);
            }
        }
        return head;
    }
}
