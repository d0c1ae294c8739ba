package io.partita.engine.partitions.routing.write;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.BatchWriteRequest;
import io.partita.engine.api.request.BatchWriteResponse;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.routing.lookup.Tables;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Writes of items, alone and in batches. */
public final class ItemWrites {
    private final Tables tables;
    private final WriteProposals proposals;

    public ItemWrites(Tables tables, WriteProposals proposals) {
        this.tables = tables;
        this.proposals = proposals;
    }

    public WriteResponse write(WriteRequest request) {
        return tables.following(() -> {
            PreparedWrite write = PreparedWrite.of(tables, tables.table(request.table()), request);
            return outcome(write, proposals.propose(write));
        });
    }

    public Pending<WriteResponse> begin(WriteRequest request) {
        Table table = tables.known(request.table());
        if (!PreparedWrite.fits(table, request)) {
            throw new StoreException(
                    ErrorCode.UNAVAILABLE, "The schema of table " + table.name() + " has to be read again");
        }
        PreparedWrite write = PreparedWrite.of(tables, table, request);
        return Tables.unlessMoved(proposals.begin(write)).map(result -> response(write, result));
    }

    static WriteResponse outcome(PreparedWrite write, Pending<Result> proposal) {
        return response(write, proposal.get());
    }

    private static WriteResponse response(PreparedWrite write, Result result) {
        if (result instanceof Result.Written written) {
            return write.response(written);
        }
        throw new StoreException(ErrorCode.INTERNAL, "A write came back with " + result);
    }

    public BatchWriteResponse batchWrite(
            BatchWriteRequest request, Function<List<WriteRequest>, List<WriteOutcome>> writeEach) {
        check(request);
        return BatchWriteResponse.of(request, writeEach.apply(request.writes()));
    }

    private void check(BatchWriteRequest request) {
        if (request.writes().isEmpty()) {
            throw StoreException.validation(
                    "1 validation error detected: Value '{}' at 'requestItems' failed to satisfy"
                            + " constraint: Member must have length greater than or equal to 1");
        } else if (request.writes().size() > BatchWriteRequest.MAX_WRITES) {
            throw StoreException.validation("Too many items requested for the BatchWriteItem call");
        }

        Set<ByteBuffer> keys = new HashSet<>();
        for (WriteRequest write : request.writes()) {
            checkPlain(write);
            Table table = tables.table(write.table());
            if (write instanceof WriteRequest.Put put && table.items().keyOf(put.item()) == null) {
                throw StoreException.validation("The provided key element does not match the schema");
            }
            PreparedWrite prepared = PreparedWrite.of(tables, table, write);
            if (!keys.add(ByteBuffer.wrap(prepared.command().storageKey()))) {
                throw StoreException.validation("Provided list of item keys contains duplicates");
            }
        }
    }

    private static void checkPlain(WriteRequest write) {
        if (write instanceof WriteRequest.UpdateItem || !write.options().equals(WriteOptions.DEFAULT)) {
            throw StoreException.validation("A batch holds puts and deletes without condition or return values");
        }
    }
}
