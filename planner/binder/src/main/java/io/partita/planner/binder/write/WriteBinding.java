package io.partita.planner.binder.write;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Operands;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Relation;
import io.partita.parser.syntax.Statement;
import io.partita.parser.syntax.Statement.Insert;
import io.partita.parser.syntax.Statement.InsertQuery;
import io.partita.parser.syntax.Statement.InsertRows;
import io.partita.parser.syntax.Statement.MergeClause;
import io.partita.planner.binder.bound.BoundStatement;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Binds any write. MERGE, and rows of VALUES with subqueries, become several simpler writes. */
public final class WriteBinding {
    private final Binding binding;
    private final List<Query.CommonTable> with;

    private WriteBinding(Binding binding, List<Query.CommonTable> with) {
        this.binding = binding;
        this.with = with;
    }

    /** The bound write; null for any other statement. */
    public static @Nullable BoundStatement bind(Binding binding, Statement statement) {
        return statement instanceof Statement.WriteWith write
                ? new WriteBinding(binding, write.with()).bind(write.write())
                : new WriteBinding(binding, List.of()).bind(statement);
    }

    private @Nullable BoundStatement bind(Statement statement) {
        if (statement instanceof Insert insert) {
            return insert(insert);
        } else if (statement instanceof Statement.Update update) {
            return new UpdateBinder(binding, update, with).bind();
        } else if (statement instanceof Statement.Delete delete) {
            return new DeleteBinder(binding).bind(delete, with);
        }
        if (statement instanceof Statement.CheckView check) {
            return new CheckViewBinder(binding, check).bind();
        }
        return statement instanceof Statement.Merge merge ? merge(merge) : null;
    }

    private BoundStatement insert(Insert insert) {
        if (insert.source() instanceof InsertQuery source && !with.isEmpty()) {
            Query own = source.query();
            Query query = new Query(
                    Stream.concat(with.stream(), own.with().stream()).toList(),
                    own.recursive(),
                    own.body(),
                    own.orderBy(),
                    own.limit(),
                    own.offset(),
                    own.withTies(),
                    own.position());
            return insert(insert, new InsertQuery(source.columns(), query, source.position()));
        }
        if (!(insert.source() instanceof InsertRows rows)
                || rows.rows().stream().noneMatch(Operands::hasSubquery)) {
            return new InsertBinder(binding, insert, with).bind();
        }
        binding.stages().share(with);
        return new BoundStatement.InSteps(rows.rows().stream()
                .map(row -> insert(
                        insert,
                        Operands.hasSubquery(row)
                                ? selected(insert.table(), rows.columns(), row, Optional.empty(), Optional.empty())
                                : new InsertRows(rows.columns(), List.of(row), rows.position())))
                .toList());
    }

    private BoundStatement insert(Insert insert, Statement.InsertSource source) {
        return new InsertBinder(binding, insert.with(source), with).bind();
    }

    /** A row of VALUES as a query. A column whose value is DEFAULT is left out. */
    private InsertQuery selected(
            Identifier table,
            List<Identifier> listed,
            Expression.RowValue row,
            Optional<Relation> from,
            Optional<Expression> where) {
        Position position = row.position();
        if (row.elements().stream().allMatch(DefaultBinder::isKeyword)) {
            return ofDefaults(from, where, position);
        }
        List<Identifier> columns = !listed.isEmpty()
                ? listed
                : WriteTarget.of(binding, table, Optional.empty())
                        .unlisted(binding, row.elements().size(), position);
        if (columns.size() != row.elements().size()) {
            throw BindingRefusals.invalid(
                    "this row has " + row.elements().size() + " values for " + columns.size() + " columns", position);
        }
        List<Integer> given = IntStream.range(0, columns.size())
                .filter(place -> !DefaultBinder.isKeyword(row.elements().get(place)))
                .boxed()
                .toList();
        List<Query.SelectItem> items = given.stream()
                .map(row.elements()::get)
                .<Query.SelectItem>map(value -> new Query.Output(value, Optional.empty(), value.position()))
                .toList();
        return new InsertQuery(
                given.stream().map(columns::get).toList(), select(with, items, from, where, position), position);
    }

    /** An empty item for each row, which the defaults fill. */
    private InsertQuery ofDefaults(Optional<Relation> from, Optional<Expression> where, Position position) {
        Query.Select items = new Query.Select(
                List.of(),
                false,
                List.of(),
                Optional.of(new Expression.MapLiteral(List.of(), position)),
                from,
                where,
                List.of(),
                Optional.empty(),
                List.of(),
                position);
        return new InsertQuery(
                List.of(), select(with, List.of(), from, where, position).with(items), position);
    }

