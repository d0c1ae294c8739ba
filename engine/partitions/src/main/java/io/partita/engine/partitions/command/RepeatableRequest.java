package io.partita.engine.partitions.command;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import org.jspecify.annotations.Nullable;

/**
 * A request whose client may send it again, and which happens once all the same.
 *
 * @param token chosen by the client
 * @param digest of all that has to be the same when it comes again
 * @param millis advances the ledger's time to this; 0 in a cluster, where only {@link
 *     TransactionCommand.AdvanceLedger} does
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record RepeatableRequest(String token, byte[] digest, long millis) {

    /** The refusal of a request whose earlier attempt has no known outcome yet, in the words of the service. */
    public static StoreException inProgress(@Nullable Throwable cause) {
        return new StoreException(
                ErrorCode.TRANSACTION_IN_PROGRESS,
                "The transaction with the given request token is already in progress",
                cause);
    }

    /** Writes a request that may be missing: 0x00, or 0x01 and the request. */
    public static void writeOptional(ByteWriter writer, @Nullable RepeatableRequest request) {
        writer.writeByte(request == null ? 0 : 1);
        if (request != null) {
            request.write(writer);
        }
    }

    public void write(ByteWriter writer) {
        writer.writeString(token);
        writer.writeBytes(digest);
        writer.writeSigned(millis);
    }

    public static @Nullable RepeatableRequest readOptional(ByteReader reader) {
        return reader.readFlag() ? read(reader) : null;
    }

    public static RepeatableRequest read(ByteReader reader) {
        return new RepeatableRequest(reader.readString(), reader.readBytes(), reader.readSignedLong());
    }
}
