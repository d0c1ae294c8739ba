package io.partita.engine.partitions.routing;

import io.partita.engine.api.digest.Digests;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.RefusalTexts;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.error.StoreException.Reason;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.RequestToken;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.TransactWriteResponse;
import io.partita.engine.api.request.TransactionLimit;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.command.RepeatableRequest;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.encoding.ItemCommandEncoding;
import io.partita.engine.partitions.partition.items.WriteEffect;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import io.partita.engine.partitions.routing.lookup.Tables;
import io.partita.engine.partitions.routing.units.CapacityUnits;
import io.partita.engine.partitions.routing.write.PreparedWrite;
import io.partita.engine.partitions.transaction.Coordinator;
import io.partita.engine.partitions.transaction.Coordinator.Part;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes of several items that happen together or not at all. */
final class TransactionWrites {

    /** The digest of every request with a unique token. */
    private static final byte[] ANY_WRITES = {};

    private final Tables tables;
    private final ReplicaSets sets;
    private final Coordinator coordinator;
    private final RangeValidation ranges;

    TransactionWrites(Tables tables, ReplicaSets sets, Coordinator coordinator, RangeValidation ranges) {
        this.ranges = ranges;
        this.tables = tables;
        this.sets = sets;
        this.coordinator = coordinator;
    }

    TransactWriteResponse write(TransactWriteRequest request, TransactionLimit limit) {
        if (request.reads() != null && limit.equals(TransactionLimit.AMAZON)) {
            throw new StoreException(ErrorCode.NOT_SUPPORTED, RefusalTexts.NO_RANGE_CHECKS);
        }
        int parts = request.writes().size();
        if (parts == 0 || limit.equals(TransactionLimit.AMAZON)) {
            checkNumber(parts);
        }
        limit.check(parts, 0);
        return tables.following(() -> writeOnce(request, limit));
    }

    /** @throws StoreException VALIDATION in the words of the service */
    static void checkNumber(int parts) {
        if (parts < 1 || parts > TransactWriteRequest.MAX_WRITES) {
            throw StoreException.validation("1 validation error detected: Value at 'TransactItems' failed to satisfy"
                    + " constraint: Member must have length "
                    + (parts < 1 ? "greater than or equal to 1" : "less than or equal to 100"));
        }
    }

    /** Whether a request repeats one that was committed, or may still be. */
    boolean isRepeat(TransactWriteRequest request, TransactionLimit limit) {
        return request.token() != null
                && tables.following(() -> coordinator.knows(
                        Objects.requireNonNull(repeatable(request.token(), askedParts(request, limit)))));
    }

    private List<Part> askedParts(TransactWriteRequest request, TransactionLimit limit) {
        return parts(prepare(
                request.source() == null ? request.writes() : request.source().asked(), limit));
    }

    boolean settle(RequestToken token) {
        if (!token.isUnique()) {
            throw StoreException.validation("Only the token of a commit in a session can be settled");
        }
        return tables.following(() -> coordinator.settle(coordinator.repeatable(token.text(), ANY_WRITES)));
    }

    private static List<Part> parts(List<PreparedWrite> writes) {
        return writes.stream()
                .map(write -> new Part(write.replicaSetId(), write.command()))
                .toList();
    }

    private TransactWriteResponse writeOnce(TransactWriteRequest request, TransactionLimit limit) {
        List<PreparedWrite> writes = prepare(request.writes(), limit);
        // A store of one process gets all writes as one command, and measures their items while it reads them anyway.
        if (writes.size() > TransactWriteRequest.MAX_WRITES && (!coordinator.isAlone() || request.reads() != null)) {
            checkStoredSize(writes, limit);
        }
        TransactWriteRequest.Source source = request.source();
        if (source != null && source.isExpiry()) {
            writes.subList(0, source.asked().size()).replaceAll(PreparedWrite::asExpiry);
        }
        List<Part> parts = parts(writes);
        List<Part> asked = source == null || request.token() == null ? parts : askedParts(request, limit);
        Result result = coordinator.write(parts, repeatable(request.token(), asked), ranges.guards(request.reads()));
        if (result instanceof Result.WrittenTogether together) {
            List<WriteResponse> responses = new ArrayList<>(writes.size());
            for (int i = 0; i < writes.size(); i++) {
                WriteResponse alone = writes.get(i).response(together.writes().get(i));
                responses.add(new WriteResponse(
                        alone.attributes(), CapacityUnits.doubled(alone.consumed()), alone.collectionBytes()));
            }
            return new TransactWriteResponse(responses);
        } else if (result instanceof Result.Repeated repeated) {
            // A transaction that recovery has finished has left no sizes, and the gate may have added other writes to
            // it.
            return new TransactWriteResponse(Stream.concat(repeated.sizes().stream(), Stream.generate(() -> 0))
                    .limit(parts.size())
                    .map(bytes -> new WriteResponse(null, Consumed.read(2 * CapacityUnits.read(bytes, true))))
                    .toList());
        }
        throw new StoreException(ErrorCode.INTERNAL, "A transaction came back with " + result);
    }

