package io.partita.engine.remote.item;

import io.partita.engine.api.draft.Publication;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Operand;
import io.partita.engine.api.item.ItemSize;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.RangeReads;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.remote.client.CallEffect;
import io.partita.engine.remote.client.Nodes;
import io.partita.engine.remote.client.OtherTarget;
import io.partita.engine.remote.table.KnownKeys;
import io.partita.engine.remote.value.RequestJson;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.protocols.jsoncore.JsonWriter;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItemsResponse;

/**
 * A transaction that is too large for TransactWriteItems, or has read ranges. A Partita server takes it in parts: {@code
 * Partita_20261101.CommitItems}, with {@code {"ClientRequestToken": "t", "Offset": 0, "Total": 250, "TransactItems":
 * [...]}}. Only the last part changes anything; it may add {@code "Snapshot"} and {@code "Reads"}. With a {@code "Publication"}
 * it is a {@code CommitDraft}, and may lack items. For one thread.
 */
final class CommitParts {
    /** A part ends with the entry that passes this, and so stays below the 4 MB of TransactWriteItems. */
    private static final int PART_BYTES = 3 << 20;

    private final Nodes nodes;
    private final KnownKeys knownKeys;
    private final List<WriteRequest> writes;
    private final String token;
    private final String tables;
    private final @Nullable RangeReads reads;
    private final @Nullable Publication publication;
    private final RemotePageReads pages;

    /** @param tables the resource whose retry budget the requests use */
    CommitParts(Nodes nodes, KnownKeys knownKeys, RemotePageReads pages, TransactWriteRequest request, String tables) {
        this.nodes = nodes;
        this.knownKeys = knownKeys;
        this.writes = request.writes();
        this.token = request.token() == null
                ? UUID.randomUUID().toString()
                : request.token().text();
        this.tables = tables;
        this.reads = request.reads();
        this.publication = request.publication();
        this.pages = pages;
    }

    /** Whether TransactWriteItems takes the request. The values of updates and conditions count as items do. */
    static boolean fitsOneRequest(TransactWriteRequest request) {
        return request.reads() == null
                && request.publication() == null
                && request.writes().size() <= TransactWriteRequest.MAX_WRITES
                && request.writes().stream()
                                .mapToLong(write -> write.writtenBytes()
                                        + comparedBytes(write.options().condition()))
                                .sum()
                        <= TransactWriteRequest.MAX_BYTES;
    }

    /** The size of the values that a transaction has read, and expects to find unchanged. */
    private static long comparedBytes(@Nullable Condition condition) {
        if (condition instanceof Condition.And all) {
            return all.conditions().stream()
                    .mapToLong(CommitParts::comparedBytes)
                    .sum();
        }
        return condition instanceof Condition.Comparison comparison
                        && comparison.right() instanceof Operand.Constant constant
                ? ItemSize.of(constant.value())
                : 0;
    }

    /** Sends all parts, and returns the capacity of the commit. A node that takes over from another lacks the earlier parts, so it gets all again. */
    Consumed send() {
        Set<DynamoDbClient> asked = new HashSet<>();
        try {
            return send(asked);
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.UNAVAILABLE || asked.size() < 2) {
                throw failure;
            }
            return send(asked);
        }
    }

    /** @param asked gets the clients of the nodes that it tries */
    private Consumed send(Set<DynamoDbClient> asked) {
        int offset = 0;
        while (true) {
            ByteArrayOutputStream body = begin(offset);
            offset = fill(body, offset);
            boolean isLast = offset == writes.size();
            byte[] bytes = body.toByteArray();
            // An earlier part has no effect, so it may be repeated as a read is.
            TransactWriteItemsResponse response =
                    nodes.call(isLast ? CallEffect.WRITE : CallEffect.READ, tables, client -> {
                        asked.add(client);
                        return client.transactWriteItems(request -> request.overrideConfiguration(
                                OtherTarget.own(isLast && publication != null ? "CommitDraft" : "CommitItems", bytes)));
                    });
            if (isLast) {
                return response.consumedCapacity().stream()
                        .map(Units::transacted)
                        .reduce(Consumed.NOTHING, Consumed::plus);
            }
        }
    }

    private ByteArrayOutputStream begin(int offset) {
        JsonWriter json = JsonWriter.create();
        json.writeStartObject();
        json.writeFieldName("ClientRequestToken").writeValue(token);
        json.writeFieldName("Offset").writeValue(offset);
        json.writeFieldName("Total").writeValue(writes.size());
        byte[] members = json.writeEndObject().getBytes();
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        body.write(members, 0, members.length - 1);
        body.writeBytes(",\"TransactItems\":".getBytes(StandardCharsets.UTF_8));
        return body;
    }

    /** Adds entries, closes the body, and returns the offset of the next part. */
    private int fill(ByteArrayOutputStream body, int offset) {
        int last = Math.min(writes.size(), offset + TransactWriteRequest.MAX_WRITES);
        int next = offset;
        while (next < last && body.size() < PART_BYTES) {
            body.write(next == offset ? '[' : ',');
            body.writeBytes(RequestJson.of(WireTransactions.write(writes.get(next++), knownKeys)));
        }
        body.writeBytes((next == offset ? "null" : "]").getBytes(StandardCharsets.UTF_8));
        if (publication != null && next == writes.size()) {
            body.writeBytes(",\"Publication\":".getBytes(StandardCharsets.UTF_8));
            body.writeBytes(RemoteDrafts.json(publication));
        }
        if (reads != null && next == writes.size()) {
            addReads(body, reads);
        }
        body.write('}');
        return next;
    }

    private void addReads(ByteArrayOutputStream body, RangeReads all) {
        body.writeBytes(",\"Snapshot\":".getBytes(StandardCharsets.UTF_8));
        body.writeBytes(JsonWriter.create().writeValue(all.snapshot().id()).getBytes());
        body.writeBytes(",\"Reads\":[".getBytes(StandardCharsets.UTF_8));
        List<byte[]> each = pages.json(all);
        for (int i = 0; i < each.size(); i++) {
            if (i > 0) {
                body.write(',');
            }
            body.writeBytes(each.get(i));
        }
        body.write(']');
    }
}
