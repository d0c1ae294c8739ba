package io.partita.planner.binder.partiql.driver;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.gate.GatedTables;
import io.partita.parser.syntax.Hint;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Statement;
import io.partita.planner.binder.bound.BoundHints;
import io.partita.planner.binder.bound.BoundQuery;
import io.partita.planner.binder.bound.BoundStatement;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.partiql.KeyedWrite;
import io.partita.planner.binder.partiql.NamedTarget;
import io.partita.planner.binder.partiql.ParsedStatement;
import io.partita.planner.binder.partiql.PartiqlBinding;
import io.partita.planner.binder.partiql.PartiqlRead;
import io.partita.planner.binder.partiql.ReadBinder;
import io.partita.planner.binder.partiql.StatementText;
import io.partita.planner.binder.partiql.WriteBinder;
import io.partita.planner.binder.table.HintBinder;
import io.partita.planner.binder.table.SegmentHint;
import io.partita.planner.binder.write.WritePredicate;
import io.partita.planner.catalog.column.ColumnRules;
import io.partita.planner.catalog.column.RowDefaults;
import io.partita.planner.catalog.constraint.TableIntent;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.RowNode.SortTerm;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.plans.WritePlan.Assignment;
import io.partita.planner.plans.WritePlan.ItemKey;
import io.partita.planner.plans.WritePlan.Returned;
import io.partita.planner.plans.path.KeyCoverage;
import io.partita.planner.plans.path.KeyEquality;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.predicate.AttributePaths;
import io.partita.planner.values.predicate.PredicateSimplifier;
import io.partita.planner.values.predicate.Pushable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Prepares a PartiQL statement for the access paths and the executor that SQL uses. One object serves one statement. */
public final class PartiqlPlanner {
    private final Binding session;
    private final PartiqlBinding binding;

    public PartiqlPlanner(Binding session) {
        this.session = session;
        this.binding = new PartiqlBinding(
                new StatementText(session.text()),
                session.literals(),
                parameter -> session.parameters().bind(parameter, false),
                true);
    }

    /**
     * Binds a query as far as the choice of its access path, and a write to its plan.
     *
     * @throws QueryException if PartiQL refuses the statement
     */
    public BoundStatement bind(Statement statement) {
        if (statement instanceof Statement.Explain explain && !(explain.statement() instanceof Statement.Explain)) {
            if (!explain.idleOptions().isEmpty()) {
                throw new QueryException(
                        QueryErrorCode.SYNTAX, "the options of EXPLAIN are ANALYZE and FORMAT", explain.position());
            }
            return new BoundStatement.Explained(bind(explain.statement()), explain.analyze(), explain.format());
        } else if (statement instanceof Statement.ExistsCheck) {
            throw new QueryException(
                    QueryErrorCode.NOT_SUPPORTED_YET,
                    "EXISTS as a statement is not supported yet",
                    statement.position());
        }
        ParsedStatement parsed = ParsedStatement.of(statement, binding);
        session.catalog().reachable(new Identifier(parsed.table(), true, statement.position()));
        boolean writes = !(statement instanceof Statement.QueryStatement);
        SqlTable table = session.checked(session.catalog()
                .settled(
                        session.catalog().table(parsed.table()),
                        writes ? TableIntent.WRITE : TableIntent.READ,
                        session.options()));
        return statement instanceof Statement.QueryStatement query
                ? new BoundStatement.Queried(read(query.query(), table, parsed.index()))
                : write(statement, table.writable(statement.position()).ordinary(statement.position()));
    }

    private BoundQuery read(Query query, SqlTable table, @Nullable String index) {
        NamedTarget target = NamedTarget.of(table.description().definition(), index);
        Query.Select select = ReadBinder.select(query);
        BoundHints hints = hints(table, Optional.empty(), select.hints());
        ReadBinder binder = new ReadBinder(binding);
        PartiqlRead read = binder.bind(query, target, hints.rules().mustBeConsistent());
        if (read.where() != null) {
            types(table).condition(read.where());
        }
        List<Scalar> conjuncts =
                PredicateSimplifier.ofKeys(target.table().key(), target.key()).conjuncts(read.where());
        KeyCoverage coverage = KeyCoverage.of(target.key(), conjuncts, binding.literals());
        ReadBinder.checkReadCount(coverage.reads());
        binder.checkReads(
                read, coverage.partitions(), AttributePaths.of(conjuncts).attributes());

        List<SortTerm> order = new ArrayList<>();
        read.fullOrder()
                .forEach((name, ascends) ->
                        order.add(new SortTerm(new Scalar.Attribute(Path.of(name)), ascends, !ascends)));
        List<Scalar> outputs = read.outputs().values().stream()
                .<Scalar>map(Scalar.Attribute::new)
                .toList();
        return new BoundQuery(
                table,
                index,
                conjuncts,
                outputs.isEmpty() ? new BoundQuery.AllAttributes() : new BoundQuery.Columns(outputs, false),
                order,
                null,
                null,
                hints,
                types(table).columns(read.outputs()),
                select.from().orElseThrow().position());
    }

    private BoundStatement write(Statement statement, SqlTable table) {
        SegmentHint.refuseInWrite(statement);
        WriteBinder binder = new WriteBinder(binding, table.description().definition());
        if (statement instanceof Statement.Update update) {
            return write(table, hints(table, update.alias(), update.hints()), binder.update(update), update.table());
        } else if (statement instanceof Statement.Delete delete) {
            return write(table, hints(table, delete.alias(), delete.hints()), binder.delete(delete), delete.table());
        }
        Statement.Insert insert = (Statement.Insert) statement;
        hints(table, Optional.empty(), insert.hints());
        Scalar item = binder.insert(insert);
        types(table).item(item);
        return BoundStatement.of(new WritePlan.Put(
                table,
                List.of(item),
                GatedTables.isStrict(table.definition()) ? ColumnRules.ofCopies(table.definition()) : null,
                RowDefaults.NONE,
                WritePlan.Conflict.FAIL,
                WritePlan.ConflictTarget.KEY,
                null,
                null));
    }

    private BoundStatement write(SqlTable table, BoundHints hints, KeyedWrite write, Identifier name) {
        StatementTypes types = types(table);
        List<Assignment> assignments = write.assignments();
        assignments.forEach(types::assignment);
        types.condition(write.where());
        Returned returned = write.returned() == null ? null : types.returned(write.returned());
        KeyEquality equality = write.key();
        if (!equality.rest().stream().allMatch(Pushable::test)) {
            return new WritePredicate(table, write.conjuncts()).search(hints, assignments, returned, name.position());
        }
        ItemKey key = new ItemKey(equality.partition(), equality.sort());
        Scalar condition = PredicateSimplifier.conjunction(equality.rest());
        return BoundStatement.of(
                assignments.isEmpty()
                        ? new WritePlan.Delete(table, key, condition, true, returned)
                        : new WritePlan.Update(table, key, assignments, condition, null, true, returned));
    }

    private BoundHints hints(SqlTable table, Optional<Identifier> alias, List<Hint> hints) {
        return HintBinder.withoutIndexChoice(session, table, alias.orElse(null), hints);
    }

    private StatementTypes types(SqlTable table) {
        return new StatementTypes(table, session.parameters(), binding);
    }
}
