package io.partita.engine.api.error;

/** The cause of a refusal for {@link RefusalReason#ITEM_TOO_LARGE} in this process. It has what the text of the service leaves out. */
public final class OversizedItem extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String table;
    private final int bytes;

    public OversizedItem(String table, int bytes) {
        super(bytes + " bytes in " + table, null, false, false);
        this.table = table;
        this.bytes = bytes;
    }

    public String table() {
        return table;
    }

    public int bytes() {
        return bytes;
    }
}
