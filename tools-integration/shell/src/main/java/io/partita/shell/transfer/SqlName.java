package io.partita.shell.transfer;

/** Names as they stand in statements. */
public final class SqlName {
    private SqlName() {}

    /** The name in quotes, so that it is taken as it is. */
    public static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }
}
