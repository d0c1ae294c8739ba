package io.partita.planner.binder.bound;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says that the rows of a query have one more, hidden column after the others: a map of the attributes that its {@code *}
 * has no columns for. An outer query finds rare attributes there, a copy writes them, and a result warns of them.
 *
 * @param tables that the attributes come from
 * @param sampled the labels of the columns that {@code *} has only because a sample showed them
 */
public record OpenStar(List<SqlTable> tables, Set<String> sampled) {
    public static final ColumnDescription COLUMN = new ColumnDescription("", SqlType.ANY, null, null);

    /** The stars together; null if there are none. */
    public static @Nullable OpenStar of(Stream<@Nullable OpenStar> stars) {
        List<OpenStar> open = stars.filter(Objects::nonNull).toList();
        return open.isEmpty()
                ? null
                : new OpenStar(
                        open.stream()
                                .flatMap(star -> star.tables().stream())
                                .distinct()
                                .toList(),
                        open.stream().flatMap(star -> star.sampled().stream()).collect(Collectors.toUnmodifiableSet()));
    }

    /** The value of an attribute in the hidden column. */
    public static Scalar attribute(Scalar hidden, String name) {
        return ScalarFunctions.STEP.of(hidden, new Scalar.Constant(AttributeValue.of(name)));
    }
}
