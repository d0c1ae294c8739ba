package io.partita.engine.partitions.partition.transactions;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.command.RepeatableRequest;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.ShareState;
import io.partita.engine.partitions.command.TransactionCommand.AskShare;
import io.partita.engine.partitions.command.TransactionCommand.FinishItems;
import io.partita.engine.partitions.command.TransactionCommand.FinishShare;
import io.partita.engine.partitions.command.TransactionCommand.PrepareShare;
import io.partita.engine.partitions.command.TransactionId;
import io.partita.engine.partitions.keyspace.KeyRanges;
import io.partita.engine.partitions.keyspace.SystemKeys;
import io.partita.engine.partitions.partition.items.PreparedItems;
import io.partita.engine.partitions.partition.items.Share;
import io.partita.engine.partitions.partition.items.Shares;
import io.partita.engine.partitions.partition.staging.CatalogRefusals;
import io.partita.engine.partitions.partition.staging.ServedRanges;
import io.partita.engine.partitions.partition.staging.StagedCatalog;
import io.partita.engine.partitions.partition.staging.StagedTime;
import io.partita.engine.partitions.partition.staging.StagedWrites;
import java.util.List;
import java.util.Objects;

/**
 * Stages the steps of shares. A transaction is committed as soon as all its participants have prepared their shares, so a prepared share is
 * never given up here alone. Whatever can fail is done before anything is staged.
 */
final class ShareWriter {

    /** More are refused, so that lost coordinators cannot fill the memory. */
    private static final int MOST_SHARES = 100_000;

    private static final byte[] FENCE = SystemKeys.shareFence();

    private final StagedCatalog catalog;
    private final StagedWrites writes;
    private final TransactionItems items;
    private final Shares shares;
    private final Ledger ledger;
    private final StagedTime time;

    ShareWriter(
            StagedCatalog catalog,
            StagedWrites writes,
            TransactionItems items,
            Shares shares,
            Ledger ledger,
            StagedTime time) {
        this.catalog = catalog;
        this.writes = writes;
        this.items = items;
        this.shares = shares;
        this.ledger = ledger;
        this.time = time;
    }

    Result prepare(PrepareShare piece, boolean sharesLocks) {
        Share known = shares.staged(piece.id());
        if (known == null ? !mayBegin(piece) : known.state() != ShareState.PREPARING) {
            return new Result.Barred(writes.number(FENCE));
        }
        RepeatableRequest request = piece.request();
        Result earlier = request == null ? null : ledger.admit(request);
        if (earlier != null) {
            return earlier;
        }
        checkGuards(piece);
        TransactionItems.Locked locked = items.lock(piece.id(), piece.writes(), PreparedItems.MOST, sharesLocks);
        if (request != null) {
            ledger.reserve(request, piece.id());
        }
        // The leader may not know yet that the cluster has commit times.
        time.reach(1);
        Share share = with(known == null ? Share.empty(piece.id(), piece.plan()) : known, piece, locked.keys());
        shares.stage(writes, share);
        return new Result.Prepared(share.time(), locked.written());
    }

    /** A piece without content only completes a share. */
    private boolean mayBegin(PrepareShare piece) {
        if (shares.stagedCount() >= MOST_SHARES) {
            throw new StoreException(
                    ErrorCode.THROTTLED,
                    "A replica set has " + MOST_SHARES + " open transactions, which is its limit; try again later");
        }
        return piece.id().millis() > writes.number(FENCE)
                && !(piece.writes().isEmpty() && piece.guards().isEmpty() && piece.request() == null);
    }

    private void checkGuards(PrepareShare piece) {
        KeyRanges guards = piece.guards();
        if (guards.isEmpty()) {
            return;
        } else if (!guards.list().stream()
                .allMatch(range -> ServedRanges.of(catalog.staged(), catalog.replicaSetId(), range) != null)) {
            throw CatalogRefusals.moved();
        } else if (items.isLockedByOthers(guards, piece.id())) {
            throw CatalogRefusals.guarded();
        }
    }

