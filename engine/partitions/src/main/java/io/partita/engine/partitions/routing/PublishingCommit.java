package io.partita.engine.partitions.routing;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.draft.Publication;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.TransactWriteResponse;
import io.partita.engine.api.request.TransactionLimit;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.validation.TableValidation;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.partition.staging.CatalogRefusals;
import io.partita.engine.partitions.routing.draft.DraftRecords;
import io.partita.engine.partitions.routing.draft.Drafts;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Commits writes together with the publication of forks. The tables are closed from before the verdict until they have their new rows, so no
 * reader sees a part of the commit. A refusal opens them again. After an unknown outcome they stay closed until the client commits again or the draft ends.
 *
 * @param writes finds hidden tables too
 */
record PublishingCommit(Drafts drafts, TransactionWrites writes, RoutedWatch watch, boolean isAlone) {

    TransactWriteResponse run(TransactWriteRequest request, Publication publication) {

        check(request, publication);
        String draft = publication.draft();
        TransactWriteResponse response;
        try {
            closeIfOpen(publication);
            response = decide(request, draft);
        } catch (StoreException failure) {
            if (failure.code().outcome() != ErrorCode.Outcome.UNKNOWN
                    && failure.code() != ErrorCode.TRANSACTION_IN_PROGRESS) {
                reopen(draft);
            }
            throw failure;
        }
        try {
            CallLimit.none().apply(() -> drafts.end(draft, false));
            request.writes().stream()
                    .filter(write -> SystemTable.extendsCatalog(write.table()))
                    .collect(Collectors.toMap(
                            WriteRequest::table, write -> write, (first, later) -> first, TreeMap::new))
                    .values()
                    .forEach(watch::afterWrite);
        } catch (StoreException delayed) {
            // The commit stands. The end of the draft repeats the publication, and reports what delays it.
        }
        return response;
    }

    private static void check(TransactWriteRequest request, Publication publication) {
        Set<@Nullable String> origins = new HashSet<>();
        for (Publication.Replacement table : publication.tables()) {
            TableValidation.checkTableName(table.name());
            origins.add(table.origin());
        }
        for (WriteRequest write : request.writes()) {
            if (write.table().contains(Table.HIDDEN) || origins.contains(write.table())) {
                throw StoreException.validation(
                        "A commit that publishes forks cannot also write " + ForkName.tableOf(write.table()));
            }
        }
    }

    /** Readers need not wait for a client that pauses or dies after a refusal. */
    private void reopen(String draft) {
        long closedAt = drafts.catalog.catalog().forks().closedAt(draft);
        try {
            if (closedAt != 0 && drafts.records.barVerdict(draft, closedAt)) {
                drafts.changes.make(new CatalogCommand.ReopenTables(draft, closedAt));
            }
        } catch (StoreException delayed) {
            // The end of the draft opens the tables too.
        }
    }

    private void closeIfOpen(Publication publication) {
        DraftRecords.State state = drafts.records.find(publication.draft());
        try {
            if (state != null && state.commitTime() == 0) {
                close(publication, state.reopened());
            }
        } catch (StoreException failure) {
            // An earlier attempt may have committed meanwhile, and then the token has the answer.
            if (drafts.records.isOpen(publication.draft())) {
                throw failure;
            }
        }
    }

    private void close(Publication publication, long reopened) {
        String draft = publication.draft();
        if (reopened != 0 && drafts.catalog.refreshed().forks().closedAt(draft) == reopened) {
            drafts.changes.make(new CatalogCommand.ReopenTables(draft, reopened));
        }
        if (!drafts.catalog.refreshed().forks().isCommitting(draft)) {
            publication.tables().stream()
                    .filter(table -> table.fork() == null)
                    .forEach(table -> drafts.finishFolding(table.name()));
            publication.tables().stream()
                    .map(Publication.Replacement::fork)
                    .filter(Objects::nonNull)
                    .forEach(drafts::drain);
            drafts.changes.make(new CatalogCommand.CloseTables(publication));
        }
        long closedAt = drafts.catalog.catalog().forks().closedAt(draft);
        long time = drafts.tables.following(() -> settle(draft));
        if (!isAlone) {
            // A node that knows of closed tables asks for the catalog until they are open again.
            watch.publish();
            drafts.records.commitAfter(draft, time);
        }
        if (reopened != 0) {
            drafts.records.allowVerdict(draft, closedAt);
        }
    }

    /**
     * Confirms that the tables are closed in all their replica sets, and ends the transactions that have checked or written their former rows.
     *
     * @return the latest time of a snapshot or archive that lacks the commit; 0 in a single engine, which has one clock
     */
    private long settle(String draft) {
        long time = 0;
        for (Table table : drafts.catalog.refreshed().forks().closed(draft)) {
            if (!table.isFork()) {
                time = isAlone
                        ? 0
                        : Math.max(
                                time,
                                drafts.step(table).stream()
                                        .mapToLong(Result.Folded::time)
                                        .max()
                                        .orElseThrow(CatalogRefusals::moved));
                drafts.endTransactions(table);
            } else if (!isAlone
                    && !table.forkState().layers().isEmpty()
                    && drafts.step(table).isEmpty()) {
                // A closed fork also closes the earlier forks whose ids its table may take.
                throw CatalogRefusals.moved();
            }
        }
        return time;
    }

    private TransactWriteResponse decide(TransactWriteRequest request, String draft) {
        int count = request.writes().size();
        TransactWriteRequest all = request.publishing(null)
                .withWrites(Stream.concat(request.writes().stream(), Stream.of(DraftRecords.verdict(draft)))
                        .toList());
        try {
            return new TransactWriteResponse(
                    writes.write(all, TransactionLimit.PARTITA).writes().subList(0, count));
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.TRANSACTION_CANCELED) {
                throw failure;
            }
            StoreException ofVerdict = failure.reasons().get(count).failure();
            if (ofVerdict == null) {
                throw StoreException.cancelled(failure.reasons().subList(0, count));
            }
            throw ofVerdict.code() == ErrorCode.CONDITIONAL_CHECK_FAILED && !drafts.records.isOpen(draft)
                    ? Drafts.expired()
                    : new StoreException(
                            ErrorCode.TRANSACTION_IN_PROGRESS, "An earlier attempt at this commit is not decided yet");
        }
    }
}
