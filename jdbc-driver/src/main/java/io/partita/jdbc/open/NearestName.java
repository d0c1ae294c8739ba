package io.partita.jdbc.open;

import io.partita.engine.api.error.EditDistance;
import java.util.List;
import java.util.Optional;

/** Which of some names a person may have meant. */
final class NearestName {
    private static final int FARTHEST = 3;

    private NearestName() {}

    /** The name with the fewest letters to change, if they are few, and about half of it at most. */
    static Optional<String> to(String name, List<String> names) {
        return EditDistance.nearest(name, names, Math.min(FARTHEST, (name.length() + 1) / 2));
    }
}
