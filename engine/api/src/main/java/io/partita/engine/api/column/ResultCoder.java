package io.partita.engine.api.column;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.BooleanValue;
import io.partita.engine.api.item.AttributeValue.NullValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.engine.api.item.ItemSize;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Finds a coding for computed values. The first one decides its kind, and later ones may ask for more digits. For one thread. */
public final class ResultCoder {

    /** A quotient has more decimal places, and would leave no room for the digits before them. */
    private static final int MOST_SCALE = 6;

    private static final int LONGEST_WORD = 256;
    private static final int WORD_BYTES = 128;

    private final VectorMemory memory;
    private @Nullable Coding coding;
    private @Nullable Coding wanted;

    /** Takes each value that it sees, as long as there is room. */
    private final class GrowingWords extends WordCoding {

        private final Map<AttributeValue, Integer> places = new HashMap<>();

        GrowingWords() {
            super(new ArrayList<>());
        }

        @Override
        public long code(AttributeValue value) {
            Integer place = places.get(value);
            if (place != null) {
                return place;
            }
            int size = ItemSize.of(value);
            if (!memory.hasRoom() || !(value instanceof StringValue) || size > LONGEST_WORD) {
                return ValueVector.OTHER;
            }
            memory.hold(WORD_BYTES + 2L * size);
            places.put(value, words.size());
            words.add(value);
            return words.size() - 1L;
        }
    }

    public ResultCoder(VectorMemory memory) {
        this.memory = memory;
    }

    public Coding coding() {
        return coding == null ? WordCoding.TRUTH : coding;
    }

    public long code(@Nullable AttributeValue value) {
        if (coding == null && value != null && value != NullValue.NULL) {
            coding = first(value);
            wanted = coding;
        }
        long code = ValueVector.code(value, coding());
        if (code == ValueVector.OTHER && wanted instanceof TimeCoding times) {
            wanted = times.widened(Objects.requireNonNull(value));
        } else if (code == ValueVector.OTHER
                && value instanceof NumberValue number
                && number.value().scale() <= MOST_SCALE) {
            expect(new NumberCoding(Math.max(0, number.value().scale())));
        }
        return code;
    }

    private Coding first(AttributeValue value) {
        if (value instanceof NumberValue) {
            return new NumberCoding(0);
        } else if (value instanceof BooleanValue) {
            return WordCoding.TRUTH;
        }
        TimeCoding times = TimeCoding.of(value);
        return times == null ? new GrowingWords() : times;
    }

    /** Prepares for numbers of some coding. */
    public void expect(NumberCoding numbers) {
        coding = coding == null ? numbers : coding;
        wanted = wanted == null ? numbers : wanted instanceof NumberCoding own ? own.finer(numbers) : wanted;
    }

    /** Changes to a coding that has more of the values so far, and tells whether it did. All earlier codes are void then. */
    public boolean renew() {
        boolean changes = !Objects.equals(coding, wanted);
        coding = wanted;
        return changes;
    }
}
