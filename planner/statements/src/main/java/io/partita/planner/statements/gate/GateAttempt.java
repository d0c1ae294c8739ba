package io.partita.planner.statements.gate;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.error.StoreException.Reason;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.gate.GatedTables;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.ReturnValues;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.writes.constraint.ClientWrite;
import io.partita.planner.writes.constraint.ClientWrites;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One attempt at writes that commit together. It reads their rows, adds what the rules entail, and sends all of it on the condition that
 * nothing which it has read has changed. For one thread.
 */
final class GateAttempt {

    /** What the writes are to their client. */
    enum Kind {
        INDEPENDENT,
        TRANSACTION,
        EXPIRY
    }

    private final ItemStore store;
    private final Function<String, GateCatalog> catalogs;
    private final TransactWriteRequest asked;
    private final Kind kind;
    private final Map<String, OfPrefix> prefixes = new TreeMap<>();

    /** The first ones stand for the client's writes. */
    private final List<WriteRequest> sent;

    /** These two are by the place of a write among the client's. */
    private final Map<Integer, ClientWrite> evaluated = new HashMap<>();

    private final SortedMap<Integer, StoreException> refusals = new TreeMap<>();

    private boolean isLost;

    /** The writes to the tables of one prefix. No rule reaches beyond those. */
    private final class OfPrefix {
        final GateCatalog catalog;
        final Map<String, SqlTable> tables = new HashMap<>();
        final List<Integer> places = new ArrayList<>();

        @Nullable
        ClientWrites writes;

        OfPrefix(String prefix) {
            this.catalog = catalogs.apply(prefix);
        }

        @Nullable
        SqlTable find(String name) {
            return tables.computeIfAbsent(name, catalog::writable);
        }
    }

    GateAttempt(ItemStore store, Function<String, GateCatalog> catalogs, TransactWriteRequest asked, Kind kind) {
        this.store = store;
        this.catalogs = catalogs;
        this.asked = asked;
        this.kind = kind;
        this.sent = new ArrayList<>(asked.writes());
    }

    /** Whether it has failed only for what others did meanwhile, so that another attempt may succeed. */
    boolean isLost() {
        return isLost;
    }

    /** Returns the answer to each of the client's writes. */
    List<WriteResponse> run() {
        for (int place = 0; place < sent.size(); place++) {
            evaluate(place);
        }
        prefixes.forEach(this::finish);
        if (!refusals.isEmpty() && kind != Kind.TRANSACTION) {
            throw refusals.get(refusals.firstKey());
        } else if (!refusals.isEmpty()) {
            makeFail();
        }
        try {
            return send();
        } catch (StoreException failure) {
            throw shown(failure);
        }
    }

    private void evaluate(int place) {
        WriteRequest request = sent.get(place);
        TableDefinition definition = GatedTables.find(store, request.table());
        if (definition == null || !GatedTables.hasRules(definition)) {
            sent.set(place, GatedTables.whileWithoutRules(definition, request));
            return;
        }
        String prefix = GatedTables.prefix(definition);
        OfPrefix group = prefixes.computeIfAbsent(prefix, OfPrefix::new);
        String name = request.table().substring(prefix.length());
        SqlTable emptied = kind == Kind.INDEPENDENT && request instanceof WriteRequest.Delete
                ? group.catalog.beingEmptied(name)
                : null;
        if (emptied != null) {
            // With a stream or a history, TRUNCATE deletes row by row, and must not wait for itself. It empties the
            // guards too.
            sent.set(place, request.with(emptied.guard(request.options())));
            return;
        }
        SqlTable table = group.find(name);
        if (table == null) {
            return;
        }
        sent.set(place, request.with(table.guard(request.options())));
        if (table.isMaterialized()) {
            refusals.put(
                    place,
                    StoreException.validation("The table " + name
                            + " is a materialized view; write its tables, and run REFRESH MATERIALIZED VIEW"));
            return;
        }
        if (ClientWrite.isNeeded(table) && ClientWrite.isValid(table, request)) {
            group.writes = group.writes == null ? group.catalog.begin(table, group::find) : group.writes;
            group.places.add(place);
            refusing(place, () -> {
                checkParents(group.catalog, table);
                evaluated.put(place, group.writes.add(table, request, kind == Kind.TRANSACTION));
            });
        }
    }

    /** The refusal of an orphan shows which keys its parent has. */
    private static void checkParents(GateCatalog catalog, SqlTable table) {
        if (GatedTables.isStrict(table.definition())) {
            Set<String> agreed = catalog.agreedParents(table);
            for (TableConstraint.ForeignKey key : table.rules().all(TableConstraint.ForeignKey.class)) {
                if (key.isEnforced() && !agreed.contains(key.parent())) {
                    throw StoreException.validation("The table " + key.parent() + " does not know of the foreign key "
                            + key.name() + "; run CHECK TABLE " + table.name());
                }
            }
        }
    }

