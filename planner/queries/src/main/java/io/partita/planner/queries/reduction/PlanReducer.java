package io.partita.planner.queries.reduction;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.reduction.Decline;
import io.partita.engine.api.reduction.Reducer;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.Iterator;
import java.util.List;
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
        Execution watched = new Execution(SessionOptions.DEFAULT, 0, 0, Execution.Deadline.NEVER, zone);
        // The plan does not say which kind of table it reads. The driver knows that, and computes a declined page.
        watched.checkOrders();
        long begin = clock.millis();
        try {
            PageResult result = new PageRun(plan, Arguments.ofShortWork(values, now, watched))
                    .run(
                            items,
                            () -> clock.millis() - begin < MOST_MILLIS
                                    && watched.reasonToStop(0) == null
                                    && watched.warnings().isEmpty());
            if (watched.warnings().isEmpty()) {
                return result.items();
            }
            Decline.WARNING.count();
        } catch (QueryException failure) {
            Decline.ERROR.count();
        } catch (StoreException failure) {
            // It happens again without the reducer.
            Decline.STORE.count();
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
