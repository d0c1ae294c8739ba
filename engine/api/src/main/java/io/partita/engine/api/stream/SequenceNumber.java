package io.partita.engine.api.stream;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A sequence number of Partita's engine: the digit 1, the shard in 9 digits, and the position in 19.
 *
 * @param shard its number in the stream; that of a child is higher than that of its parent
 * @param position the time of the replica set when it added the record, in microseconds since 1970. No two records of a shard have the same
 */
public record SequenceNumber(int shard, long position) {
    private static final Pattern FORM = Pattern.compile("1[0-9]{9}[0-8][0-9]{18}");
    private static final int POSITION_AT = 10;

    /** Above the position of every record. */
    public static final long LAST_POSITION = 8_999_999_999_999_999_999L;

    /** The number of a text, or null if the engine makes no such text. */
    public static @Nullable SequenceNumber parse(String text) {
        return FORM.matcher(text).matches()
                ? new SequenceNumber(
                        Integer.parseInt(text, 1, POSITION_AT, 10), Long.parseLong(text.substring(POSITION_AT)))
                : null;
    }

    public Instant time() {
        return Instant.EPOCH.plus(position, ChronoUnit.MICROS);
    }

    public String text() {
        String digits = Long.toString(position);
        return (1_000_000_000 + shard) + "0".repeat(19 - digits.length()) + digits;
    }
}
