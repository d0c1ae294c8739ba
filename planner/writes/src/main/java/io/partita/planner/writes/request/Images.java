package io.partita.planner.writes.request;

import io.partita.engine.api.request.ReturnValues;
import io.partita.planner.plans.WritePlan.Image;
import io.partita.planner.plans.WritePlan.Returned;
import org.jspecify.annotations.Nullable;

/** What RETURNING asks of the store. */
public final class Images {
    private Images() {}

    static ReturnValues ofUpdate(@Nullable Returned returned) {
        if (returned == null) {
            return ReturnValues.NONE;
        }
        return of(returned.image());
    }

    public static ReturnValues of(Image image) {
        return switch (image) {
            case ALL_OLD -> ReturnValues.ALL_OLD;
            case MODIFIED_OLD -> ReturnValues.UPDATED_OLD;
            case ALL_NEW -> ReturnValues.ALL_NEW;
            case MODIFIED_NEW -> ReturnValues.UPDATED_NEW;
        };
    }

    /** Of a delete, which knows only the whole item as it was. */
    static ReturnValues ofDelete(@Nullable Returned returned) {
        return returned == null ? ReturnValues.NONE : ReturnValues.ALL_OLD;
    }
}
