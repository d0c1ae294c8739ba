package io.partita.engine.server.item.extension;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.draft.Publication;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.ItemSize;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.RangeReads;
import io.partita.engine.api.request.RequestToken;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.TransactionLimit;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.item.page.QueryOperation;
import io.partita.engine.server.item.page.ScanOperation;
import io.partita.engine.server.item.request.AuthorizedTables;
import io.partita.engine.server.item.request.ItemMembers;
import io.partita.engine.server.item.transaction.TransactMembers;
import io.partita.engine.server.item.transaction.TransactWriteItems;
import io.partita.engine.server.item.transaction.TransactWriteMembers;
import io.partita.engine.server.item.transaction.TransactedWrite;
import io.partita.engine.server.wire.Attributes;
import io.partita.engine.server.wire.ListShape;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Shapes;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Takes one part of a transaction that is larger than TransactWriteItems allows, or that has read ranges. Each part is checked as a request of
 * that operation, entry by entry. The part that completes the transaction commits it, and gets its outcome.
 *
 * <p>CommitDraft is the same with a publication.
 */
public final class CommitItems implements Operation {
    /** How many entries the earlier parts have. */
    private static final Member<Long> OFFSET = Member.of("Offset", Shapes.INTEGER);

    /** How many entries all parts have. */
    private static final Member<Long> TOTAL = Member.of("Total", Shapes.INTEGER);

    private static final Member<Parameters> QUERY = Member.of("Query", QueryOperation.REQUEST.unchecked());
    private static final Member<Parameters> SCAN = Member.of("Scan", ScanOperation.REQUEST.unchecked());
    private static final Member<Parameters> RANGE = Member.of("ReadRange", ScanOperation.RANGE_REQUEST.unchecked());

    /** The pages that the transaction has read in its snapshot; only in the last part. */
    private static final Member<List<Parameters>> READS =
            Member.of("Reads", ListShape.of(Structure.element("PageRead", QUERY, SCAN, RANGE)));

    private static final Member<String> SNAPSHOT = Member.of("Snapshot", Shapes.TEXT);

    private static final Member<Parameters> PUBLICATION = Member.of("Publication", StepDraft.PUBLICATION);

    private static final Structure REQUEST = Structure.of(
            "CommitItemsInput",
            TransactWriteMembers.ITEMS,
            TransactMembers.CLIENT_TOKEN,
            OFFSET,
            TOTAL,
            READS,
            SNAPSHOT,
            PUBLICATION);

    /** Estimates of the heap that an entry takes beside its values, and that a character of an expression takes. */
    private static final int ENTRY_HEAP = 400;

    private static final int CHARACTER_HEAP = 10;

    private final ItemStore store;
    private final TransactWriteItems parts;
    private final QueryOperation query;
    private final ScanOperation scan;
    private final ScanOperation range;
    private final Uploads uploads;
    private final Resources resources;
    private final boolean publishes;

    public CommitItems(
            ItemStore store, AuthorizedTables tables, Uploads uploads, Resources resources, boolean publishes) {
        this.resources = resources;
        this.publishes = publishes;
        this.store = store;
        this.parts = new TransactWriteItems(store, tables);
        this.query = new QueryOperation(store, tables, true);
        this.scan = new ScanOperation(store, tables, ScanOperation.Form.OWN);
        this.range = new ScanOperation(store, tables, ScanOperation.Form.RANGE);
        this.uploads = uploads;
    }

    @Override
    public String name() {
        return publishes ? "CommitDraft" : "CommitItems";
    }

    @Override
    public Answer answer(Call call) throws IOException {
        Parameters request = call.readUnchecked(REQUEST);
        String token = request.get(TransactMembers.CLIENT_TOKEN);
        long offset = request.get(OFFSET, -1L);
        long total = request.get(TOTAL, 0L);
        if (token == null || offset < 0) {
            throw ServiceException.validation("A part needs ClientRequestToken, Offset and Total");
        }
        TransactionLimit limit = store.capabilities().transactionLimit();
        limit.check(total, 0);
        Uploads.Part part = publishes && !request.has(TransactWriteMembers.ITEMS)
                ? new Uploads.Part(List.of(), 0, 0)
                : part(parts.check(call, request.within(TransactWriteMembers.REQUEST)));
        long end = offset + part.writes().size();
        if (end > total) {
            throw ServiceException.validation("The part ends at entry " + end + ", but Total is " + total);
        }
        RangeReads reads = reads(call, request, end == total);
        Publication publication = publication(call, request, end == total);
        uploads.add(token, (int) offset, part, limit);
        return answer(end == total ? commit(token, (int) total, reads, publication) : Consumed.NOTHING);
    }

