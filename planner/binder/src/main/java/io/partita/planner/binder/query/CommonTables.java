package io.partita.planner.binder.query;

import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Query.CommonTable;
import io.partita.planner.binder.bound.BoundRelation;
import io.partita.planner.binder.bound.BoundStatement;
import io.partita.planner.binder.bound.CommonIdentity;
import io.partita.planner.binder.bound.OpenStar;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.context.Stages;
import io.partita.planner.plans.RowNode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.type.ColumnDescription;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The tables of WITH that are visible where a query is bound. A common table is bound again wherever it is named. */
final class CommonTables {
    private final RelationBinder relations;

    /** The innermost table, or null. */
    private @Nullable VisibleTable visible;

    /** @param next the table before or around this one */
    private record VisibleTable(
            Identifier name, UseBinder use, @Nullable VisibleTable next) {}

    /** Binds one use of a common table. */
    @FunctionalInterface
    private interface UseBinder {
        /** @param outer the SELECT around the one that has the name, if that is a subquery of an expression or a lateral one */
        BoundRelation.Query bind(Identifier written, @Nullable RelationScope outer);
    }

    CommonTables(RelationBinder relations) {
        this.relations = relations;
    }

    /** Binds something where the common tables of a query are visible too. */
    <T> T with(Query query, @Nullable RelationScope around, Supplier<T> binder) {
        VisibleTable all = visible;
        if (query.recursive()) {
            for (CommonTable table : query.with()) {
                all = adding(all, table.name(), (written, user) -> {
                    throw BindingRefusals.invalid(
                            "the common table " + written.text()
                                    + " is defined later; move it before the tables that read it",
                            written.position());
                });
            }
        }
        for (CommonTable table : query.with()) {
            if (table.query().body() instanceof Query.Effect effect && effect.writes()) {
                // A misplaced write must be refused even if nothing reads it.
                relations.requireStage(effect);
            }
            VisibleTable before = all;
            CommonIdentity identity =
                    new CommonIdentity(table.name().text(), table.materialized().orElse(null));
            all = adding(before, table.name(), (written, user) -> {
                Stages stages = relations.binding().stages();
                int calls = stages.volatileCalls();
                RelationScope outer = around == null ? null : user;
                Supplier<BoundRelation.Query> body = () ->
                        query.recursive() ? recursive(table, identity, before, outer) : plain(table, before, outer);
                int reads = outer == null ? 0 : outer.lookup().readsFromWithin();
                BoundRelation.Query bound =
                        outer == null ? body.get() : outer.lookup().seeingFrom(around, body);
                if (outer != null && outer.lookup().readsFromWithin() > reads) {
                    // Its rows depend on the outer row, so it is a derived table at each use.
                    return bound;
                }
                BoundRelation.Query rows = use(identity, bound);
                return stages.volatileCalls() > calls && stages.isShared(table) ? staged(table, rows) : rows;
            });
        }
        return seeing(all, binder);
    }

    /** The common table of this name, if there is one. */
    Optional<BoundRelation.Query> find(Identifier name, @Nullable RelationScope outer) {
        return Stream.iterate(visible, Objects::nonNull, VisibleTable::next)
                .filter(each -> FromSource.matches(each.name(), name))
                .findFirst()
                .map(each -> each.use().bind(name, outer));
    }

    boolean has(Identifier name) {
        return Stream.iterate(visible, Objects::nonNull, VisibleTable::next)
                .anyMatch(each -> FromSource.matches(each.name(), name));
    }

    private static VisibleTable adding(@Nullable VisibleTable tables, Identifier name, UseBinder use) {
        return new VisibleTable(name, use, tables);
    }

    private <T> T seeing(@Nullable VisibleTable tables, Supplier<T> binder) {
        VisibleTable now = visible;
        visible = tables;
        T bound = binder.get();
        visible = now;
        return bound;
    }

