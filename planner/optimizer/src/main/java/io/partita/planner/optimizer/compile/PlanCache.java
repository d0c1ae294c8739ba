package io.partita.planner.optimizer.compile;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.predicate.KnownValues;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.SessionOptions.Dialect;
import io.partita.planner.values.session.SessionOptions.ScanPolicy;
import io.partita.planner.values.session.TemporaryView;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Compiled statements, by their exact text and by their shape, for the options that a plan depends on. Bounded by the
 * length of the texts. Safe to share between threads.
 *
 * <p>A plan that depends on some of its literals is found by the shape and the texts of those. Which they are is known
 * once a statement of the shape was compiled, and grows if another one depends on more.
 */
final class PlanCache {
    /** A plan takes up to about 32 bytes for a character of its text, and a cache up to a sixteenth of the heap. */
    private static final long MOST_CHARACTERS =
            Math.min(16 << 20, Runtime.getRuntime().maxMemory() / 16 / 32);

    private static final int ENTRY_CHARACTERS = 500;

    private final Cache<TextKey, Entry> byText = bounded();
    private final Cache<TextKey, BitSet> pinsOfShape = bounded();
    private final Cache<ShapeKey, Entry> byShape = Caffeine.newBuilder()
            .maximumWeight(MOST_CHARACTERS)
            .weigher((ShapeKey key, Entry entry) -> key.characters() + ENTRY_CHARACTERS)
            .executor(Runnable::run)
            .build();

    /** The hashes of texts that were found by their shape lately. A race only makes one more search by shape. */
    private final int[] recentTexts = new int[256];

    static <V> Cache<TextKey, V> bounded() {
        return Caffeine.newBuilder()
                .maximumWeight(MOST_CHARACTERS)
                .weigher((TextKey key, V value) -> key.characters() + ENTRY_CHARACTERS)
                .executor(Runnable::run)
                .build();
    }

    record TextKey(
            String text,
            Dialect dialect,

            boolean consistentReads,
            ScanPolicy scanPolicy,
            double scanLimitUnits,
            boolean scansFreely,
            boolean isCostFixed,
            boolean isInUtc,
            List<TemporaryView> views,
            String temporarySchema) {
        static TextKey of(String text, SessionOptions options) {
            return new TextKey(
                    text,
                    options.dialect(),
                    options.consistentReads(),
                    options.scanPolicy(),
                    options.scanLimitUnits(),
                    options.scansFreely(),
                    options.work().isCostFixed(),
                    options.isInUtc(),
                    options.temporaryViews(),
                    options.temporarySchema());
        }

        /** A server decodes the temporary views for each session, so a key may be all that holds them. */
        int characters() {
            return text.length()
                    + views.stream().mapToInt(view -> view.query().length()).sum();
        }
    }

    private record ShapeKey(TextKey shape, List<String> pinned) {
        int characters() {
            return shape.characters() + pinned.stream().mapToInt(String::length).sum();
        }
    }

    /**
     * A statement.
     *
     * @param slots which literals of the shape fill the slots behind the parameters
     * @param version of the catalog that it was compiled for
     */
    private record Entry(
            CompiledStatement statement, List<Integer> slots, List<Predicate<KnownValues>> assumptions, long version) {}

    /** The statement of this text, if it was compiled for this version of the catalog. */
    @Nullable
    CompiledStatement find(String text, SessionOptions options, long version) {
        Entry entry = byText.getIfPresent(TextKey.of(text, options));
        return entry == null || entry.version() != version ? null : entry.statement();
    }

    void put(String text, SessionOptions options, long version, CompiledStatement statement) {
        byText.put(TextKey.of(text, options), new Entry(statement, List.of(), List.of(), version));
    }

    /** Keeps a statement by its text if that comes again soon, as that of a prepared statement does in a session. */
    void putIfRepeated(String text, SessionOptions options, long version, CompiledStatement statement) {
        int slot = Math.floorMod(text.hashCode(), recentTexts.length);
        if (recentTexts[slot] == text.hashCode()) {
            put(text, options, version, statement);
        }
        recentTexts[slot] = text.hashCode();
    }

    /** The statement of this shape, with the literals of this text. */
    @Nullable
    CompiledStatement find(StatementShape shape, SessionOptions options, long version) {
        TextKey key = TextKey.of(shape.text(), options);
        BitSet pins = pinsOfShape.getIfPresent(key);
        if (pins == null) {
            return null;
        }
        Entry entry = byShape.getIfPresent(new ShapeKey(key, pinned(shape, pins)));
        if (entry == null || entry.version() != version) {
            return null;
        }
        CompiledStatement found = with(entry.statement(), shape, entry.slots());
        for (Predicate<KnownValues> assumption : entry.assumptions()) {
            if (!assumption.test(new SlotValues(shape.parameters(), found.literals()))) {
                return null;
            }
        }
        return found;
    }

    /** Keeps the plan of a statement that was compiled with lifted literals, and fills its slots for this text. */
    CompiledStatement put(
            StatementShape shape,
            SessionOptions options,
            long version,
            CompiledStatement statement,
            LiftedLiterals literals) {
        TextKey key = TextKey.of(shape.text(), options);
        BitSet pins = literals.pinned();
        BitSet known = pinsOfShape.getIfPresent(key);
        if (known != null) {
            pins.or(known);
        }
        pinsOfShape.put(key, pins);
        List<Integer> slots = literals.slots();
        byShape.put(
                new ShapeKey(key, pinned(shape, pins)), new Entry(statement, slots, literals.assumptions(), version));
        return with(statement, shape, slots);
    }

    private static List<String> pinned(StatementShape shape, BitSet pins) {
        if (pins.isEmpty()) {
            return List.of();
        }
        List<String> pinned = new ArrayList<>(pins.cardinality());
        for (int i = pins.nextSetBit(0); i >= 0; i = pins.nextSetBit(i + 1)) {
            pinned.add(shape.literals().get(i).source());
        }
        return pinned;
    }

    private static CompiledStatement with(CompiledStatement statement, StatementShape shape, List<Integer> slots) {
        List<AttributeValue> values = new ArrayList<>(slots.size());
        for (int slot : slots) {
            values.add(shape.literals().get(slot).value());
        }
        return new CompiledStatement(
                statement.maskedText(),
                statement.plan(),
                statement.parameters(),
                values,
                statement.warnings(),
                statement.samples(),
                statement.definitions(),
                statement.timeTests(),
                statement.variants());
    }
}
