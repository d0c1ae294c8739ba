package io.partita.planner.statements.gate;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.gate.Gate;
import io.partita.engine.api.gate.GatedTables;
import io.partita.engine.api.request.Children;
import io.partita.engine.api.request.ChildrenRequest;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.TransactWriteResponse;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.queries.access.Contention;
import io.partita.planner.statements.QueryEngine;
import io.partita.planner.statements.gate.GateAttempt.Kind;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.Workers;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** Makes {@linkplain GateAttempt attempts} at writes until one is not disturbed by other writers. Safe to share between threads. */
final class RulesGate implements Gate {

    /** Each write that waits for a change holds a worker of the server, and the owner of the change needs workers too. */
    private static final int MOST_WAITING = 4;

    private static final int MOST_PREFIXES = 1_024;

    /** So many independent writes share a commit. */
    private static final int GROUP = 25;

    private final ItemStore store;
    private final InstantSource clock;
    private final Workers workers = QueryEngine.withoutThreads();
    private final Map<String, GateCatalog> catalogs = new ConcurrentHashMap<>();
    private final AbandonedChanges abandoned;
    private final Semaphore waiting = new Semaphore(MOST_WAITING);

    RulesGate(ItemStore store, InstantSource clock) {
        this.store = store;
        this.clock = clock;
        this.abandoned = new AbandonedChanges(store, this::catalog);
    }

    @Override
    public List<WriteOutcome> writeEach(List<WriteRequest> writes) {
        return new Passage(Kind.INDEPENDENT).each(writes);
    }

    @Override
    public List<WriteOutcome> expire(List<WriteRequest> deletes) {
        return new Passage(Kind.EXPIRY).each(deletes);
    }

    @Override
    public TransactWriteResponse transactWrite(TransactWriteRequest request) {
        return new TransactWriteResponse(new Passage(Kind.TRANSACTION).together(request, true));
    }

    @Override
    public Children children(ChildrenRequest request) {
        return new Passage(Kind.INDEPENDENT).children(request);
    }

    @Override
    public void recover() {
        abandoned.step();
    }

    private GateCatalog catalog(String prefix) {
        if (catalogs.size() >= MOST_PREFIXES) {
            catalogs.clear();
        }
        return catalogs.computeIfAbsent(prefix, unknown -> new GateCatalog(store, prefix, clock, workers));
    }

    /** The way of one call through the gate. */
    private final class Passage {

        private final Kind kind;
        private final Contention contention = new Contention(workers.pause(), Execution.of(SessionOptions.DEFAULT));

        /** Why a table could not be settled. The other writes of the call do not wait again. */
        private @Nullable StoreException unsettled;

        Passage(Kind kind) {
            this.kind = kind;
        }

        /** Most groups succeed as a whole. One that has certainly failed is halved until the write is found. */
        List<WriteOutcome> each(List<WriteRequest> writes) {
            long gated = writes.stream().filter(this::needsAttempt).count();
            if (gated == 0) {
                return writes.isEmpty() ? List.of() : store.writeEach(writes);
            } else if (gated == writes.size() && gated <= GROUP) {
                try {
                    return together(new TransactWriteRequest(writes, null), gated == 1 && kind != Kind.EXPIRY).stream()
                            .<WriteOutcome>map(WriteOutcome.Done::new)
                            .toList();
                } catch (StoreException failure) {
                    if (gated == 1
                            || failure.code().outcome() == ErrorCode.Outcome.UNKNOWN
                            || failure.code() == ErrorCode.UNAVAILABLE) {
                        return Collections.nCopies(writes.size(), new WriteOutcome.Failed(failure));
                    }
                }
            }
            List<WriteOutcome> outcomes = new ArrayList<>(each(writes.subList(0, writes.size() / 2)));
            outcomes.addAll(each(writes.subList(writes.size() / 2, writes.size())));
            return outcomes;
        }

        private boolean needsAttempt(WriteRequest write) {
            TableDefinition table = store.knownDefinition(write.table());
            return write.options().schemaVersion() == 0
                    && (table == null || !table.columns().isEmpty() || GatedTables.hasRules(table));
        }

        List<WriteResponse> together(TransactWriteRequest request, boolean repeats) {
            try {
                while (true) {
                    GateAttempt attempt = new GateAttempt(store, RulesGate.this::catalog, request, kind);
                    try {
                        return attempt.run();
                    } catch (UnsettledTable met) {
                        settle(met);
                    } catch (StoreException failure) {
                        if (!attempt.isLost() || !repeats || !contention.pause()) {
                            throw failure;
                        }
                    }
                }
            } catch (QueryException failure) {
                throw GateAttempt.inWordsOfProtocol(failure);
            }
        }

        Children children(ChildrenRequest request) {
            TableDefinition child = GatedTables.find(store, request.table());
            try {
                while (true) {
                    try {
                        return child == null
                                ? Children.NONE
                                : catalog(GatedTables.prefix(child)).children(request);
                    } catch (UnsettledTable met) {
                        settle(met);
                    }
                }
            } catch (QueryException failure) {
                throw GateAttempt.inWordsOfProtocol(failure);
            }
        }

        private void settle(UnsettledTable met) {
            if (unsettled != null) {
                throw unsettled;
            } else if ((kind == Kind.EXPIRY && met.table.rules().change() != null)
                    || !contention.pause()
                    || !waiting.tryAcquire()) {
                throw met.catalog.busy(met.table);
            }
            try {
                met.catalog.settle(met.table);
            } catch (StoreException failure) {
                unsettled = failure;
                throw failure;
            } finally {
                waiting.release();
            }
        }
    }
}
