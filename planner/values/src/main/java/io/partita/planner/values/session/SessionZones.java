package io.partita.planner.values.session;

import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads and writes the time zone of a session. POSIX and PostgreSQL count offsets westwards, while ISO and Java count them eastwards. */
public final class SessionZones {
    private static final String OFFSET =
            "(?<sign>[-+]?) ?(?<hours>\\d{1,2}(?:\\.\\d{1,4})?)(?::(?<minutes>[0-5]\\d)(?::00)?)?";
    private static final Pattern BARE = Pattern.compile(OFFSET);
    private static final Pattern INTERVAL = Pattern.compile("INTERVAL '" + OFFSET + "(?: HOURS?)?'");
    private static final Pattern POSIX = Pattern.compile("(?:(?<java>GMT|UTC)|[A-Z]{3,6}|<[^>]*>)" + OFFSET);
    private static final String CENTRAL_EUROPE = "CET";

    /** In a session, these abbreviations name regions with summer time. */
    private static final Set<String> REGIONS = Set.of("WET", "MET", "EET");

    private SessionZones() {}

    /**
     * Reads a name or an offset.
     *
     * @throws QueryException INVALID_VALUE if it is neither
     */
    public static ZoneId read(String text, SessionOptions options) {
        String capitals = text.strip().toUpperCase(Locale.ROOT);
        Matcher bare = BARE.matcher(capitals);
        Matcher interval = INTERVAL.matcher(capitals);
        Matcher posix = POSIX.matcher(capitals);
        try {
            if (interval.matches()) {
                return offset(interval, false);
            } else if (bare.matches()) {
                return offset(
                        bare,
                        bare.group("minutes") != null
                                && !offset(bare, false).equals(ZoneOffset.UTC)
                                && options.has(Meaning.POSTGRESQL_ZONES));
            } else if (posix.matches() && posix.group("java") == null) {
                return offset(posix, true);
            } else if (posix.matches()) {
                return ZoneId.ofOffset(posix.group("java"), offset(posix, options.has(Meaning.POSTGRESQL_TIMES)));
            }
        } catch (DateTimeException tooFar) {
            throw QueryException.of(
                    QueryErrorCode.INVALID_VALUE,
                    "there is no time zone '" + text
                            + "'; an offset has at most 18 hours, and a name is like 'Europe/Berlin'",
                    tooFar);
        }
        return REGIONS.contains(capitals) || (capitals.equals(CENTRAL_EUROPE) && options.has(Meaning.POSTGRESQL_ZONES))
                ? ZoneId.of(capitals)
                : NamedZones.zone(text);
    }

    private static ZoneOffset offset(Matcher offset, boolean isWestward) {
        int seconds = (int) Math.round(Double.parseDouble(offset.group("hours")) * 3_600)
                + 60 * Integer.parseInt(Objects.requireNonNullElse(offset.group("minutes"), "0"));
        return ZoneOffset.ofTotalSeconds(offset.group("sign").equals("-") == isWestward ? seconds : -seconds);
    }

    /** Returns a text that {@link #read} takes for the same zone. */
    public static String text(ZoneId zone, SessionOptions options) {
        String id = zone.getId();
        if (zone.equals(ZoneOffset.UTC)) {
            return "UTC";
        } else if (zone instanceof ZoneOffset && options.has(Meaning.POSTGRESQL_ZONES)) {
            String brief = id.replace(":00", "");
            return "<" + brief + ">" + withOtherSign(brief);
        }
        return options.has(Meaning.POSTGRESQL_TIMES) && POSIX.matcher(id).matches() ? withOtherSign(id) : id;
    }

    private static String withOtherSign(String text) {
        return text.contains("+") ? text.replace('+', '-') : text.replace('-', '+');
    }
}