    private @Nullable Publication publication(Call call, Parameters request, boolean isLast) {
        if (request.has(PUBLICATION) != publishes || (publishes && !isLast)) {
            throw ServiceException.validation(
                    "A Publication comes in the last part, whose operation is then CommitDraft");
        } else if (!publishes) {
            return null;
        }
        Publication publication = StepDraft.publication(request.require(PUBLICATION));
        new DraftRights(store, resources, call.permission()).check(publication);
        return publication;
    }

    /** Each page is checked as a request of its own, because the outcome of the commit shows whether it has changed. */
    private @Nullable RangeReads reads(Call call, Parameters request, boolean isLast) throws IOException {
        List<Parameters> pages = request.get(READS);
        String snapshot = request.get(SNAPSHOT);
        if (pages == null && snapshot == null) {
            return null;
        } else if (pages == null || snapshot == null || !isLast) {
            throw ServiceException.validation("Reads and Snapshot come together, in the last part");
        }
        RangeReads.checkPages(pages.size());
        List<QueryRequest> queries = new ArrayList<>();
        List<ScanRequest> scans = new ArrayList<>();
        for (Parameters page : pages) {
            if (Stream.of(QUERY, SCAN, RANGE).filter(page::has).count() != 1) {
                throw ServiceException.validation("A read is either a Query or a Scan or a ReadRange");
            } else if (page.has(QUERY)) {
                queries.add(query.check(call.part(page.require(QUERY))).read());
            } else if (page.has(RANGE)) {
                scans.add(range.check(call.part(page.require(RANGE))).read());
            } else {
                scans.add(scan.check(call.part(page.require(SCAN))).read());
            }
        }
        return new RangeReads(new Snapshot(snapshot), queries, scans);
    }

    private static Uploads.Part part(TransactWriteItems.Allowed allowed) {
        long bytes = 0;
        long beside = 0;
        for (TransactedWrite write : allowed.writes()) {
            Attributes values = write.request().get(ItemMembers.VALUES);
            bytes += ItemSize.of(write.item());
            beside += ENTRY_HEAP
                    + (values == null ? 0 : ItemSize.of(values.checked()))
                    + CHARACTER_HEAP * (length(write, ItemMembers.CONDITION) + length(write, ItemMembers.UPDATE));
        }
        return new Uploads.Part(allowed.requests(), bytes, bytes + beside);
    }

    private static long length(TransactedWrite write, Member<String> expression) {
        return write.request().hasMember(expression)
                ? write.request().get(expression, "").length()
                : 0;
    }

    /** The upload stays after a failure at which the client sends the last part again. */
    private Consumed commit(String token, int total, @Nullable RangeReads reads, @Nullable Publication publication) {
        boolean isRepeated = false;
        try {
            return store.commit(new TransactWriteRequest(uploads.writes(token, total), new RequestToken(token), reads)
                    .publishing(publication));
        } catch (StoreException failure) {
            isRepeated = failure.code() == ErrorCode.THROTTLED || failure.code() == ErrorCode.UNAVAILABLE;
            throw failure;
        } finally {
            if (!isRepeated) {
                uploads.remove(token);
            }
        }
    }

    private static Answer answer(Consumed consumed) {
        return json -> {
            json.writeStartObject();
            json.writeArrayFieldStart("ConsumedCapacity");
            json.writeStartObject();
            // A repeated commit only reads.
            boolean isRead = consumed.readUnits() > 0;
            double units = isRead ? consumed.readUnits() : consumed.writeUnits();
            json.writeNumberField("CapacityUnits", units);
            json.writeNumberField(isRead ? "ReadCapacityUnits" : "WriteCapacityUnits", units);
            json.writeEndObject();
            json.writeEndArray();
            json.writeEndObject();
        };
    }
}
