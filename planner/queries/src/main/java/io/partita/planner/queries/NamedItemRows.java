package io.partita.planner.queries;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.PlanAccesses;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.read.TableReader;
import io.partita.planner.queries.read.context.Demand;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.error.UnfitValue;
import io.partita.planner.values.expression.LookedUp;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.ScalarText;
import io.partita.planner.values.expression.SubqueryFunction;
import io.partita.planner.values.type.ColumnDescription;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds the key of the item to the failure of a query for a value of the wrong type. Rows carry no keys that the query does not need, so it reads
 * the items again, up to the first one with that value.
 */
public final class NamedItemRows implements RowCursor {
    private final PlanAccesses accesses;
    private final ReadContext context;
    private final RowCursor rows;

    private NamedItemRows(PlanAccesses accesses, ReadContext context, Supplier<RowCursor> opener) {
        this.accesses = accesses;
        this.context = context;
        try {
            this.rows = opener.get();
        } catch (QueryException failure) {
            throw named(failure);
        }
    }

    /** Opens the rows of a plan with these accesses. */
    public static RowCursor open(PlanAccesses accesses, ReadContext context, Supplier<RowCursor> opener) {
        if (!accesses.readsDocuments()) {
            return opener.get();
        }
        context.execution().checkOrders();
        return new NamedItemRows(accesses, context, opener);
    }

    @Override
    public List<ColumnDescription> columns() {
        return rows.columns();
    }

    @Override
    public boolean next() {
        try {
            return rows.next();
        } catch (QueryException failure) {
            throw named(failure);
        }
    }

    @Override
    public @Nullable AttributeValue value(int column) {
        return rows.value(column);
    }

    @Override
    public void close() {
        rows.close();
    }

    private QueryException named(QueryException failure) {
        if (!(failure.getCause() instanceof UnfitValue unfit)) {
            return failure;
        }
        try {
            return accesses.all().stream()
                    .filter(access -> mayHave(access, unfit.attribute()))
                    .map(access -> find(access, unfit))
                    .filter(Objects::nonNull)
                    .findFirst()
                    .map(item -> failure.reworded("in " + item + ", " + failure.getMessage()))
                    .orElse(failure);
        } catch (QueryException notFound) {
            // The budget of the statement may not allow a second read. The value is in the message anyway.
            failure.addSuppressed(notFound);
            return failure;
        }
    }

    /** Whether an access reads the attribute, and can run without the rows of another one. */
    private boolean mayHave(TableAccess access, String attribute) {
        boolean standsAlone = accesses.isSingle()
                || (access.path() instanceof AccessPath.SegmentedScan
                        && Stream.of(access.filter(), access.remainder())
                                .noneMatch(
                                        each -> each != null && (LookedUp.isIn(each) || SubqueryFunction.isIn(each))));
        return standsAlone
                && !access.path().targets().isEmpty()
                && (access.projection().isEmpty() || access.projection().contains(Path.of(attribute)));
    }

    private @Nullable String find(TableAccess access, UnfitValue unfit) {
        SqlTable table = access.path().targets().get(0).table();
        List<Path> key = table.definition().key().attributes().stream()
                .map(each -> Path.of(each.name()))
                .toList();
        Scalar has = ScalarFunctions.EQUAL_EXACT.of(
                new Scalar.Attribute(Path.of(unfit.attribute())), new Scalar.Constant(unfit.value()));
        TableAccess search = new TableAccess(
                access.path(),
                access.filter(),
                access.remainder() == null ? has : ScalarFunctions.AND.of(has, access.remainder()),
                key,
                access.consistent(),
                access.estimate(),
                List.of(),
                List.of(),
                access.hints());
        try (Cursor<Item> items = TableReader.open(search, context, Demand.ALL.ofUnknownItems())) {
            Item item = items.next();
            return item == null
                    ? null
                    : key.stream()
                            .map(path -> path + " = " + ScalarText.of(Objects.requireNonNull(path.in(item))))
                            .collect(Collectors.joining(", ", "the item of \"" + table.name() + "\" with ", ""));
        }
    }
}
