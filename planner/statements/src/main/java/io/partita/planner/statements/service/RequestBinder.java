package io.partita.planner.statements.service;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.NamedAttributes;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.request.ReturnValues;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.statement.StatementAccess;
import io.partita.engine.api.statement.StatementGate;
import io.partita.engine.api.statement.StatementRequest;
import io.partita.engine.api.table.TableDefinition;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Statement;
import io.partita.planner.binder.partiql.NamedTarget;
import io.partita.planner.binder.partiql.ParsedStatement;
import io.partita.planner.binder.partiql.PartiqlBinding;
import io.partita.planner.binder.partiql.PartiqlRead;
import io.partita.planner.binder.partiql.ReadBinder;
import io.partita.planner.binder.partiql.WriteBinder;
import io.partita.planner.statements.service.read.BoundRead;
import io.partita.planner.values.error.QueryException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * From the text of one statement to what it will do, with the permission to do it. Who may not do anything to a table
 * does not learn from the checks what there is of it.
 */
final class RequestBinder {
    private final ItemStore store;
    private final StatementRequest request;
    private final PartiqlBinding binding;

    RequestBinder(ItemStore store, StatementRequest request) {
        this.store = store;
        this.request = request;
        this.binding = PartiqlBinding.ofServer(request.statement(), request.parameters());
    }

    /**
     * The tree of the statement.
     *
     * @throws StoreException VALIDATION if it is none, or has clauses that the dialect does not have
     */
    ParsedStatement parse() {
        if (request.statement().length() > PartiqlService.MAX_CHARS) {
            throw StoreException.validation("The statement is longer than " + PartiqlService.MAX_CHARS + " characters");
        }
        return validated(() -> ParsedStatement.parse(binding));
    }

    /** The protocol has one type of error for every mistake in a statement. */
    private static <T> T validated(Supplier<T> step) {
        try {
            return step.get();
        } catch (QueryException refused) {
            throw StoreException.validation(String.valueOf(refused.getMessage()));
        }
    }

    /**
     * What the statement will do.
     *
     * @throws StoreException VALIDATION, RESOURCE_NOT_FOUND, or ACCESS_DENIED by the gate
     */
    BoundRequest bind(ParsedStatement parsed, StatementGate gate) {
        BoundRequest bound;
        try {
            bound = validated(() -> bound(parsed, table(parsed.table())));
        } catch (StoreException failure) {
            gate.admit(StatementAccess.of(parsed.action(), parsed.table(), parsed.index()));
            throw failure;
        }
        gate.admit(bound.access());
        return bound;
    }

    private TableDefinition table(String name) {
        try {
            return store.definition(name);
        } catch (StoreException failure) {
            throw failure.code() == ErrorCode.RESOURCE_NOT_FOUND
                    ? new StoreException(ErrorCode.RESOURCE_NOT_FOUND, "Requested resource not found")
                    : failure;
        }
    }

    private BoundRequest bound(ParsedStatement parsed, TableDefinition table) {
        Statement statement = parsed.statement();
        WriteBinder binder = new WriteBinder(binding, table);
        WriteRequests writes = new WriteRequests(table, request.returnItemOnFailure());
        if (statement instanceof Statement.Insert insert) {
            return new BoundRequest.Write(writes.insert(binder.insert(insert)));
        } else if (statement instanceof Statement.Update update) {
            return new BoundRequest.Write(writes.update(binder.update(update)));
        } else if (statement instanceof Statement.Delete delete) {
            return new BoundRequest.Write(writes.delete(binder.delete(delete)));
        }
        NamedTarget target = NamedTarget.of(table, parsed.index());
        return statement instanceof Statement.ExistsCheck exists
                ? check(read(exists.query(), target, true))
                : new BoundRequest.Read(
                        read(((Statement.QueryStatement) statement).query(), target, request.consistent()));
    }

    private BoundRead read(Query query, NamedTarget target, boolean consistent) {
        ReadBinder binder = new ReadBinder(binding);
        PartiqlRead bound = binder.bind(query, target, consistent);
        Condition where = bound.where() == null ? null : StoreConditions.of(bound.where());
        BoundRead read = BoundRead.of(bound, where);
        binder.checkReads(bound, read.partitions().size(), where == null ? List.of() : NamedAttributes.of(where));
        return read;
    }

    private BoundRequest check(BoundRead read) {
        var key = read.onlyKey();
        if (key == null || read.rest().isEmpty()) {
            throw StoreException.validation("EXISTS() must contain a single item read with additional condition");
        }
        TableDefinition table = read.target().table();
        List<Condition> all = new ArrayList<>();
        all.add(new Condition.Exists(Path.of(table.key().partition().name())));
        all.addAll(read.rest());
        boolean showsItem = request.returnItemOnFailure();
        WriteOptions options = new WriteOptions(new Condition.And(all), ReturnValues.NONE, showsItem);
        return new BoundRequest.Check(read.access(showsItem), new WriteRequest.Check(table.name(), key, options));
    }
}
