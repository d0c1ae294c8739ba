package io.partita.engine.partitions.partition.transactions;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.partitions.command.RepeatableRequest;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.Result.Written;
import io.partita.engine.partitions.command.TransactionCommand;
import io.partita.engine.partitions.command.TransactionCommand.AdvanceLedger;
import io.partita.engine.partitions.command.TransactionCommand.AskDecision;
import io.partita.engine.partitions.command.TransactionCommand.AskShare;
import io.partita.engine.partitions.command.TransactionCommand.BeginTransaction;
import io.partita.engine.partitions.command.TransactionCommand.CheckToken;
import io.partita.engine.partitions.command.TransactionCommand.ClaimToken;
import io.partita.engine.partitions.command.TransactionCommand.CloseClaim;
import io.partita.engine.partitions.command.TransactionCommand.CloseTime;
import io.partita.engine.partitions.command.TransactionCommand.DecideTransaction;
import io.partita.engine.partitions.command.TransactionCommand.FinishItems;
import io.partita.engine.partitions.command.TransactionCommand.FinishShare;
import io.partita.engine.partitions.command.TransactionCommand.ForgetDecision;
import io.partita.engine.partitions.command.TransactionCommand.InEpoch;
import io.partita.engine.partitions.command.TransactionCommand.PrepareItems;
import io.partita.engine.partitions.command.TransactionCommand.PrepareShare;
import io.partita.engine.partitions.command.TransactionCommand.ReadItems;
import io.partita.engine.partitions.command.TransactionCommand.ReportRemains;
import io.partita.engine.partitions.command.TransactionCommand.SettleClaim;
import io.partita.engine.partitions.command.TransactionCommand.WriteClaimed;
import io.partita.engine.partitions.command.TransactionCommand.WriteTogether;
import io.partita.engine.partitions.partition.items.ItemVersions;
import io.partita.engine.partitions.partition.items.ItemWriter;
import io.partita.engine.partitions.partition.items.ItemWriter.Change;
import io.partita.engine.partitions.partition.items.PreparedItems;
import io.partita.engine.partitions.partition.items.Shares;
import io.partita.engine.partitions.partition.staging.CatalogRefusals;
import io.partita.engine.partitions.partition.staging.StagedCatalog;
import io.partita.engine.partitions.partition.staging.StagedTime;
import io.partita.engine.partitions.partition.staging.StagedWrites;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Stages the steps of transactions. */
public final class TransactionWriter {
    private final StagedCatalog catalog;

    private final ItemWriter items;
    private final PreparedItems prepared;
    private final ItemVersions versions;
    private final Shares shares;
    private final StagedTime time;
    private final Ledger ledger;
    private final TransactionItems locks;
    private final ShareWriter shareWriter;

    public TransactionWriter(
            StagedCatalog catalog,
            StagedWrites writes,
            ItemWriter items,
            PreparedItems prepared,
            Shares shares,
            ItemVersions versions,
            StagedTime time) {
        this.catalog = catalog;
        this.items = items;
        this.prepared = prepared;
        this.shares = shares;
        this.versions = versions;
        this.time = time;
        this.ledger = new Ledger(writes, shares);
        this.locks = new TransactionItems(writes, items, prepared, time);
        this.shareWriter = new ShareWriter(catalog, writes, locks, shares, ledger, time);
    }

    /**
     * Stages one step of a transaction.
     *
     * @param number the first of the numbers that the command has
     */
    public Result stage(long number, TransactionCommand command) {
        if (command instanceof InEpoch home) {
            ledger.enter(home.epoch());
            return dispatch(number, home.step());
        } else if (command instanceof ClaimToken
                || command instanceof CheckToken
                || command instanceof BeginTransaction
                || (command instanceof PrepareShare piece && piece.request() != null)
                || (command instanceof TransactionCommand.PrepareChildren children
                        && children.piece().request() != null)
                || (command instanceof WriteTogether together && together.request() != null)) {
            ledger.enter(0);
        }
        return dispatch(number, command);
    }

    private Result dispatch(long number, TransactionCommand command) {
        if (command instanceof WriteTogether together) {
            return write(number, together);
        } else if (command instanceof PrepareShare prepare) {
            return shareWriter.prepare(prepare, false);
        } else if (command instanceof TransactionCommand.PrepareChildren children) {
            return shareWriter.prepare(children.piece(), true);
        } else if (command instanceof FinishShare finish) {
            return shareWriter.finish(number, finish);
        } else if (command instanceof AskShare ask) {
            return shareWriter.ask(ask);
        } else if (command instanceof CloseTime close) {
            time.reach(close.time());
            return Result.Done.DONE;
        } else if (command instanceof ReadItems read) {
            return read(number, read.storageKeys());
        }
        return stageOfTokens(number, command);
    }

    private Result stageOfTokens(long number, TransactionCommand command) {
        if (command instanceof ClaimToken claim) {
            // The numbers of different logs cannot be compared, but their times can.
            return ledger.claim(time.staged() == 0 ? number : time.next(), claim);
        } else if (command instanceof WriteClaimed claimed) {
            return write(number, claimed);
        } else if (command instanceof SettleClaim settle) {
            return ledger.settle(settle);
        } else if (command instanceof CheckToken check) {
            return Objects.requireNonNullElse(ledger.admit(check.request()), Result.Done.DONE);
        } else if (command instanceof ReportRemains) {
            return new Result.Remains(ledger.hasTokens(), shares.stagedCount() > 0);
        } else if (command instanceof CloseClaim close) {
            ledger.close(close);
        } else if (command instanceof AdvanceLedger advance) {
            ledger.advance(advance.millis());
        } else {
            return stageOfLedger(number, command);
        }
        return Result.Done.DONE;
    }

    private Result stageOfLedger(long number, TransactionCommand command) {
        if (command instanceof PrepareItems prepare) {
            return locks.lock(prepare.id(), prepare.writes(), PreparedItems.MOST_OF_LEDGER, false)
                    .written();
        } else if (command instanceof FinishItems finish) {
            // Its replica sets have agreed on no time.
            locks.finish(number, 0, finish);
        } else if (command instanceof BeginTransaction begin) {
            return ledger.begin(begin);
        } else if (command instanceof DecideTransaction decide) {
            return ledger.decide(decide);
        } else if (command instanceof AskDecision ask) {
            return new Result.Decided(ledger.isCommitted(ask.id()));
        } else if (command instanceof ForgetDecision forget) {
            ledger.forget(forget.id());
        }
        return Result.Done.DONE;
    }

    private Result write(long number, WriteClaimed claimed) {
        long fence = ledger.claimFence();
        if (claimed.claim() > fence) {
            return write(number, claimed.write());
        } else if (time.staged() == 0) {
            throw RepeatableRequest.inProgress(null);
        }
        return new Result.Barred(fence);
    }

    private Result write(long number, WriteTogether together) {
        RepeatableRequest request = together.request();
        Result earlier = request == null ? null : ledger.admit(request);
        if (earlier != null) {
            return earlier;
        }
        List<Change> changes = locks.plan(together.id(), together.writes(), false);
        long commitTime = time.next();
        List<Written> written = new ArrayList<>(changes.size());
        for (int i = 0; i < changes.size(); i++) {
            written.add(items.stage(number + i, commitTime, together.id(), changes.get(i)));
        }
        if (request != null) {
            ledger.remember(request, written.stream().map(Written::bytes).toList());
        }
        return new Result.WrittenTogether(written);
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
