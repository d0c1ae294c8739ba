package io.partita.planner.model.type;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Where the value of a column comes from if an inserted row has none. */
public sealed interface ColumnDefault {

    /** The clause of CREATE TABLE. */
    String clause();

    /** The text that a table keeps. */
    default String stored() {
        return clause();
    }

    /** The default that a table keeps as this text, or null if the text is none. */
    static @Nullable ColumnDefault of(String stored) {
        if (stored.startsWith(Value.PREFIX)) {
            return new Value(stored.substring(Value.PREFIX.length()));
        }
        for (boolean always : List.of(true, false)) {
            String prefix = new Identity(always, "").stored();
            if (stored.startsWith(prefix)) {
                return new Identity(always, stored.substring(prefix.length()));
            }
        }
        return null;
    }

    /** An expression that reads no column, as SQL text. */
    record Value(String expression) implements ColumnDefault {
        private static final String PREFIX = "DEFAULT ";

        @Override
        public String clause() {
            return PREFIX + expression;
        }
    }

    /**
     * The next number of a sequence.
     *
     * @param always whether statements may not give a value themselves
     */
    record Identity(boolean always, String sequence) implements ColumnDefault {
        @Override
        public String clause() {
            return "GENERATED " + (always ? "ALWAYS" : "BY DEFAULT") + " AS IDENTITY";
        }

        @Override
        public String stored() {
            return clause() + " " + sequence;
        }
    }
}
