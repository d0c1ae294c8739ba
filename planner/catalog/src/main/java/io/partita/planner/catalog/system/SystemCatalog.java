package io.partita.planner.catalog.system;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.expression.StoredTimeText;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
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
                    ColumnTypeViews.ALL,
                    PrivilegeViews.ALL,
                    UsageViews.ALL,
                    ActivityViews.ALL,
                    List.<CatalogView.Definition<?>>of(ColumnStatistics.VIEW))
            .flatMap(List::stream)
            .toList());

    private SystemCatalog() {}

    public static List<CatalogView> views() {
        return VIEWS;
    }

    /** A relation without a definition is of objects that Partita does not have. */
    private static List<CatalogView> numbered(List<CatalogView.Definition<?>> definitions) {
        Map<String, CatalogView.Definition<?>> byName =
                definitions.stream().collect(Collectors.toMap(CatalogView.Definition::name, definition -> definition));
        List<CatalogView> views = new ArrayList<>();
        for (RelationShape shape : RelationShape.readAll()) {
            views.add(new CatalogView(
                    shape,
                    byName.getOrDefault(shape.name(), CatalogView.of(shape.name(), objects -> Stream.empty())),
                    views.size()));
        }
        return List.copyOf(views);
    }

    /** Converts null, a text, a number, a truth value, an instant, or a list of these. */
    public static AttributeValue value(@Nullable Object value) {
        if (value instanceof AttributeValue converted) {
            return converted;
        } else if (value instanceof Instant time) {
            return AttributeValue.of(
                    StoredTimeText.of(time.truncatedTo(ChronoUnit.MILLIS).atZone(ZoneOffset.UTC)));
        } else if (value instanceof Double fraction) {
            return AttributeValue.of(BigDecimal.valueOf(fraction));
        } else if (value instanceof Number number) {
            return AttributeValue.of(number.longValue());
        } else if (value instanceof Boolean truth) {
            return AttributeValue.of(truth);
        } else if (value instanceof List<?> list) {
            return AttributeValue.of(list.stream().map(SystemCatalog::value).toList());
        }
        return value == null ? AttributeValue.nullValue() : AttributeValue.of((String) value);
    }
}
