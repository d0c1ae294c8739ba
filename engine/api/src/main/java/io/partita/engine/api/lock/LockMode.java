package io.partita.engine.api.lock;

/**
 * The modes of PostgreSQL's table locks. Four of them also serve for rows, as they do there.
 */
public enum LockMode {
    ACCESS_SHARE(".......x"),
    ROW_SHARE("......xx"),
    ROW_EXCLUSIVE("....xxxx"),
    SHARE_UPDATE_EXCLUSIVE("...xxxxx"),
    SHARE("..xx.xxx"),
    SHARE_ROW_EXCLUSIVE("..xxxxxx"),
    EXCLUSIVE(".xxxxxxx"),
    ACCESS_EXCLUSIVE("xxxxxxxx");

    /** Of the parent of a new row: the parent stays, and keeps its keys. */
    public static final LockMode FOR_KEY_SHARE = ACCESS_SHARE;

    public static final LockMode FOR_SHARE = ROW_SHARE;

    /** Of a write that no foreign key notices. */
    public static final LockMode FOR_NO_KEY_UPDATE = EXCLUSIVE;

    public static final LockMode FOR_UPDATE = ACCESS_EXCLUSIVE;

    /** One character for each mode, in their order. */
    private final String conflicts;

    LockMode(String conflicts) {
        this.conflicts = conflicts;
    }

    @SuppressWarnings("EnumOrdinal") // the column of the table above
    public boolean conflictsWith(LockMode other) {
        return conflicts.charAt(other.ordinal()) == 'x';
    }

    /** Whether it is one of the three modes that all admit each other. */
    public boolean isWeak() {
        return compareTo(ROW_EXCLUSIVE) <= 0;
    }
}