    /** A constraint between rows counts against the first write to a table with rules. */
    private void finish(String prefix, OfPrefix group) {
        if (group.writes != null && refusals.isEmpty()) {
            refusing(group.places.get(0), () -> {
                Iterator<WriteRequest> requests = group.writes.finish().stream()
                        .map(request -> request.on(prefix + request.table(), request.options()))
                        .iterator();
                group.places.forEach(place -> sent.set(place, requests.next()));
                requests.forEachRemaining(sent::add);
            });
        }
    }

    private void refusing(int place, Runnable step) {
        try {
            step.run();
        } catch (QueryException | StoreException failure) {
            StoreException refusal =
                    failure instanceof QueryException ofRules ? inWordsOfProtocol(ofRules) : (StoreException) failure;
            if (refusal.code() != ErrorCode.CONDITIONAL_CHECK_FAILED && refusal.code() != ErrorCode.VALIDATION) {
                throw refusal;
            }
            refusals.put(place, refusal);
        }
    }

    /** The messages of SQL show stored values, which this client may not be allowed to read. */
    static StoreException inWordsOfProtocol(QueryException failure) {
        if (failure.getCause() instanceof StoreException cause) {
            return cause;
        }
        String state = failure.code().sqlState();
        boolean showsValues = state.startsWith("2") || failure.code() == QueryErrorCode.TYPE_MISMATCH;
        return StoreException.validation((failure.constraint() != null
                        ? "The write breaks the " + failure.constraint().words()
                        : showsValues
                                ? "The write leads to a value that a column or an index does not take"
                                : "The rules of the table cannot be kept: " + failure.getMessage())
                + " (SQLSTATE " + state + ")");
    }

    /** A refused transaction is still sent, with a false condition. The store may know its token, and it judges the other writes. */
    private void makeFail() {
        Condition never =
                new Condition.And(List.of(new Condition.Exists(Path.of("a")), new Condition.NotExists(Path.of("a"))));
        refusals.keySet()
                .forEach(place -> sent.set(
                        place,
                        sent.get(place)
                                .with(new WriteOptions(
                                        never,
                                        ReturnValues.NONE,
                                        false,
                                        sent.get(place).options().schemaVersion()))));
    }

    private List<WriteResponse> send() {
        boolean isOne = kind == Kind.INDEPENDENT && sent.size() == 1;
        List<WriteResponse> stored = isOne
                ? List.of(store.write(sent.get(0)))
                : store.transactWrite(new TransactWriteRequest(
                                sent,
                                asked.token(),
                                asked.reads(),
                                new TransactWriteRequest.Source(asked.writes(), kind == Kind.EXPIRY)))
                        .writes();
        List<WriteResponse> responses = new ArrayList<>();
        for (int place = 0; place < asked.writes().size(); place++) {
            WriteResponse response = stored.get(place);
            ClientWrite write = evaluated.get(place);
            responses.add(new WriteResponse(
                    write == null ? response.attributes() : write.returned(response.attributes()),
                    isOne || kind == Kind.TRANSACTION ? response.consumed() : alone(response.consumed()),
                    response.collectionBytes()));
        }
        return responses;
    }

    /** The units of a write outside a transaction, which doubles the table's part. */
    private static Consumed alone(Consumed part) {
        double ofIndexes = part.indexes().stream()
                .mapToDouble(Consumed.IndexUnits::writeUnits)
                .sum();
        return new Consumed(0, (part.writeUnits() + ofIndexes) / 2, part.indexes());
    }

    /** The failure in terms of the client's writes. A false condition that held when its row was read is a conflict. */
    private StoreException shown(StoreException failure) {
        if (failure.isSchemaChanged()) {
            prefixes.values().forEach(group -> group.catalog.forget());
            isLost = true;
            return StoreException.conflict();
        } else if (failure.reasons().isEmpty() && (kind == Kind.TRANSACTION || sent.size() > 1)) {
            return failure;
        }
        List<Reason> all = failure.reasons().isEmpty() ? List.of(new Reason(failure)) : failure.reasons();
        int count = asked.writes().size();
        List<Reason> reasons = new ArrayList<>(Collections.nCopies(count, Reason.NONE));
        for (int place = all.size() - 1; place >= 0; place--) {
            StoreException reason = refusals.getOrDefault(place, all.get(place).failure());
            if (reason != null) {
                boolean isOfGate = place >= count || (evaluated.containsKey(place) && !refusals.containsKey(place));
                boolean isRace = isOfGate
                        && (reason.code() == ErrorCode.CONDITIONAL_CHECK_FAILED
                                || reason.code() == ErrorCode.TRANSACTION_CONFLICT);
                isLost |= isRace;
                reasons.set(
                        place < count ? place : Collections.min(evaluated.keySet()),
                        new Reason(isRace ? StoreException.conflict() : reason));
            }
        }
        return kind == Kind.TRANSACTION
                ? StoreException.cancelled(reasons)
                : reasons.stream()
                        .map(Reason::failure)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(failure);
    }
}
