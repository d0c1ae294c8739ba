package io.partita.engine.accelerator.group;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.encoding.ValueEncoding;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.RequestToken;
import io.partita.engine.api.request.ReturnValues;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.consensus.encoding.AnswerEncoding;
import io.partita.engine.consensus.encoding.ResultEncoding;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.encoding.ConditionEncoding;
import io.partita.engine.partitions.command.encoding.UpdateEncoding;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Writes and their outcomes as bytes, each part in the order of its declaration. */
final class WriteCallEncoding {
    private static final int PUT = 1;
    private static final int UPDATE = 2;
    private static final int DELETE = 3;
    private static final int CHECK = 4;

    private WriteCallEncoding() {}

    static void write(ByteWriter writer, WriteCall call) {
        writer.writeString(call.kind().name());
        writer.writeVariable(call.writes().size());
        call.writes().forEach(write -> write(writer, write));
        optional(writer, call.token(), token -> {
            writer.writeString(token.text());
            writer.writeString(token.variant());
        });
    }

    static WriteCall readCall(ByteReader reader) {
        return new WriteCall(
                WriteCall.Kind.valueOf(reader.readString()),
                reader.readList(WriteCallEncoding::readWrite),
                reader.readFlag() ? new RequestToken(reader.readString(), reader.readString()) : null);
    }

    static <T> void optional(ByteWriter writer, @Nullable T value, Consumer<T> writing) {
        writer.writeByte(value == null ? 0 : 1);
        if (value != null) {
            writing.accept(value);
        }
    }

    private static void write(ByteWriter writer, WriteRequest request) {
        WriteOptions options = request.options();
        writer.writeString(request.table());
        optional(writer, options.condition(), condition -> ConditionEncoding.write(writer, condition));
        writer.writeString(options.returnValues().name());
        writer.writeByte(options.returnItemOnFailure() ? 1 : 0);
        writer.writeSigned(options.schemaVersion());
        if (request instanceof WriteRequest.Put put) {
            writer.writeByte(PUT);
            writer.writeBytes(ItemEncoding.encode(put.item()));
        } else if (request instanceof WriteRequest.UpdateItem update) {
            writer.writeByte(UPDATE);
            write(writer, update.key());
            UpdateEncoding.write(writer, update.update());
        } else if (request instanceof WriteRequest.Delete delete) {
            writer.writeByte(DELETE);
            write(writer, delete.key());
        } else if (request instanceof WriteRequest.Check check) {
            writer.writeByte(CHECK);
            write(writer, check.key());
        }
    }

    private static WriteRequest readWrite(ByteReader reader) {
        String table = reader.readString();
        WriteOptions options = new WriteOptions(
                reader.readFlag() ? ConditionEncoding.read(reader) : null,
                ReturnValues.valueOf(reader.readString()),
                reader.readFlag(),
                reader.readSignedLong());
        return switch (reader.readByte()) {
            case PUT -> new WriteRequest.Put(table, ItemEncoding.decode(reader.readBytes()), options);
            case UPDATE -> new WriteRequest.UpdateItem(table, readKey(reader), UpdateEncoding.read(reader), options);
            case DELETE -> new WriteRequest.Delete(table, readKey(reader), options);
            case CHECK -> new WriteRequest.Check(table, readKey(reader), options);
            default -> throw reader.corrupt("a write in it is of no known kind");
        };
    }

    static void write(ByteWriter writer, PrimaryKey key) {
        ValueEncoding.write(writer, key.partition());
        optional(writer, key.sort(), sort -> ValueEncoding.write(writer, sort));
    }

    static PrimaryKey readKey(ByteReader reader) {
        return new PrimaryKey(ValueEncoding.read(reader), reader.readFlag() ? ValueEncoding.read(reader) : null);
    }

    static void write(ByteWriter writer, WriteOutcome outcome) {
        if (outcome instanceof WriteOutcome.Failed failed) {
            writer.writeByte(0);
            write(writer, failed.failure());
            return;
        }
        WriteResponse response = outcome.response();
        writer.writeByte(1);
        optional(writer, response.attributes(), item -> writer.writeBytes(ItemEncoding.encode(item)));
        writeUnits(writer, response.consumed().readUnits(), response.consumed().writeUnits());
        writer.writeVariable(response.consumed().indexes().size());
        for (Consumed.IndexUnits index : response.consumed().indexes()) {
            writer.writeString(index.index());
            writeUnits(writer, index.readUnits(), index.writeUnits());
        }
        writer.writeSigned(response.collectionBytes());
    }

    static WriteOutcome readOutcome(ByteReader reader) {
        if (!reader.readFlag()) {
            return new WriteOutcome.Failed(readFailure(reader));
        }
        Item attributes = reader.readFlag() ? ItemEncoding.decode(reader.readBytes()) : null;
        Consumed consumed = new Consumed(
                readUnits(reader),
                readUnits(reader),
                reader.readList(each -> new Consumed.IndexUnits(each.readString(), readUnits(each), readUnits(each))));
        return new WriteOutcome.Done(new WriteResponse(attributes, consumed, reader.readSignedLong()));
    }

    private static void writeUnits(ByteWriter writer, double read, double written) {
        writer.writeSigned(Double.doubleToLongBits(read));
        writer.writeSigned(Double.doubleToLongBits(written));
    }

    private static double readUnits(ByteReader reader) {
        return Double.longBitsToDouble(reader.readSignedLong());
    }

    static void write(ByteWriter writer, StoreException failure) {
        writer.writeBytes(ResultEncoding.encode(new AnswerEncoding.Refused<>(failure)));
    }

    static StoreException readFailure(ByteReader reader) {
        if (ResultEncoding.decode(reader.readBytes()) instanceof AnswerEncoding.Refused<Result> refused) {
            return refused.reason();
        }
        throw reader.corrupt("a failure in it is none");
    }
}
