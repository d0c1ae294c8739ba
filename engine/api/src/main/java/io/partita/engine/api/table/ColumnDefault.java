package io.partita.engine.api.table;

/** Where the value of a column comes from if an inserted row has none. */
public sealed interface ColumnDefault {

    /** The clause of CREATE TABLE. */
    String clause();

    /** An expression that reads no column, as SQL text. */
    record Value(String expression) implements ColumnDefault {
        @Override
        public String clause() {
            return "DEFAULT " + expression;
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
    }
}
