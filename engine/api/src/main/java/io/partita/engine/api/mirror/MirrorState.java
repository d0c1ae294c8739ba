package io.partita.engine.api.mirror;

import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What readers need of the item of a mirror in {@link SystemTable#MIRRORS}. The follower keeps its positions in the same item.
 *
 * @param created when the table of the mirror was created, which tells it from other tables of its name
 * @param through the mirror has the changes before this time, as far as the stream shows
 * @param period differs after each time in which the mirror answered no query
 * @param problem why the follower cannot go on, or null
 */
public record MirrorState(
        String table,
        String source,
        Instant created,
        Phase phase,
        Instant through,
        Duration maxLag,
        long period,
        Progress progress,
        @Nullable String problem) {

    private static final int VERSION = 1;

    /** The first three are the steps of a fill. */
    public enum Phase {
        CLEARING,
        SCANNING,
        CATCHING_UP,
        FOLLOWING,
        DETACHED
    }

    /**
     * What the follower has read.
     *
     * @param items that the last fill has scanned
     * @param expected by the estimate of the source
     * @param readUnits of the source's table, since the mirror was created
     */
    public record Progress(long items, long expected, double readUnits) {}

    /**
     * The state in an item.
     *
     * @throws StoreException NOT_SUPPORTED if a later release has written it
     */
    public static MirrorState of(Item item) {
        StoredMap stored = new StoredMap(item.attributes());
        if (stored.number("format") > VERSION) {
            throw new StoreException(
                    ErrorCode.NOT_SUPPORTED,
                    "The mirror " + stored.text("name") + " is of a later release; run that release");
        }
        return new MirrorState(
                stored.text("name"),
                stored.text("source"),
                Instant.ofEpochMilli(stored.number("created")),
                Phase.valueOf(stored.text("phase")),
                Instant.ofEpochMilli(stored.number("through")),
                Duration.ofMillis(stored.number("maxLag")),
                stored.number("period"),
                new Progress(stored.number("items"), stored.number("expected"), stored.fraction("readUnits")),
                stored.has("problem") ? stored.text("problem") : null);
    }

    /** A new map. */
    public Map<String, AttributeValue> attributes() {
        Map<String, AttributeValue> attributes = new TreeMap<>();
        Map.of(
                        "format",
                        (long) VERSION,
                        "created",
                        created.toEpochMilli(),
                        "through",
                        through.toEpochMilli(),
                        "maxLag",
                        maxLag.toMillis(),
                        "period",
                        period,
                        "items",
                        progress.items,
                        "expected",
                        progress.expected)
                .forEach((name, number) -> attributes.put(name, AttributeValue.of(number)));
        Map.of("name", table, "source", source, "phase", phase.name())
                .forEach((name, text) -> attributes.put(name, AttributeValue.of(text)));
        attributes.put("readUnits", AttributeValue.of(BigDecimal.valueOf(progress.readUnits)));
        if (problem != null) {
            attributes.put("problem", AttributeValue.of(problem));
        }
        return attributes;
    }

    /** Null during a fill, and after the mirror was detached. */
    public @Nullable Duration age(Instant now) {
        return phase == Phase.FOLLOWING
                ? Duration.ofMillis(Math.max(0, now.toEpochMilli() - through.toEpochMilli()))
                : null;
    }

    /** Why it answers no query, or null if it does. */
    public @Nullable String obstacle(Instant now) {
        Duration age = age(now);
        if (phase == Phase.DETACHED || (age != null && age.compareTo(maxLag) <= 0)) {
            return null;
        }
        String state = age == null
                ? String.format(
                        Locale.ROOT,
                        "is being filled, and has %,d of about %,d items",
                        progress.items,
                        Math.max(progress.items, progress.expected))
                : "is " + age.toSeconds() + " seconds old, and the limit is " + maxLag.toSeconds();
        String cure = age == null
                ? "wait until SHOW MIRRORS says following"
                : "wait if it is catching up or its source is slow to answer. If no process follows it, start the server with --mirror, or connect with the property mirror";
        return "The mirror " + table + " " + state + "; "
                + (problem == null ? "" : problem + ". If that is not the cause, ") + cure;
    }
}
