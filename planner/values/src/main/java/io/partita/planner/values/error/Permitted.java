package io.partita.planner.values.error;

import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lets a definition go on without what its user may not see. It needs no permission on the tables of other programs. */
public final class Permitted {
    private Permitted() {}

    /** The answer to a request, or nothing if the user may not make it. */
    public static <T> Stream<T> answer(Supplier<@Nullable T> request) {
        try {
            return Stream.ofNullable(request.get());
        } catch (QueryException failure) {
            if (failure.isDenial()) {
                return Stream.empty();
            }
            throw failure;
        }
    }
}
