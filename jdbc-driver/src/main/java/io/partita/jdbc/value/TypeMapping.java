package io.partita.jdbc.value;

/**
 * The choices that a connection has in how the types of the language appear in JDBC.
 *
 * @param nativeDocuments whether maps, lists and sets are OTHER and ARRAY rather than JSON text
 * @param numeric whether exact numbers are NUMERIC rather than DECIMAL
 * @param quotesJson whether a string in a JSON column is read with its quotes; not in PartiQL, which writes text unchanged
 */
public record TypeMapping(boolean nativeDocuments, boolean numeric, boolean quotesJson) {
    public static final TypeMapping DEFAULT = new TypeMapping(false, false);

    public TypeMapping(boolean nativeDocuments, boolean numeric) {
        this(nativeDocuments, numeric, true);
    }
}