    private static BoundRelation.Query use(CommonIdentity identity, BoundRelation.Query query) {
        List<String> labels = Stream.concat(labels(query).stream(), Stream.of("other attributes"))
                .limit(query.relation().width())
                .toList();
        return new BoundRelation.Query(
                new BoundRelation.CommonUse(identity, labels, query.relation()), query.columns(), query.star());
    }

    /** Reads a table from a stage, so that all parts of the statement see the same random values. */
    private BoundRelation.Query staged(CommonTable table, BoundRelation.Query query) {
        int width = query.relation().width();
        List<ColumnDescription> columns = Stream.concat(query.columns().stream(), Stream.of(OpenStar.COLUMN))
                .limit(width)
                .toList();
        RowNode.StageRows rows = relations
                .binding()
                .stages()
                .rowsOfShared(
                        table,
                        new BoundStatement.Related(new BoundRelation.Query(query.relation(), columns), null, false));
        return new BoundRelation.Query(new BoundRelation.Planned(rows, width), query.columns(), query.star());
    }

    private static List<String> labels(BoundRelation.Query query) {
        return query.columns().stream().map(ColumnDescription::label).toList();
    }

    private BoundRelation.Query plain(CommonTable table, @Nullable VisibleTable before, @Nullable RelationScope outer) {
        if (!table.traces().isEmpty()) {
            throw RecursionTraces.misplaced(table);
        }
        return seeing(before, () -> relations.open(table.query(), outer)).renamed(table.columns(), relations.binding());
    }

    /** A table of WITH RECURSIVE that does not name itself is a plain one. */
    private BoundRelation.Query recursive(
            CommonTable table, CommonIdentity identity, @Nullable VisibleTable before, @Nullable RelationScope outer) {
        VisibleTable outsideOfStep = adding(before, table.name(), (written, user) -> {
            throw misplaced(written);
        });
        Query query = table.query();
        if (!(query.body() instanceof Query.SetOperation union) || union.operator() != Query.SetOperator.UNION) {
            return plain(table, outsideOfStep, outer);
        }
        Function<Query.QueryBody, Query> part = body -> new Query(
                query.with(), query.recursive(), body, List.of(), Optional.empty(), Optional.empty(), body.position());
        BoundRelation.Query seed = seeing(outsideOfStep, () -> relations.bind(part.apply(union.left()), outer))
                .renamed(table.columns(), relations.binding());
        if (!table.traces().isEmpty()) {
            List<Identifier> columns = labels(seed).stream()
                    .map(label -> new Identifier(label, true, table.position()))
                    .toList();
            return recursive(new RecursionTraces(table, columns).rewritten(union), identity, before, outer);
        }
        BoundRelation.Latest latest = new BoundRelation.Latest(identity, labels(seed));
        AtomicBoolean isNamed = new AtomicBoolean();
        BoundRelation.Query step = seeing(
                adding(before, table.name(), (written, user) -> {
                    if (user != outer || isNamed.getAndSet(true)) {
                        throw misplaced(written);
                    }
                    return new BoundRelation.Query(latest, seed.columns());
                }),
                () -> relations.bind(part.apply(union.right()), outer));
        if (!isNamed.get()) {
            return plain(table, outsideOfStep, outer);
        } else if (!query.orderBy().isEmpty()
                || query.limit().isPresent()
                || query.offset().isPresent()) {
            throw BindingRefusals.invalid(
                    "a recursive common table takes no ORDER BY, LIMIT or OFFSET; write them in the query that reads it",
                    query.position());
        }
        return SetOperationBinder.bind(
                relations.binding(),
                union,
                seed,
                step,
                (first, next) -> new BoundRelation.Recursive(latest, union.all(), first, next));
    }

    private static QueryException misplaced(Identifier name) {
        return BindingRefusals.invalid(
                "a recursive common table names itself once, in FROM of the SELECT after its last UNION: " + name.text()
                        + " AS (SELECT … UNION ALL SELECT … FROM " + name.text() + " …)",
                name.position());
    }
}
