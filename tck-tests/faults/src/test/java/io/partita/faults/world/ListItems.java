package io.partita.faults.world;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.ListValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The items that hold the lists of transactions. All of them are in one group of a global index. */
final class ListItems {

    static final int COUNT = 4;
    static final Path ELEMENTS = Path.of("l");
    static final AttributeValue GROUP = AttributeValue.of("lists");

    private final CommitTimes times;

    ListItems(CommitTimes times) {
        this.times = times;
    }

    static List<String> names() {
        return IntStream.range(0, COUNT).mapToObj(number -> "t" + number).toList();
    }

    static PrimaryKey key(String list) {
        return Schema.key(new ItemKey(list, 0));
    }

    static GetRequest getting(String list) {
        return new GetRequest(Schema.TABLE, key(list), Projection.ALL, true);
    }

    static Update.Action append(int element) {
        Update.Value before = new Update.IfNotExists(ELEMENTS, new Update.Constant(AttributeValue.of(List.of())));
        Update.Value added = new Update.Constant(AttributeValue.of(List.of(AttributeValue.of(element))));
        return new Update.SetTo(ELEMENTS, new Update.ListAppend(before, added));
    }

    static WriteRequest appending(String list, int element, WriteOptions options) {
        Update update =
                new Update(List.of(append(element), new Update.SetTo(Path.of("g"), new Update.Constant(GROUP))));
        return new WriteRequest.UpdateItem(Schema.TABLE, key(list), update, options);
    }

    /** The elements of an item or index entry that was read. Its commit time is noted. */
    List<Integer> elements(@Nullable Item item) {
        List<Integer> elements = numbers(item);
        if (item != null && !elements.isEmpty()) {
            times.note(Schema.keyOf(item).partition(), elements.size(), item);
        }
        return elements;
    }

    static List<Integer> numbers(@Nullable Item item) {
        if (item == null || !(item.get("l") instanceof ListValue list)) {
            return List.of();
        }
        return list.elements().stream()
                .map(element -> ((NumberValue) element).value().intValueExact())
                .toList();
    }
}