    private Share with(Share share, PrepareShare piece, List<byte[]> lockKeys) {
        List<byte[]> storageKeys = share.storageKeys();
        int earlierPieces = share.earlierPieces();
        if (!piece.writes().isEmpty()) {
            if (!storageKeys.isEmpty()) {
                ByteWriter row = new ByteWriter(0);
                row.writeList(storageKeys);
                writes.batch().put(pieceRow(share.id(), earlierPieces++), row.toByteArray());
            }
            storageKeys = lockKeys;
        }
        int received = share.received() + 1;
        return new Share(
                share.id(),
                share.plan(),
                received == share.plan().pieces() ? ShareState.PREPARED : ShareState.PREPARING,
                received,
                time.next(),
                piece.guards().isEmpty() ? share.guards() : piece.guards(),
                piece.request() == null ? share.request() : piece.request(),
                storageKeys,
                earlierPieces);
    }

    Result ask(AskShare ask) {
        time.reach(ask.closed());
        Share share = shares.staged(ask.id());
        if (share == null) {
            // One number bars all transactions up to it, so the bar never has to expire.
            if (ask.bars() && ask.id().millis() > writes.number(FENCE)) {
                writes.putNumber(FENCE, ask.id().millis());
            }
            return new Result.Vote(ShareState.ABSENT, 0, true);
        } else if (ask.bars() && share.state() == ShareState.PREPARING) {
            shares.stage(writes, share.decided(ShareState.CANCELLED, 0));
        }
        return new Result.Vote(share.state(), share.time(), isFinished(share));
    }

    private static boolean isFinished(Share share) {
        return share.state() == ShareState.COMMITTED && !share.hasItems();
    }

    /** @param number the first of the numbers that the command has */
    Result finish(long number, FinishShare finish) {
        Share known = shares.staged(finish.id());
        Result vote = known == null
                ? new Result.Vote(ShareState.ABSENT, 0, true)
                : new Result.Vote(known.state(), known.time(), finish(number, decide(known, finish), finish.numbers()));
        for (TransactionId id : finish.forgotten()) {
            Share share = shares.staged(id);
            if (share != null && isFinished(share)) {
                shares.stageRemoval(writes, id);
            }
        }
        return vote;
    }

    /** The first decision stays. A later one can only differ if its sender has found the other shares forgotten. */
    private Share decide(Share share, FinishShare finish) {
        if (share.state() == ShareState.COMMITTED || share.state() == ShareState.CANCELLED) {
            return share;
        } else if (finish.commitTime() == 0) {
            return share.decided(ShareState.CANCELLED, 0);
        }
        time.reach(finish.commitTime());
        RepeatableRequest request = share.request();
        if (request != null) {
            ledger.rememberReserved(request, finish.sizes());
        }
        return share.decided(ShareState.COMMITTED, finish.commitTime());
    }

    /** Finishes some items, and returns whether none is left. A committed share stays until it is forgotten, for the other participants to ask. */
    private boolean finish(long number, Share decided, int most) {
        boolean commits = decided.state() == ShareState.COMMITTED;
        List<byte[]> keys = decided.storageKeys();
        int count = Math.min(most, keys.size());
        items.finish(number, decided.time(), new FinishItems(decided.id(), keys.subList(0, count), commits));
        Share rest = count < keys.size() || decided.earlierPieces() == 0
                ? decided.withItems(List.copyOf(keys.subList(count, keys.size())), decided.earlierPieces())
                : withEarlierPiece(decided);
        if (rest.hasItems() || (commits && rest.plan().participants().size() > 1)) {
            shares.stage(writes, rest);
        } else {
            shares.stageRemoval(writes, rest.id());
        }
        return !rest.hasItems();
    }

    private Share withEarlierPiece(Share share) {
        int piece = share.earlierPieces() - 1;
        byte[] key = pieceRow(share.id(), piece);
        byte[] row = Objects.requireNonNull(writes.get(key), "a piece without its row");
        writes.batch().delete(key);
        return share.withItems(new ByteReader(row, 0, row.length, "A piece of a transaction").readList(), piece);
    }

    private static byte[] pieceRow(TransactionId id, int number) {
        return SystemKeys.piece(id.millis(), id.random(), number);
    }
}
