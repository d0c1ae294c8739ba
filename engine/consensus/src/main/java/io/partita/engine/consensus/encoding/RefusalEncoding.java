package io.partita.engine.consensus.encoding;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.encoding.Envelope;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Errors, which carry their code, message and item; what caused them is known where they happened only.
 *
 * <pre>
 * refusal            name of the code, message
 * cancelled          number of reasons, and for each 0x00, or 0x01 and length and bytes of the refusal
 * failed condition   length and bytes of the item as it is; only when it was asked for
 * </pre>
 */
final class RefusalEncoding {
    private static final int CANCELLED = 47;
    private static final int REFUSAL = 48;
    private static final int FAILED_CONDITION = 49;

    private static final int ROOM = 64;

    private RefusalEncoding() {}

    static boolean hasKind(int kind) {
        return kind >= CANCELLED && kind <= FAILED_CONDITION;
    }

    static ByteWriter write(StoreException refusal) {
        Item item = refusal.item();
        if (item != null) {
            byte[] encoded = ItemEncoding.encode(item);
            ByteWriter writer = Envelope.begin(FAILED_CONDITION, ROOM + encoded.length);
            writer.writeBytes(encoded);
            return writer;
        }
        if (!refusal.reasons().isEmpty()) {
            return writeReasons(refusal.reasons());
        }
        // It may cite a text that is not well-formed Unicode, and must arrive nevertheless.
        byte[] message = String.valueOf(refusal.getMessage()).getBytes(StandardCharsets.UTF_8);
        ByteWriter writer = Envelope.begin(REFUSAL, ROOM + message.length);
        writer.writeString(refusal.code().name());
        writer.writeBytes(message);
        return writer;
    }

    private static ByteWriter writeReasons(List<StoreException.Reason> reasons) {
        ByteWriter writer = Envelope.begin(CANCELLED, ROOM);
        writer.writeVariable(reasons.size());
        for (StoreException.Reason reason : reasons) {
            StoreException failure = reason.failure();
            writer.writeByte(failure == null ? 0 : 1);
            if (failure != null) {
                writer.writeBytes(ResultEncoding.encode(new AnswerEncoding.Refused<>(failure)));
            }
        }
        return writer;
    }

    private static StoreException readReasons(ByteReader reader) {
        List<StoreException.Reason> reasons = new ArrayList<>();
        for (int i = reader.readCount(); i > 0; i--) {
            reasons.add(reader.readFlag() ? readReason(reader) : StoreException.Reason.NONE);
        }
        return StoreException.cancelled(reasons);
    }

    private static StoreException.Reason readReason(ByteReader reader) {
        if (ResultEncoding.decode(reader.readBytes()) instanceof AnswerEncoding.Refused<Result> refused) {
            return new StoreException.Reason(refused.reason());
        }
        throw reader.corrupt("a reason of it is none");
    }

    static StoreException read(int kind, ByteReader reader) {
        if (kind == CANCELLED) {
            return readReasons(reader);
        }
        if (kind == FAILED_CONDITION) {
            return StoreException.conditionFailed(ItemEncoding.decode(reader.readBytes()));
        }
        return new StoreException(code(reader), reader.readString());
    }

    private static ErrorCode code(ByteReader reader) {
        String name = reader.readName();
        for (ErrorCode code : ErrorCode.values()) {
            if (code.name().equals(name)) {
                return code;
            }
        }
        throw reader.corrupt("no error has the code " + name);
    }
}
