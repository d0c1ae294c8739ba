package io.partita.engine.partitions.partition.transactions;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.command.RepeatableRequest;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.Result.Written;
import io.partita.engine.partitions.command.TransactionCommand;
import io.partita.engine.partitions.command.TransactionCommand.AdvanceLedger;
import io.partita.engine.partitions.command.TransactionCommand.AskDecision;
import io.partita.engine.partitions.command.TransactionCommand.BeginTransaction;
import io.partita.engine.partitions.command.TransactionCommand.ClaimToken;
import io.partita.engine.partitions.command.TransactionCommand.CloseClaim;
import io.partita.engine.partitions.command.TransactionCommand.DecideTransaction;
import io.partita.engine.partitions.command.TransactionCommand.FinishItems;
import io.partita.engine.partitions.command.TransactionCommand.ForgetDecision;
import io.partita.engine.partitions.command.TransactionCommand.PrepareItems;
import io.partita.engine.partitions.command.TransactionCommand.ReadItems;
import io.partita.engine.partitions.command.TransactionCommand.SettleClaim;
import io.partita.engine.partitions.command.TransactionCommand.WriteClaimed;
import io.partita.engine.partitions.command.TransactionCommand.WriteTogether;
import io.partita.engine.partitions.partition.items.ItemVersions;
import io.partita.engine.partitions.partition.items.ItemWriter;
import io.partita.engine.partitions.partition.items.ItemWriter.Change;
import io.partita.engine.partitions.partition.items.PreparedItem;
import io.partita.engine.partitions.partition.items.PreparedItem.Outcome;
import io.partita.engine.partitions.partition.items.PreparedItems;
import io.partita.engine.partitions.partition.staging.CatalogRefusals;
import io.partita.engine.partitions.partition.staging.StagedCatalog;
import io.partita.engine.partitions.partition.staging.StagedWrites;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Stages the steps of transactions. */
public final class TransactionWriter {
    private final StagedCatalog catalog;
    private final StagedWrites writes;
    private final ItemWriter items;
    private final PreparedItems prepared;
    private final ItemVersions versions;
    private final Ledger ledger;

    public TransactionWriter(
            StagedCatalog catalog,
            StagedWrites writes,
            ItemWriter items,
            PreparedItems prepared,
            ItemVersions versions) {
        this.catalog = catalog;
        this.writes = writes;
        this.items = items;
        this.prepared = prepared;
        this.versions = versions;
        this.ledger = new Ledger(writes);
    }

    /**
     * Stages one step of a transaction.
     *
     * @param number the first of the numbers that the command has
     */
    public Result stage(long number, TransactionCommand command) {
        if (command instanceof WriteTogether together) {
            return write(number, together);
        } else if (command instanceof ClaimToken claim) {
            return ledger.claim(number, claim);
        } else if (command instanceof WriteClaimed claimed) {
            if (ledger.isBarred(claimed.claim())) {
                throw RepeatableRequest.inProgress(null);
            }
            return write(number, claimed.write());
        } else if (command instanceof SettleClaim settle) {
            return ledger.settle(settle);
        } else if (command instanceof CloseClaim close) {
            ledger.close(close);
        } else if (command instanceof PrepareItems prepare) {
            return prepare(prepare);
        } else if (command instanceof FinishItems finish) {
            finish(number, finish);
        } else if (command instanceof BeginTransaction begin) {
            return ledger.begin(begin);
        } else if (command instanceof DecideTransaction decide) {
            return ledger.decide(decide);
        } else if (command instanceof AskDecision ask) {
            return new Result.Decided(ledger.isCommitted(ask.id()));
        } else if (command instanceof ForgetDecision forget) {
            ledger.forget(forget.id());
        } else if (command instanceof AdvanceLedger advance) {
            ledger.advance(advance.millis());
        } else if (command instanceof ReadItems read) {
            return read(number, read.storageKeys());
        }
        return Result.Done.DONE;
    }

    private Result write(long number, WriteTogether together) {
        RepeatableRequest request = together.request();
        Result earlier = request == null ? null : ledger.admit(request);
        if (earlier != null) {
            return earlier;
        }
        List<Change> changes = plan(together.writes());
        List<Written> written = new ArrayList<>(changes.size());
        for (int i = 0; i < changes.size(); i++) {
            written.add(items.stage(number + i, together.id(), changes.get(i)));
        }
        if (request != null) {
            ledger.remember(request, written.stream().map(Written::bytes).toList());
        }
        return new Result.WrittenTogether(written);
    }

    private Result prepare(PrepareItems prepare) {
        prepared.checkRoom(prepare.writes().size());
        List<Change> changes = plan(prepare.writes());
        List<Written> written = new ArrayList<>(changes.size());
        for (Change change : changes) {
            Item after = change.after();
            Outcome outcome = change.isCheck() ? Outcome.KEPT : after == null ? Outcome.DELETED : Outcome.PUT;
            prepared.stage(
                    writes,
                    change.storageKey(),
                    new PreparedItem(prepare.id(), outcome, outcome == Outcome.PUT ? after : null));
            written.add(change.written());
        }
        return new Result.WrittenTogether(written);
    }

    /**
     * What the writes change. All of them are judged, so that the caller learns everything that is wrong.
     *
     * @throws StoreException TRANSACTION_CANCELED if any is refused
     */
    private List<Change> plan(List<ItemCommand> commands) {
        List<Change> changes = new ArrayList<>(commands.size());
        List<StoreException.Reason> reasons = new ArrayList<>(commands.size());
        for (ItemCommand command : commands) {
            @Nullable StoreException refusal = null;
            try {
                Change change = items.change(command, true);
                items.checkCollection(change);
                changes.add(change);
            } catch (StoreException e) {
                if (!isReason(e)) {
                    throw e;
                }
                refusal = e;
            }
            reasons.add(refusal == null ? StoreException.Reason.NONE : new StoreException.Reason(refusal));
        }
        if (changes.size() < commands.size()) {
            throw StoreException.cancelled(reasons);
        }
        return changes;
    }

    private static boolean isReason(StoreException failure) {
        return switch (failure.code()) {
            case CONDITIONAL_CHECK_FAILED, TRANSACTION_CONFLICT, VALIDATION, ITEM_COLLECTION_SIZE_LIMIT_EXCEEDED ->
                true;
            default -> false;
        };
    }

    /** What belongs to no table any more is only unlocked. */
    private void finish(long number, FinishItems finish) {
        for (int i = 0; i < finish.storageKeys().size(); i++) {
            byte[] storageKey = finish.storageKeys().get(i);
            PreparedItem item = prepared.stageRemoval(writes, storageKey, finish.id());
            if (item != null && finish.commit() && item.outcome() != Outcome.KEPT) {
                items.stagePrepared(number + i, finish.id(), storageKey, item.after());
            }
        }
    }

    private Result read(long number, List<byte[]> storageKeys) {
        List<StoreException.Reason> reasons = new ArrayList<>();
        List<@Nullable Item> read = new ArrayList<>();
        List<Long> numbers = new ArrayList<>();
        boolean conflict = false;
        for (byte[] storageKey : storageKeys) {
            if (catalog.served(storageKey) == null) {
                throw CatalogRefusals.moved();
            }
            boolean locked = prepared.holder(storageKey) != null;
            conflict |= locked;
            reasons.add(locked ? new StoreException.Reason(StoreException.conflict()) : StoreException.Reason.NONE);
            read.add(items.read(storageKey));
            numbers.add(versions.of(storageKey, number));
        }
        if (conflict) {
            throw StoreException.cancelled(reasons);
        }
        return new Result.ReadTogether(read, numbers);
    }
}