    private List<PreparedWrite> prepare(List<WriteRequest> requests, TransactionLimit limit) {
        List<@Nullable PreparedWrite> writes = new ArrayList<>(requests.size());
        List<Reason> reasons = new ArrayList<>(requests.size());
        Set<ByteBuffer> keys = new HashSet<>();
        long bytes = 0;
        for (WriteRequest request : requests) {
            @Nullable PreparedWrite write = null;
            Reason reason = Reason.NONE;
            try {
                write = PreparedWrite.of(tables, tables.table(request.table()), request);
            } catch (StoreException e) {
                if (!isOfPart(e)) {
                    throw e;
                }
                reason = new Reason(e);
            }
            if (write != null && !keys.add(ByteBuffer.wrap(write.command().storageKey()))) {
                throw StoreException.validation(RefusalTexts.ITEM_TWICE);
            }
            bytes += request instanceof WriteRequest.Put put ? put.item().sizeBytes() : 0;
            writes.add(write);
            reasons.add(reason);
        }
        limit.check(requests.size(), bytes);
        List<PreparedWrite> all = new ArrayList<>(requests.size());
        for (PreparedWrite write : writes) {
            if (write != null) {
                all.add(write);
            }
        }
        if (all.size() < requests.size()) {
            throw StoreException.cancelled(judged(writes, reasons));
        }
        return all;
    }

    /**
     * Refuses small writes of many large items, all of which a replica would have to hold at once. The replicas cannot
     * decide that themselves, because they have to apply the commands of existing logs as before.
     */
    private void checkStoredSize(List<PreparedWrite> writes, TransactionLimit limit) {
        long bytes = writes.stream()
                .filter(TransactionWrites::isInsert)
                .mapToLong(write -> write.request().writtenBytes())
                .sum();
        for (List<PreparedWrite> share : writes.stream()
                .filter(write -> !isInsert(write))
                .collect(Collectors.groupingBy(PreparedWrite::replicaSetId, TreeMap::new, Collectors.toList()))
                .values()) {

            for (int begin = 0; begin < share.size(); begin += BatchGetRequest.MAX_KEYS) {
                List<PreparedWrite> some =
                        share.subList(begin, Math.min(share.size(), begin + BatchGetRequest.MAX_KEYS));
                List<@Nullable Item> stored = sets.set(some.get(0).replicaSetId())
                        .getEach(
                                some.stream()
                                        .map(write -> write.command().storageKey())
                                        .toList(),
                                false);
                for (int i = 0; i < some.size(); i++) {
                    Item item = stored.get(i);
                    bytes += Math.max(
                            item == null ? 0 : item.sizeBytes(),
                            some.get(i).request().writtenBytes());
                }
                limit.check(writes.size(), bytes);
            }
        }
    }

    /** Whether a write replaces no item, and brings none back if it fails. */
    private static boolean isInsert(PreparedWrite write) {
        return write.command().condition() instanceof Condition.NotExists absent
                && absent.path().equals(Path.of(write.table().key().partition().name()))
                && !write.command().returnItemOnFailure();
    }

    /** The service says so of the part of a transaction that does not fit its table, and everything else of the whole request. */
    private static boolean isOfPart(StoreException failure) {
        return switch (failure.refusalReason()) {
            case KEY_MISMATCH, KEY_TYPE, KEY_OR_NAME_TOO_LARGE, INVALID_PARAMETER -> true;
            default -> false;
        };
    }

    /** Where a part is refused, nothing is written, but the others are judged as well. */
    private List<Reason> judged(List<@Nullable PreparedWrite> writes, List<Reason> refused) {
        List<Reason> reasons = new ArrayList<>(refused);
        for (int i = 0; i < writes.size(); i++) {
            PreparedWrite write = writes.get(i);
            if (write != null && dependsOnItem(write.command())) {
                Item item = sets.set(write.replicaSetId()).get(write.command().storageKey(), true);
                try {
                    WriteEffect.after(write.command(), write.table(), item, true);
                } catch (StoreException refusal) {
                    reasons.set(i, new Reason(refusal));
                }
            }
        }
        return reasons;
    }

    private static boolean dependsOnItem(ItemCommand command) {
        return command.condition() != null || command instanceof ItemCommand.UpdateItem;
    }

    private @Nullable RepeatableRequest repeatable(@Nullable RequestToken token, List<Part> parts) {
        if (token == null) {
            return null;
        } else if (token.isUnique()) {
            return coordinator.repeatable(token.text(), ANY_WRITES);
        }
        MessageDigest digest = Digests.sha256();
        digest.update(token.variant().getBytes(StandardCharsets.UTF_8));
        for (Part part : parts) {
            digest.update(ItemCommandEncoding.write(part.write()).toByteArray());
        }
        return coordinator.repeatable(token.text(), digest.digest());
    }
}
