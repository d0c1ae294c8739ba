package io.partita.engine.partitions.keyspace;

import io.partita.engine.storage.key.KeyBuffer;

/**
 * The first byte of every storage key. This is what lies on disks: it can be added to, and never changed.
 *
 * <pre>
 * SYSTEM       kind of row, ids              see {@link SystemKeys}
 * ITEMS        table id, hash, key           item
 * LOCAL_INDEX  index id, hash, key           projected item
 * GLOBAL_INDEX index id, hash, key           projected item
 * COLLECTIONS  table id, hash, partition key bytes of the item collection
 * CHANGES      partition id, sequence number change record
 * DIRTY_KEYS   partition id, storage key     sequence number of the last write, while the partition is being moved
 * PREPARED     storage key                   what a transaction is going to make of the item
 * SHARDS       see {@link ShardKeys}         record of a stream
 * JOURNAL      see {@link Journal}           item, or nothing if it was deleted
 * ORIGINS       table id, hash, key             when and where an item of a global table was last written or deleted
 * </pre>
 */
public enum Space {
    SYSTEM(0x01),
    ITEMS(0x10),
    LOCAL_INDEX(0x20),
    GLOBAL_INDEX(0x30),
    COLLECTIONS(0x40),
    CHANGES(0x50),
    DIRTY_KEYS(0x60),
    PREPARED(0x70),
    SHARDS(0x78),
    JOURNAL(0x7A),
    ORIGINS(0x7C);

    private final int code;

    Space(int code) {
        this.code = code;
    }

    /**
     * The space of a code.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static Space of(int code) {
        for (Space space : values()) {
            if (space.code == code) {
                return space;
            }
        }
        throw new IllegalArgumentException("no space has the code " + code);
    }

    /** The first byte of the keys. */
    public int code() {
        return code;
    }

    /** The five bytes that begin all keys of one table, index or partition in this space. */
    public byte[] prefix(int id) {
        return new KeyBuffer().writeByte(code).writeInt(id).toByteArray();
    }

    KeyBuffer begin(int id) {
        return new KeyBuffer().writeByte(code).writeInt(id);
    }
}
