package io.partita.engine.partitions.archive;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Names of files that sort by a commit time, in a folder for each day: {@code log/2026-12-26/04-52-57.123456-0badcafe}. */
public final class TimedNames {
    private static final DateTimeFormatter FORM = DateTimeFormatter.ofPattern("uuuu-MM-dd/HH-mm-ss.SSSSSS", Locale.ROOT)
            .withZone(ZoneOffset.UTC);
    private static final Pattern END = Pattern.compile("([0-9-]{10}/[0-9.-]{15})-[0-9a-f]{8}$");

    private TimedNames() {}

    /** A name that no other writer chooses. */
    static String unique(String folder, long time, long random) {
        return first(folder, time) + String.format(Locale.ROOT, "-%08x", (int) random);
    }

    /** Sorts before all names of this time or a later one, and after all others. */
    static String first(String folder, long time) {
        return folder + FORM.format(instant(time));
    }

    static boolean isName(String text) {
        return END.matcher(text).find();
    }

    /** The time of a name, in microseconds since 1970. */
    public static long time(String name) {
        Matcher end = END.matcher(name);
        if (!end.find()) {
            throw new StoreException(
                    ErrorCode.CORRUPTION, "The archive refers to " + name + ", which is no name of one of its files");
        }
        return micros(Instant.from(FORM.parse(end.group(1))));
    }

    /** The commit time of an instant. Instants that no commit can have count as the first or the last one. */
    public static long micros(Instant time) {
        long seconds = Math.max(0, Math.min(time.getEpochSecond(), 253_402_300_799L));
        return seconds * 1_000_000 + time.getNano() / 1_000;
    }

    public static Instant instant(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }
}
