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
    private static final Map<String, Integer> HOURS = Map.ofEntries(
            Map.entry("EST", -5),
            Map.entry("EDT", -4),
            Map.entry("CST", -6),
            Map.entry("CDT", -5),
            Map.entry("MST", -7),
            Map.entry("MDT", -6),
            Map.entry("PST", -8),
            Map.entry("PDT", -7),
            Map.entry("WET", 0),
            Map.entry("WEST", 1),
            Map.entry("CET", 1),
            Map.entry("CEST", 2),
            Map.entry("MET", 1),
            Map.entry("MEST", 2),
            Map.entry("EET", 2),
            Map.entry("EEST", 3));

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
