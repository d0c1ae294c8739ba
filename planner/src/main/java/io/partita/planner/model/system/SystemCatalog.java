package io.partita.planner.model.system;

import io.partita.engine.api.item.AttributeValue;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** All views of {@code information_schema} and {@code pg_catalog}. */
public final class SystemCatalog {
    private static final List<CatalogView> VIEWS = numbered(Stream.of(
                    InformationSchema.ALL,
                    RelationViews.ALL,
                    KeyViews.ALL,
                    TypeViews.ALL,
                    DatabaseViews.ALL,
                    EmptyViews.ALL)
            .flatMap(List::stream)
            .toList());

    private SystemCatalog() {}

    public static List<CatalogView> views() {
        return VIEWS;
    }

    private static List<CatalogView> numbered(List<CatalogView.Definition<?>> definitions) {
        return IntStream.range(0, definitions.size())
                .mapToObj(number -> new CatalogView(definitions.get(number), number))
                .toList();
    }

    /** Converts null, a text, a whole number, a truth value, or a list of these. */
    static AttributeValue value(@Nullable Object value) {
        if (value instanceof Number number) {
            return AttributeValue.of(number.longValue());
        } else if (value instanceof Boolean truth) {
            return AttributeValue.of(truth);
        } else if (value instanceof List<?> list) {
            return AttributeValue.of(list.stream().map(SystemCatalog::value).toList());
        }
        return value == null ? AttributeValue.nullValue() : AttributeValue.of((String) value);
    }
}
