package io.partita.planner.values.session;

import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Finds time zones by their names. */
public final class NamedZones {
    /** These abbreviations mean one offset all year, as in PostgreSQL. */
    private static final Map<String, Integer> HOURS = Map.of(
            "EST", -5, "EDT", -4, "CST", -6, "CDT", -5, "MST", -7, "MDT", -6, "PST", -8, "PDT", -7, "CET", 1, "CEST",
            2);

    private NamedZones() {}

    /** Holds the names, which take some milliseconds to load. */
    private static final class ZoneNames {
        static final Map<String, String> BY_CAPITALS = ZoneId.getAvailableZoneIds().stream()
                .collect(Collectors.toMap(id -> id.toUpperCase(Locale.ROOT), id -> id, (first, second) -> first));
    }

    /**
     * The zone of a name in any case, or of an offset.
     *
     * @throws QueryException INVALID_VALUE if there is none
     */
    public static ZoneId zone(String name) {
        String capitals = name.strip().toUpperCase(Locale.ROOT);
        if (HOURS.containsKey(capitals)) {
            return ZoneOffset.ofHours(HOURS.get(capitals));
        }
        try {
            return ZoneId.of(ZoneNames.BY_CAPITALS.getOrDefault(capitals, capitals));
        } catch (DateTimeException unknown) {
            throw QueryException.of(
                    QueryErrorCode.INVALID_VALUE,
                    "there is no time zone '" + name.substring(0, Math.min(name.length(), 60))
                            + "'; write one as 'Europe/Berlin', 'UTC' or '+02:00'",
                    unknown);
        }
    }
}
