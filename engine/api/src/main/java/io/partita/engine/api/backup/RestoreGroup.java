package io.partita.engine.api.backup;

import io.partita.engine.api.error.StoreException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The tables that one statement restores. Each gets the group in its schema record, so they refer to each other whichever client
 * finishes the work.
 *
 * @param targets the new names, by the names of their sources
 */
public record RestoreGroup(Map<String, String> targets) {
    /** Carries the {@link #text} of a group to a Partita server. */
    public static final String HEADER = "X-Partita-Restore-Group";

    /** That of a table which is restored alone. */
    public static final RestoreGroup NONE = new RestoreGroup(Map.of());

    private static final int MOST_CHARACTERS = 24_000;

    /** @throws StoreException VALIDATION if the names are too long for a header */
    public RestoreGroup {
        targets = Map.copyOf(targets);
        if (text(targets).length() > MOST_CHARACTERS) {
            throw StoreException.validation("The names of tables that are restored together may have " + MOST_CHARACTERS
                    + " characters; restore unrelated tables in another statement");
        }
    }

    /**
     * Reads the text of a group.
     *
     * @throws StoreException VALIDATION
     */
    public static RestoreGroup parse(@Nullable String text) {
        if (text == null || text.isEmpty()) {
            return NONE;
        }
        Map<String, String> targets = new HashMap<>();
        for (String pair : text.split(",", -1)) {
            String[] names = pair.split("=", -1);
            if (names.length != 2) {
                throw StoreException.validation(
                        "The header " + HEADER + " needs pairs of tables, as in owners=old_owners,pets=old_pets");
            }
            targets.put(names[0], names[1]);
        }
        return new RestoreGroup(targets);
    }

    /** Such as {@code owners=old_owners,pets=old_pets}. */
    public String text() {
        return text(targets);
    }

    private static String text(Map<String, String> targets) {
        return targets.keySet().stream()
                .sorted()
                .map(source -> source + "=" + targets.get(source))
                .collect(Collectors.joining(","));
    }

    /** The group with other names for all its tables. */
    public RestoreGroup renamed(UnaryOperator<String> name) {
        Map<String, String> renamed = new HashMap<>();
        targets.forEach((source, target) -> renamed.put(name.apply(source), name.apply(target)));
        return new RestoreGroup(renamed);
    }
}
