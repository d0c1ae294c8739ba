package io.partita.parser.syntax;

/**
 * A name as it was written.
 *
 * @param text without quotes, with doubled quotes undone
 * @param quoted whether it stood in double quotes, so that it matches exactly or not at all
 */
public record Identifier(String text, boolean quoted, Position position) implements Node {
    /** The name as PostgreSQL reads it: without quotes, the letters A to Z are in lower case. */
    public Identifier folded() {
        if (quoted) {
            return this;
        }
        char[] letters = text.toCharArray();
        for (int i = 0; i < letters.length; i++) {
            if (letters[i] >= 'A' && letters[i] <= 'Z') {
                letters[i] = Character.toLowerCase(letters[i]);
            }
        }
        return new Identifier(new String(letters), false, position);
    }
}
