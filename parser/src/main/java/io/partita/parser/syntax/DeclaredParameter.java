package io.partita.parser.syntax;

/**
 * What the caller of a statement says of a parameter, as a block does of its variables.
 *
 * @param name labels the column that selects the parameter; empty for none
 * @param type as a statement would name it; empty if the place of the parameter decides, as it does for a quoted literal
 * @param scale the fewest digits after the point that a NUMERIC shows. It rounds nothing
 */
public record DeclaredParameter(String name, String type, int scale) {
    public static final DeclaredParameter OPEN = new DeclaredParameter("", "", 0);

    /** The type of a value from a document, which is converted where it is compared as its attribute would be. It makes no cast. */
    public static final String STORED = "ANY";
}
