package io.partita.jdbc.value;

/**
 * The choices that a connection has in how the types of the language appear in JDBC.
 *
 * @param nativeDocuments whether maps, lists and sets are OTHER and ARRAY rather than JSON text
 * @param numeric whether exact numbers are NUMERIC rather than DECIMAL
 */
public record TypeMapping(boolean nativeDocuments, boolean numeric) {
    public static final TypeMapping DEFAULT = new TypeMapping(false, false);
}
