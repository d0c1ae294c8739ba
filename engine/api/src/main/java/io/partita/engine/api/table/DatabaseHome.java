package io.partita.engine.api.table;

import java.util.HexFormat;

/**
 * The replica set with the colocated tables of a database, as a client needs to know it. It only saves work, so it may be out of date.
 *
 * @param leader where clients reach the node that leads the set; empty if that is unknown
 * @param position of the set among the homes of tokens, or -1
 * @param homes how many homes tokens have; 0 for {@link #NONE}
 */
public record DatabaseHome(String leader, int position, int homes) {

    public static final DatabaseHome NONE = new DatabaseHome("", -1, 0);

    private static final int FREE_DIGITS = 4;

    /** The position of a token's home. All nodes must choose alike, so this never changes. */
    public static int positionOf(String token, int homes) {
        return Math.floorMod((token.hashCode() * 0x9E3779B97F4A7C15L) >> Integer.SIZE, homes);
    }

    /** Changes the last digits of a random token so that this set is its home. A commit there then needs no other log. */
    public String steer(String token) {
        for (char digits = 0; position >= 0 && digits < Character.MAX_VALUE; digits++) {
            String candidate = token.substring(0, token.length() - FREE_DIGITS)
                    + HexFormat.of().toHexDigits(digits);
            if (positionOf(candidate, homes) == position) {
                return candidate;
            }
        }
        return token;
    }
}
