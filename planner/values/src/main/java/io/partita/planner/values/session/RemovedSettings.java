package io.partita.planner.values.session;

import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.util.Locale;
import java.util.Map;

/** The settings and values that are gone, each with its cure. A program that names one must fail, because it would get another meaning. */
public final class RemovedSettings {
    /** The only edition. Programs may still name it. */
    public static final String EDITION = "3";

    private static final Map<String, String> CURES =
            Map.of("manner", "the setting manner is gone; give its value to the property dialect");

    private static final Map<String, String> CURES_OF_VALUES = Map.of(
            "atomicStatements=auto",
            "a statement that failed could keep some of its rows; remove the setting, and give a large write at Amazon the hint JOB(name) or IN_PARTS",
            "unknownNames=warn",
            "a misspelt name could change every row; remove the setting, and declare a new attribute with ALTER TABLE … ADD COLUMN");

    private RemovedSettings() {}

    public static boolean has(String name) {
        return CURES.containsKey(name);
    }

    /**
     * Checks the name of a setting.
     *
     * @throws QueryException INVALID_VALUE if the setting is gone, with or without the prefix of properties
     */
    public static void refuse(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        String cure =
                CURES.get(lower.startsWith(Setting.PROPERTY) ? lower.substring(Setting.PROPERTY.length()) : lower);
        if (cure != null) {
            throw new QueryException(QueryErrorCode.INVALID_VALUE, cure);
        }
    }

    /**
     * Checks a property with its value, as in {@code name=value}.
     *
     * @throws QueryException INVALID_VALUE if the value is gone
     */
    public static void refuseValue(String assignment) {
        String cure = CURES_OF_VALUES.get(assignment);
        if (cure != null) {
            throw new QueryException(QueryErrorCode.INVALID_VALUE, assignment + " is gone, because " + cure);
        }
    }

    /**
     * Checks the value of the setting {@code edition}.
     *
     * @throws QueryException INVALID_VALUE for any edition but the only one
     */
    public static void requireEdition(String value) {
        String edition = value.strip();
        if (edition.equals("1") || edition.equals("2")) {
            throw formerEdition("edition " + edition);
        } else if (!edition.equals(EDITION)) {
            throw new QueryException(
                    QueryErrorCode.INVALID_VALUE, "there is no edition '" + value + "'; remove the setting");
        }
    }

    /**
     * The refusal of edition 1 or 2, with the upgrade step.
     *
     * @param edition the words for it that begin the message
     */
    public static QueryException formerEdition(String edition) {
        return new QueryException(
                QueryErrorCode.INVALID_VALUE,
                edition + " is gone, and statements have the meaning of edition 3; remove the setting."
                        + " To try a program first, run it on release 0.6.0 after ALTER DATABASE partita SET edition = 3;"
                        + " see the upgrade steps of 0.7.0 in CHANGELOG.md. An older dump loads with 'partita sql -f'");
    }
}
