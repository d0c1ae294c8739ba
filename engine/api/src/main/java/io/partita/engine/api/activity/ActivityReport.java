package io.partita.engine.api.activity;

import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The answer to an {@link ActivityRequest}. Its rows name their values after the columns of the catalog's views, so a later release can add some.
 *
 * @param gaps a sentence for each part that is missing
 */
public record ActivityReport(List<StoredMap> rows, List<String> gaps) {
    public static final ActivityReport EMPTY = new ActivityReport(List.of(), List.of());

    /** The number of the session of a row. */
    public static final String SESSION = "pid";

    /** The encoded lock for which a session waits, or in whose way a holder stands. */
    public static final String LOCK = "lock";

    public static final String BLOCKERS = "blocked_by";

    public ActivityReport plus(ActivityReport other) {
        return new ActivityReport(
                Stream.concat(rows.stream(), other.rows.stream()).toList(),
                Stream.concat(gaps.stream(), other.gaps.stream()).toList());
    }

    /** The same report with one more value in each row. */
    public ActivityReport with(String column, Function<StoredMap, AttributeValue> value) {
        return new ActivityReport(
                rows.stream()
                        .map(row -> {
                            Map<String, AttributeValue> values = new HashMap<>(row.entries());
                            values.put(column, value.apply(row));
                            return new StoredMap(values);
                        })
                        .toList(),
                gaps);
    }

    public Item encode() {
        return Item.of(Map.of(
                "rows",
                AttributeValue.of(rows.stream()
                        .map(row -> AttributeValue.of(row.entries()))
                        .toList()),
                "gaps",
                AttributeValue.of(gaps.stream().map(AttributeValue::of).toList())));
    }

    public static ActivityReport decode(StoredMap document) {
        return new ActivityReport(document.documents("rows"), document.texts("gaps"));
    }
}