    private static Query select(
            List<Query.CommonTable> with,
            List<Query.SelectItem> items,
            Optional<Relation> from,
            Optional<Expression> where,
            Position position) {
        return new Query(
                with,
                false,
                new Query.Select(
                        List.of(),
                        false,
                        items,
                        Optional.empty(),
                        from,
                        where,
                        List.of(),
                        Optional.empty(),
                        List.of(),
                        position),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                position);
    }

    /** All clauses have to see the same rows, so a source that differs each time becomes a common table. */
    private BoundStatement merge(Statement.Merge merge) {
        int volatileCalls = binding.stages().volatileCalls();
        BoundStatement bound = clauses(merge);
        if (merge.clauses().size() == 1
                || binding.stages().volatileCalls() == volatileCalls
                || !(merge.source() instanceof Relation.Derived source)) {
            return bound;
        }
        Position position = source.position();
        Identifier name = new Identifier("source of MERGE", true, position);
        Query.CommonTable table =
                new Query.CommonTable(name, source.columns(), source.query(), Optional.empty(), List.of(), position);
        Relation named = new Relation.TableReference(name, Optional.empty(), source.alias(), position);
        return new WriteBinding(
                        binding, Stream.concat(with.stream(), Stream.of(table)).toList())
                .clauses(new Statement.Merge(
                        merge.hints(),
                        merge.table(),
                        merge.alias(),
                        named,
                        merge.on(),
                        merge.clauses(),
                        merge.position()));
    }

    /** Each clause writes the rows for which it is the first one of its kind whose condition is true. */
    private BoundStatement clauses(Statement.Merge merge) {
        if (merge.clauses().size() > 1) {
            binding.stages().share(with);
        }
        List<BoundStatement> steps = new ArrayList<>();
        for (boolean matched : List.of(true, false)) {
            List<Expression> conditions = new ArrayList<>(List.of(matched ? merge.on() : withoutMatch(merge)));
            MergeClause unconditional = null;
            for (MergeClause clause : merge.clauses().stream()
                    .filter(each -> each.matched() == matched)
                    .toList()) {
                if (unconditional != null) {
                    throw BindingRefusals.invalid(
                            "no row reaches this clause, because the one at " + unconditional.position()
                                    + " has no condition",
                            clause.position());
                }
                List<Expression> own = Stream.concat(conditions.stream(), clause.condition().stream())
                        .toList();
                if (clause.action() != Statement.MergeAction.NOTHING) {
                    steps.add(step(
                            merge,
                            clause,
                            own.size() == 1
                                    ? own.get(0)
                                    : new Expression.And(own, merge.on().position())));
                }
                clause.condition()
                        .ifPresent(condition -> conditions.add(
                                new Expression.Is(condition, Expression.IsState.TRUE, true, condition.position())));
                unconditional = clause.condition().isEmpty() ? clause : null;
            }
        }
        if (steps.isEmpty()) {
            throw BindingRefusals.invalid(
                    "this MERGE does nothing; give one clause an UPDATE, a DELETE or an INSERT", merge.position());
        }
        return new BoundStatement.InSteps(steps);
    }

    private static Expression withoutMatch(Statement.Merge merge) {
        Position position = merge.on().position();
        Query matches = select(
                List.of(),
                List.of(new Query.Output(new Expression.BooleanLiteral(true, position), Optional.empty(), position)),
                Optional.of(new Relation.TableReference(
                        merge.table(),
                        Optional.empty(),
                        merge.alias(),
                        merge.table().position())),
                Optional.of(merge.on()),
                position);
        return new Expression.Not(new Expression.Exists(matches, position), position);
    }

    private BoundStatement step(Statement.Merge merge, MergeClause clause, Expression condition) {
        Optional<Relation> source = Optional.of(merge.source());
        Optional<Expression> where = Optional.of(condition);
        if (clause.action() == Statement.MergeAction.UPDATE) {
            return bind(new Statement.Update(
                    merge.hints(),
                    merge.table(),
                    merge.alias(),
                    List.copyOf(clause.assignments()),
                    source,
                    where,
                    Optional.empty(),
                    clause.position()));
        } else if (clause.action() == Statement.MergeAction.DELETE) {
            return bind(new Statement.Delete(
                    merge.hints(), merge.table(), merge.alias(), source, where, Optional.empty(), clause.position()));
        }
        InsertRows row = clause.row().orElseThrow();
        return new InsertBinder(
                        binding,
                        new Insert(
                                Statement.InsertKind.INSERT,
                                merge.hints(),
                                merge.table(),
                                Optional.empty(),
                                selected(
                                        merge.table(), row.columns(), row.rows().get(0), source, where),
                                false,
                                Optional.empty(),
                                Optional.empty(),
                                clause.position()))
                .bind();
    }
}
