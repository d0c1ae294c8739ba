package io.partita.engine.partitions.command;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;

/** How far a transaction has come in one replica set. */
public enum ShareState {
    /** The set has no piece of it, or has forgotten it. */
    ABSENT(0),

    /** The set has some of its pieces. */
    PREPARING(1),

    /** The set has all its pieces. The transaction is committed once every participant has come this far. */
    PREPARED(2),

    /** The set knows the commit time. */
    COMMITTED(3),

    /** The set takes no more pieces, and has yet to unlock some items. */
    CANCELLED(4);

    private final int code;

    ShareState(int code) {
        this.code = code;
    }

    public void write(ByteWriter writer) {
        writer.writeByte(code);
    }

    public static ShareState read(ByteReader reader) {
        int code = reader.readByte();
        for (ShareState state : values()) {
            if (state.code == code) {
                return state;
            }
        }
        throw reader.corrupt("the state of its transaction is " + code);
    }
}
