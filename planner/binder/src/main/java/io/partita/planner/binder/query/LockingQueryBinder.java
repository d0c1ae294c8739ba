package io.partita.planner.binder.query;

import io.partita.engine.api.lock.LockMode;
import io.partita.engine.api.table.KeySchema;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Hint;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Operands;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Relation;
import io.partita.parser.syntax.Statement;
import io.partita.planner.binder.bound.BoundRelation;
import io.partita.planner.binder.bound.BoundStatement;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.row.Hidden;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** SELECT … FOR UPDATE and FOR SHARE: the query without its bounds, and with the keys of the rows to lock. */
public final class LockingQueryBinder {
    private final Binding binding;
    private final Statement.LockingQuery statement;
    private final Query query;
    private final Predicate<Identifier> isCommonTable;

    /** A table to lock, and its name in the query. */
    private record Locked(SqlTable table, Identifier name) {}

    public LockingQueryBinder(Binding binding, Statement.LockingQuery statement) {
        this(binding, statement, name -> false);
    }

    /** @param isCommonTable tests for the names of the WITH clauses around the query */
    LockingQueryBinder(Binding binding, Statement.LockingQuery statement, Predicate<Identifier> isCommonTable) {
        this.isCommonTable = isCommonTable;
        this.binding = binding;
        this.statement = statement;
        this.query = statement.query();
    }

    public BoundStatement bind() {
        return bind(new QueryBinder(binding)::bind, true);
    }

    /** Binds it as a subquery, whose columns are fixed. */
    BoundStatement bindWithin(Function<Query, BoundStatement> binder) {
        return bind(binder, false);
    }

    private BoundStatement bind(Function<Query, BoundStatement> binder, boolean isStatement) {
        Query.Select select = select();
        List<Locked> locked = new ArrayList<>();
        Set<Identifier> unmatched = new LinkedHashSet<>(statement.tables());
        select.from().ifPresent(from -> collect(from, new ArrayList<>(), locked, unmatched));
        if (!unmatched.isEmpty()) {
            Identifier name = unmatched.iterator().next();
            throw new QueryException(
                    QueryErrorCode.UNKNOWN_TABLE,
                    "FROM has no table \"" + name.text() + "\" to lock; name it by its alias, if it has one",
                    name.position());
        } else if (select.from().isEmpty() && isStatement) {
            return binder.apply(query);
        } else if (locked.isEmpty()) {
            throw refusal("a query without a table", statement.position());
        }
        List<Query.SelectItem> keys = isStatement
                        && hasWholeItems(select)
                        && !hasHiddenKey(locked.get(0).table())
                ? List.of()
                : keys(locked);
        BoundStatement rows = binder.apply(unbounded(select, keys));
        BoundRelation.Bounds bounds = new RowCountBinder(binding).bounds(query);
        return new BoundStatement.Inserting(
                rows,
                plan -> new Plan.Locking(
                        (Plan.Reading) plan,
                        locked.stream().map(Locked::table).toList(),
                        keys.size(),
                        bounds.offset(),
                        bounds.limit(),
                        statement.keepsKeys()
                                ? LockMode.FOR_NO_KEY_UPDATE
                                : statement.exclusive() ? LockMode.FOR_UPDATE : LockMode.FOR_SHARE,
                        statement.waitSeconds().map(Duration::ofSeconds).orElse(null),
                        statement.skipLocked()));
    }

    /** Each row of the result has to come from one row of each table. */
    private Query.Select select() {
        if (!(query.body() instanceof Query.Select select)) {
            throw refusal(
                    "a set operation, VALUES or a query in parentheses",
                    query.body().position());
        } else if (select.distinct()
                || !select.groupBy().isEmpty()
                || select.having().isPresent()
                || !select.distinctOn().isEmpty()
                || select.qualify().isPresent()
                || query.withTies()) {
            throw refusal(
                    select.qualify().isPresent() || query.withTies()
                            ? "a query with QUALIFY or WITH TIES"
                            : "a query with DISTINCT, GROUP BY or HAVING",
                    select.position());
        }
        for (Query.SelectItem item : items(select)) {
            if (item instanceof Query.Output output
                    && Operands.anyMatch(output.expression(), SingleTableQuery::combinesRows)) {
                throw refusal("an aggregate or window function", output.position());
            }
        }
        return select;
    }

    private static List<Query.SelectItem> items(Query.Select select) {
        return select.value()
                .<List<Query.SelectItem>>map(
                        value -> List.of(new Query.Output(value, Optional.empty(), value.position())))
                .orElse(select.items());
    }

