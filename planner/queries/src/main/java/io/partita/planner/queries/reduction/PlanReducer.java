package io.partita.planner.queries.reduction;

import io.partita.engine.api.column.ItemColumns;
import io.partita.engine.api.column.VectorMemory;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.reduction.BatchPage;
import io.partita.engine.api.reduction.Decline;
import io.partita.engine.api.reduction.Reducer;
import io.partita.planner.queries.column.BatchScalars;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A {@link PagePlan} as the engine runs it. It declines whatever the statement would have to hear of: an error, a
 * warning, or an expression that is long work. The driver then computes that page itself, and reports as usual.
 *
 * @param values of the argument slots
 * @param clock ends a page that takes long; in the process of the statement, its cancellation and time-out do
 */
record PlanReducer(PagePlan plan, List<@Nullable AttributeValue> values, Instant now, ZoneId zone, InstantSource clock)
        implements Reducer {
    /** A page ends early after this time, so that costly expressions hold no thread of the engine for long. */
    private static final long MOST_MILLIS = 1_000;

    @Override
    public @Nullable List<Item> reduce(Iterator<Item> items) {
        return reduce((run, mayGoOn) -> run.run(items, mayGoOn), Decline::count);
    }

    @Override
    public List<Path> columns(Projection projection) {
        List<Scalar> scalars = plan.scalars();
        if (!projection.isAll() && (plan.width() < 0 || scalars.stream().anyMatch(BatchScalars::readsWholeRow))) {
            return projection.paths();
        }
        Set<Path> read = new LinkedHashSet<>();
        scalars.forEach(scalar -> scalar.has(part -> {
            if (part instanceof Scalar.Attribute attribute) {
                read.add(attribute.path());
            }
            return false;
        }));
        if (projection.isAll()) {
            return read.stream()
                    .map(path -> ItemColumns.suit(List.of(path)) ? path : Path.of(path.attribute()))
                    .toList();
        }
        Set<String> attributes = read.stream().map(Path::attribute).collect(Collectors.toSet());
        return projection.paths().stream()
                .filter(path -> attributes.contains(path.attribute()))
                .toList();
    }

    /** The engine tries rows next, so nothing is declined yet. */
    @Override
    public @Nullable List<Item> reduce(BatchPage page) {
        return reduce((run, mayGoOn) -> run.run(page, mayGoOn), reason -> {});
    }

    private @Nullable List<Item> reduce(
            BiFunction<PageRun, BooleanSupplier, PageResult> work, Consumer<Decline> declined) {
        Execution watched = new Execution(SessionOptions.DEFAULT, 0, 0, Execution.Deadline.NEVER, zone);
        // The plan does not say which kind of table it reads. The driver knows that, and computes a declined page.
        watched.checkOrders();
        long begin = clock.millis();
        try {
            PageResult result = work.apply(
                    new PageRun(plan, Arguments.ofShortWork(values, now, watched)),
                    () -> clock.millis() - begin < MOST_MILLIS
                            && watched.reasonToStop(0) == null
                            && watched.warnings().isEmpty());
            if (watched.warnings().isEmpty()) {
                return result.items();
            }
            declined.accept(Decline.WARNING);
        } catch (QueryException | VectorMemory.Exceeded failure) {
            declined.accept(Decline.ERROR);
        } catch (StoreException failure) {
            // It happens again without the reducer.
            declined.accept(Decline.STORE);
        } catch (RuntimeException defect) {
            // Bytes from outside may call a function with any operands, and must not fill the log.
            System.getLogger(PlanReducer.class.getName())
                    .log(
                            Decline.DEFECT.count() == 1 ? Level.WARNING : Level.DEBUG,
                            "A reducer failed unexpectedly; the driver computes the page instead",
                            defect);
        }
        return null;
    }

    @Override
    public byte[] encoded() {
        return ReducerEncoding.encode(this);
    }
}
