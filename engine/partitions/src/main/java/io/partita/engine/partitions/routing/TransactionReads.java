package io.partita.engine.partitions.routing;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.RefusalTexts;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.error.StoreException.Reason;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.api.request.TransactGetRequest;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.validation.KeyValidation;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.Result.ReadTogether;
import io.partita.engine.partitions.command.TransactionCommand.ReadItems;
import io.partita.engine.partitions.replicaset.ReplicaSet;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import io.partita.engine.partitions.routing.lookup.Tables;
import io.partita.engine.partitions.routing.units.CapacityUnits;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads of several items as they are at one moment. In several replica sets they are read twice: what has not been written between the
 * two was all there in that moment.
 */
final class TransactionReads {
    private static final int ROUNDS = 5;

    private final Tables tables;
    private final ReplicaSets sets;

    TransactionReads(Tables tables, ReplicaSets sets) {
        this.tables = tables;
        this.sets = sets;
    }

    List<GetResponse> get(TransactGetRequest request) {
        TransactionWrites.checkNumber(request.reads().size());
        return tables.following(() -> getOnce(request.reads()));
    }

    private List<GetResponse> getOnce(List<GetRequest> reads) {
        List<byte[]> storageKeys = new ArrayList<>();
        Map<Integer, List<Integer>> byReplicaSet = new TreeMap<>();
        List<Reason> reasons = new ArrayList<>();
        Set<ByteBuffer> distinct = new HashSet<>();
        for (int i = 0; i < reads.size(); i++) {
            GetRequest read = reads.get(i);
            Table table = tables.table(read.table());
            read.projection().checkDistinct();
            if (read.snapshot() != null) {
                throw StoreException.validation(RefusalTexts.SNAPSHOT_IN_TRANSACT_GET);
            }
            try {
                KeyValidation.check(table.key(), read.key());
            } catch (StoreException wrongKey) {
                reasons.add(new Reason(wrongKey));
                continue;
            }
            reasons.add(Reason.NONE);
            byte[] storageKey = table.items().keyOf(read.key());
            if (!distinct.add(ByteBuffer.wrap(storageKey))) {
                throw StoreException.validation(RefusalTexts.ITEM_TWICE);
            }
            storageKeys.add(storageKey);
            int replicaSetId = table.partitions().owner(storageKey).replicaSetId();
            byReplicaSet.computeIfAbsent(replicaSetId, id -> new ArrayList<>()).add(i);
        }
        if (storageKeys.size() < reads.size()) {
            throw StoreException.cancelled(reasons);
        }
        return responses(
                reads,
                byReplicaSet.size() == 1
                        ? ofOne(byReplicaSet.keySet().iterator().next(), storageKeys)
                        : ofSeveral(byReplicaSet, storageKeys));
    }

    private List<@Nullable Item> ofOne(int id, List<byte[]> storageKeys) {
        ReplicaSet set = sets.set(id);
        List<@Nullable Item> items = set.getTogether(storageKeys);
        return items == null
                ? read(set.propose(List.of(new ReadItems(storageKeys))).get(0)).items()
                : items;
    }

    private static ReadTogether read(Pending<Result> proposal) {
        if (proposal.get() instanceof ReadTogether read) {
            return read;
        }
        throw new StoreException(ErrorCode.INTERNAL, "Items were asked for, and something else came");
    }

    private List<@Nullable Item> ofSeveral(Map<Integer, List<Integer>> byReplicaSet, List<byte[]> storageKeys) {
        Round before = new Round(byReplicaSet, storageKeys);
        for (int round = 2; ; round++) {
            Round now = new Round(byReplicaSet, storageKeys);
            if (now.versions.equals(before.versions)) {
                return now.items;
            } else if (round == ROUNDS) {
                throw StoreException.cancelled(now.conflicts(before));
            }
            before = now;
        }
    }

    /** All items, read once in each replica set. */
    private final class Round {
        private final List<@Nullable Item> items;
        private final List<Long> versions;

        Round(Map<Integer, List<Integer>> byReplicaSet, List<byte[]> storageKeys) {
            @Nullable Item[] found = new Item[storageKeys.size()];
            Long[] numbers = new Long[storageKeys.size()];
            Reason[] reasons = new Reason[storageKeys.size()];
            Map<Integer, Pending<Result>> proposals = new TreeMap<>();
            byReplicaSet.forEach((replicaSetId, positions) -> proposals.put(
                    replicaSetId,
                    sets.set(replicaSetId)
                            .propose(List.of(new ReadItems(
                                    positions.stream().map(storageKeys::get).toList())))
                            .get(0)));
            boolean refused = false;
            for (Map.Entry<Integer, Pending<Result>> proposal : proposals.entrySet()) {
                List<Integer> positions = byReplicaSet.get(proposal.getKey());
                try {
                    ReadTogether read = read(proposal.getValue());
                    for (int i = 0; i < positions.size(); i++) {
                        found[positions.get(i)] = read.items().get(i);
                        numbers[positions.get(i)] = read.versions().get(i);
                        reasons[positions.get(i)] = Reason.NONE;
                    }
                } catch (StoreException e) {
                    if (e.code() != ErrorCode.TRANSACTION_CANCELED) {
                        throw e;
                    }
                    for (int i = 0; i < positions.size(); i++) {
                        reasons[positions.get(i)] = e.reasons().get(i);
                    }
                    refused = true;
                }
            }
            if (refused) {
                throw StoreException.cancelled(List.of(reasons));
            }
            this.items = Arrays.asList(found);
            this.versions = List.of(numbers);
        }

        /** Of what was written since another round. */
        List<Reason> conflicts(Round before) {
            List<Reason> reasons = new ArrayList<>();
            for (int i = 0; i < versions.size(); i++) {
                reasons.add(
                        versions.get(i).equals(before.versions.get(i))
                                ? Reason.NONE
                                : new Reason(StoreException.conflict()));
            }
            return reasons;
        }
    }

    private static List<GetResponse> responses(List<GetRequest> reads, List<@Nullable Item> items) {
        List<GetResponse> responses = new ArrayList<>(reads.size());
        long bytes = 0;
        for (int i = 0; i < reads.size(); i++) {
            Item item = items.get(i);
            int size = item == null ? 0 : item.sizeBytes();
            bytes += size;
            responses.add(new GetResponse(
                    item == null ? null : reads.get(i).projection().apply(item),
                    Consumed.read(2 * CapacityUnits.read(size, true))));
        }
        if (bytes > TransactWriteRequest.MAX_BYTES) {
            throw StoreException.validation("Payload in response is too large.");
        }
        return responses;
    }
}