    /** @param earlier the names of the relations to the left, whose lists a later one may unnest */
    private void collect(Relation relation, List<Identifier> earlier, List<Locked> locked, Set<Identifier> unmatched) {
        if (relation instanceof Relation.Join join) {
            collect(join.left(), earlier, locked, unmatched);
            collect(join.right(), earlier, locked, unmatched);
        } else if (relation instanceof Relation.Derived derived) {
            derived.alias().ifPresent(earlier::add);
            if (statement.tables().isEmpty()
                    || derived.alias().filter(this::isNamed).isPresent()) {
                throw notATable("a subquery", derived.position());
            }
        } else if (relation instanceof Relation.TableReference reference
                && (reference.index().isEmpty()
                        || earlier.stream().noneMatch(name -> isSame(name, reference.table())))) {
            Identifier name = reference.alias().orElse(reference.table());
            earlier.add(name);
            if (statement.tables().isEmpty() || isNamed(name)) {
                unmatched.removeIf(named -> isSame(named, name));
                locked.add(new Locked(table(reference), name));
            }
        }
    }

    private SqlTable table(Relation.TableReference reference) {
        if (isCommonTable.test(reference.table())
                || query.with().stream().anyMatch(common -> isSame(common.name(), reference.table()))) {
            throw notATable("a common table", reference.position());
        } else if (binding.catalog().named(reference.table()) instanceof SqlTable table) {
            return table.ordinary(reference.position());
        }
        throw notATable("a view", reference.position());
    }

    private boolean isNamed(Identifier name) {
        return statement.tables().stream().anyMatch(named -> isSame(named, name));
    }

    private static boolean isSame(Identifier left, Identifier right) {
        return (left.quoted() && right.quoted())
                ? left.text().equals(right.text())
                : left.text().equalsIgnoreCase(right.text());
    }

    /** Whether it is a plain {@code SELECT *} of one table, whose columns only the execution knows. */
    private boolean hasWholeItems(Query.Select select) {
        return SingleTableQuery.is(query)
                && select.items().size() == 1
                && select.items().get(0) instanceof Query.AllColumns;
    }

    /** Whether {@code *} leaves out a part of the key under which the rows are stored. */
    private static boolean hasHiddenKey(SqlTable table) {
        return table.definition().key().attributes().stream().anyMatch(key -> Hidden.isName(key.name()));
    }

    private static List<Query.SelectItem> keys(List<Locked> locked) {
        List<Query.SelectItem> keys = new ArrayList<>();
        for (Locked each : locked) {
            Position at = each.name().position();
            for (KeySchema.KeyAttribute key :
                    each.table().description().definition().key().attributes()) {
                Expression.NameStep column =
                        new Expression.NameStep(new Identifier(key.name(), true, at), Position.NONE);
                keys.add(new Query.Output(
                        new Expression.PathExpression(each.name(), List.of(column), at),
                        Optional.of(new Identifier("locked key " + keys.size(), true, at)),
                        at));
            }
        }
        return keys;
    }

    /** A global index that may lag would show other values than those of the locked row. */
    private Query unbounded(Query.Select select, List<Query.SelectItem> keys) {
        List<Hint> hints = new ArrayList<>(select.hints());
        if (!binding.catalog().capabilities().consistentIndexes()
                && hints.stream().noneMatch(hint -> hint.name().equals("CONSISTENT"))) {
            hints.add(new Hint("CONSISTENT", List.of(), select.position()));
        }
        Query.Select keyed = new Query.Select(
                hints,
                false,
                Stream.concat(items(select).stream(), keys.stream()).toList(),
                Optional.empty(),
                select.from(),
                select.where(),
                List.of(),
                Optional.empty(),
                select.windows(),
                select.position());
        return new Query(
                query.with(),
                query.recursive(),
                keyed,
                query.orderBy(),
                Optional.empty(),
                Optional.empty(),
                query.position());
    }

    private QueryException refusal(String what, Position position) {
        return BindingRefusals.invalid(
                clause() + " cannot lock the rows of " + what + "; lock the rows of the table in a query of its own",
                position);
    }

    private QueryException notATable(String what, Position position) {
        return BindingRefusals.invalid(
                clause() + " locks rows of tables, and this is " + what + "; name the tables to lock after OF",
                position);
    }

    private String clause() {
        return statement.exclusive() ? "FOR UPDATE" : "FOR SHARE";
    }
}
