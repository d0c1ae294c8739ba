package io.partita.planner.binder.query;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.NullLiteral;
import io.partita.parser.syntax.Hint;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Relation;
import io.partita.parser.syntax.Relation.Derived;
import io.partita.parser.syntax.Relation.Join;
import io.partita.parser.syntax.Relation.TableReference;
import io.partita.planner.binder.bound.BoundHints;
import io.partita.planner.binder.bound.BoundQuery;
import io.partita.planner.binder.bound.BoundRelation;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.binder.scope.DocumentPlace;
import io.partita.planner.binder.table.IndexNames;
import io.partita.planner.binder.view.BoundView;
import io.partita.planner.binder.view.ViewBinder;
import io.partita.planner.catalog.table.Named;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.View;
import io.partita.planner.plans.ChangeSource;
import io.partita.planner.plans.JoinKind;
import io.partita.planner.plans.RowNode;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * FROM: puts its sources into the scope, in the order of the text. What it gives is asked for once everything else is
 * bound, because only then it is known which attributes of the tables are needed.
 */
final class FromBinder {

    private final Binding binding;
    private final RelationBinder relations;
    private final RelationScope scope;
    private final @Nullable RelationScope outer;
    private final ExpressionBinder expressions;
    private final List<Hint> own;
    private final HintsOfTables hints;
    private final LateralBinder laterals;

    FromBinder(
            Binding binding,
            RelationBinder relations,
            RelationScope scope,
            @Nullable RelationScope outer,
            ExpressionBinder expressions,
            List<Hint> hints) {
        this.binding = binding;
        this.relations = relations;
        this.scope = scope;
        this.outer = outer;
        this.expressions = expressions;
        this.own = hints;
        this.hints = new HintsOfTables(binding, hints);
        this.laterals = new LateralBinder(binding, relations, scope);
    }

    /** Binds FROM, and the function that makes rows among the items, if there is one. */
    Supplier<BoundRelation> bind(Query.Select select) {
        Supplier<BoundRelation> bound = select.from().map(this::source).orElse(FromBinder::oneRow);
        select.from().ifPresent(from -> hints.checkTables(scope.sources()));
        return laterals.ofItems(select.items(), bound);
    }

    private static BoundRelation oneRow() {
        return new BoundRelation.Constants(List.of(List.of()), 0);
    }

    private Supplier<BoundRelation> source(Relation written) {
        Relation relation = laterals.orFunction(written);
        if (relation instanceof TableReference table) {
            return table(table);
        } else if (relation instanceof Derived derived) {
            return derived(derived);
        } else if (relation instanceof Relation.Changes changes) {
            return changes(changes);
        } else if (relation instanceof Join join) {
            return join(join, this::source);
        } else if (relation instanceof Relation.TableFunction function) {
            return laterals.function(laterals.bind(function), FromBinder::oneRow, false);
        } else if (relation instanceof Relation.Unnested unnested
                && (outer != null || !(unnested.source() instanceof Expression.PathExpression))) {
            return laterals.path(unnested, FromBinder::oneRow, false);
        } else if (relation instanceof Relation.Pivot pivot) {
            return source(new PivotBinder(pivot.input(), query -> relations.bind(query, outer)).derived(pivot));
        } else if (relation instanceof Relation.Unpivot unpivot) {
            return source(new PivotBinder(unpivot.input(), query -> relations.bind(query, outer)).derived(unpivot));
        }
        throw BindingRefusals.invalid(
                "a list or map stands behind the table that holds it: FROM t, t.list AS x", relation.position());
    }

    private Supplier<BoundRelation> derived(Derived derived) {
        Identifier name = derived.alias().orElse(new Identifier("", true, derived.position()));
        BoundRelation.Query query = relations.open(derived.query(), outer).renamed(derived.columns(), binding);
        if (derived.alias().isEmpty()
                || !derived.columns().isEmpty()
                || !SubqueryBinder.isCollection(derived.query(), binding)) {
            return columns(name, query);
        }
        scope.add(new FromSource.OfValues(
                name, List.of(query.columns().get(0).as(name.text())), List.of(0), DocumentPlace.UNKNOWN, false));
        return query::relation;
    }

    private Supplier<BoundRelation> table(TableReference reference) {
        Identifier name = reference.alias().orElse(reference.index().orElse(reference.table()));
        Optional<BoundRelation.Query> common = reference.index().isEmpty()
                ? relations
                        .commonTables()
                        .find(reference.table(), outer)
                        .or(() -> CatalogViews.bind(reference, binding))
                : CatalogViews.bind(reference, binding);
        if (common.isPresent()) {
            return columns(name, common.get());
        }
        ViewBinder views = new ViewBinder(binding, ViewQueryBinder::bind);
        Named named = views.find(reference);
        if (named instanceof View view) {
            return view(name, reference, views.bind(view, reference, own));
        }
        SqlTable table = binding.catalog().withCollectionSizes((SqlTable) named);
        IndexDefinition index =
                reference.index().map(each -> IndexNames.find(table, each)).orElse(null);
        FromSource.OfTable source = new FromSource.OfTable(name, binding, table, index, reference.position());
        scope.add(source);
        BoundHints bound = hints.of(source, source.scope(), null);
        return () -> source.bound(bound);
    }

    private Supplier<BoundRelation> changes(Relation.Changes changes) {
        TableReference reference =
                new TableReference(changes.table(), Optional.empty(), Optional.empty(), changes.position());
        Named named = new ViewBinder(binding, ViewQueryBinder::bind).find(reference);
        if (named instanceof View view) {
            throw view.isNoTable(changes.position());
        }
        Scalar since =
                changes.since().map(new ExpressionBinder(binding, null)::bind).orElse(null);
        changes.since().ifPresent(time -> binding.parameters().expect(time, SqlType.TIMESTAMP, null));
        ChangeSource source = new ChangeSource((SqlTable) named, since, changes.follows());
        return columns(
                changes.alias().orElse(new Identifier("changes", false, changes.position())),
                new BoundRelation.Query(
                        new BoundRelation.Planned(new RowNode.Changes(source), ChangeSource.COLUMNS.size()),
                        source.columns()));
    }

    /** A view of the items of one table stands in FROM as the table would, with its conditions. */
    private Supplier<BoundRelation> view(Identifier name, TableReference reference, BoundView bound) {
        if (bound instanceof BoundView.OfRows rows) {
            return columns(name, rows.query());
        }
        BoundView.OfItems view = (BoundView.OfItems) bound;
        BoundQuery query = view.query();
        SqlTable table = binding.catalog().withCollectionSizes(query.table());
        if (view.isOpen()) {
            IndexDefinition index = query.index() == null
                    ? null
                    : table.description().definition().index(query.index()).orElseThrow();
            FromSource.OfTable source = new FromSource.OfTable(name, binding, table, index, reference.position());
            scope.add(source);
            BoundHints own = hints.of(source, source.scope(), query.hints());
            return () -> source.bound(own).where(query.conjuncts());
        }
        FromSource.OfView source = new FromSource.OfView(name, view.outputs(), view.scope(binding, name));
        scope.add(source);
        BoundHints own = hints.of(source, view.scope(binding, name), query.hints());
        return () -> new BoundRelation.Items(
                table, query.index(), query.conjuncts(), source.outputs(), own, reference.position());
    }

    private Supplier<BoundRelation> columns(Identifier name, BoundRelation.Query query) {
        List<ColumnDescription> columns = query.columns();
        List<Integer> all =
                IntStream.range(0, CatalogViews.shown(query)).boxed().toList();
        FromSource.OfColumns source = new FromSource.OfColumns(name, columns, all, query.star());
        scope.add(source);
        return () -> source.marked(query.relation());
    }

    // ---- joins ----

    /** @param leftSide binds the left side, perhaps behind tables that it may name */
    private Supplier<BoundRelation> join(Join join, Function<Relation, Supplier<BoundRelation>> leftSide) {
        int earlier = scope.sources().size();
        return joined(join, earlier, leftSide.apply(join.left()), join.right());
    }

    /**
     * Binds {@code a, b JOIN LATERAL c} as {@code (a, b) JOIN LATERAL c}, so that c is beside all tables that it sees. USING still sees only b.
     *
     * @param earlier the number of sources before the left side
     */
    private Supplier<BoundRelation> joined(Join join, int earlier, Supplier<BoundRelation> left, Relation written) {
        if (join.kind() == Relation.JoinKind.CROSS
                && written instanceof Join inner
                && LateralBinder.hasLateral(inner)) {
            return join(inner, first -> joined(join, earlier, left, first));
        }
        int leftSources = scope.sources().size();
        Relation meant = laterals.orFunction(written);
        LateralBinder.BoundCall call =
                meant instanceof Relation.TableFunction function && !LateralBinder.becomesSubquery(join, function)
                        ? laterals.bind(function)
                        : null;
        if (call == null ? LateralBinder.maySeeLeft(meant) : call.seesLeft()) {
            Supplier<BoundRelation> joined = laterals.join(
                    new Join(join.kind(), join.left(), meant, join.condition(), join.position()), call, left);
            markOptional(kind(join), earlier, leftSources);
            return joined;
        }
        Supplier<BoundRelation> right =
                call == null ? source(written) : laterals.function(call, FromBinder::oneRow, false);
        JoinKind kind = kind(join);
        markOptional(kind, earlier, leftSources);
        Scalar condition = condition(join, kind, earlier, leftSources);
        return () -> new BoundRelation.Joined(kind, left.get(), right.get(), condition);
    }

    private void markOptional(JoinKind kind, int firstLeft, int firstRight) {
        int from = kind == JoinKind.RIGHT || kind == JoinKind.FULL ? firstLeft : firstRight;
        int to =
                kind == JoinKind.LEFT || kind == JoinKind.FULL ? scope.sources().size() : firstRight;
        scope.sources().subList(from, to).forEach(FromSource::makeOptional);
    }

    private static JoinKind kind(Join join) {
        return switch (join.kind()) {
            case INNER, CROSS -> JoinKind.INNER;
            case LEFT -> JoinKind.LEFT;
            case RIGHT -> JoinKind.RIGHT;
            case FULL -> JoinKind.FULL;
        };
    }

    private @Nullable Scalar condition(Join join, JoinKind kind, int earlier, int leftSources) {
        if (join.condition().isEmpty()) {
            return null;
        }
        Relation.JoinCondition condition = join.condition().get();
        if (condition instanceof Relation.On on) {
            return expressions.condition(on.condition());
        }
        List<FromSource> left = scope.sources().subList(earlier, leftSources);
        List<FromSource> right =
                scope.sources().subList(leftSources, scope.sources().size());
        List<Identifier> names =
                condition instanceof Relation.Using using ? using.columns() : common(join, left, right);
        if (binding.has(Meaning.COLUMN_LISTS)) {
            names = names.stream().map(name -> asDeclared(name, left)).toList();
            scope.common().lead(left.get(0), names);
        }
        List<Scalar> equalities = new ArrayList<>();
        for (Identifier name : names) {
            equalities.add(shared(name, kind, left, right));
        }
        return equalities.size() == 1 ? equalities.get(0) : new Scalar.Call(ScalarFunctions.AND, equalities);
    }

    /** The name in the case that its column has. */
    private static Identifier asDeclared(Identifier name, List<FromSource> side) {
        return side.stream()
                .flatMap(source -> source.known(name).stream().mapToObj(source::describe))
                .findFirst()
                .map(column -> new Identifier(column.label(), name.quoted(), name.position()))
                .orElse(name);
    }

    /** NATURAL: the columns that both sides are known to have. */
    private static List<Identifier> common(Join join, List<FromSource> left, List<FromSource> right) {
        List<Identifier> names = new ArrayList<>();
        for (FromSource source : left) {
            for (int column : source.all()) {
                Identifier name = new Identifier(source.describe(column).label(), true, join.position());
                if (!names.contains(name) && right.stream().anyMatch(other -> has(other, name))) {
                    names.add(name);
                }
            }
        }
        if (names.isEmpty()) {
            throw BindingRefusals.invalid(
                    "the two sides of this NATURAL join have no column in common; write ON and a condition",
                    join.position());
        }
        return names;
    }

    private static boolean has(FromSource source, Identifier name) {
        return source.all().stream()
                .anyMatch(column -> source.describe(column).label().equals(name.text()));
    }

    /** The equality of a column that both sides have; its bare name stands for the one value from now on. */
    private Scalar shared(Identifier name, JoinKind kind, List<FromSource> left, List<FromSource> right) {
        Scalar ofLeft = column(name, left);
        Scalar ofRight = column(name, right);
        Expression written = new Expression.PathExpression(name, List.of(), name.position());
        scope.common()
                .merge(
                        name.text(),
                        switch (kind) {
                            case RIGHT ->
                                expressions
                                        .common()
                                        .widened(written, ofRight, ofLeft)
                                        .orElse(ofRight);
                            case FULL ->
                                expressions
                                        .common()
                                        .widened(written, ofLeft, ofRight)
                                        .orElseGet(() -> ScalarFunctions.COALESCE.of(ofLeft, ofRight));
                            default ->
                                expressions
                                        .common()
                                        .widened(written, ofLeft, ofRight)
                                        .orElse(ofLeft);
                        },
                        Stream.concat(left.stream(), right.stream()).toList());
        return new Scalar.Call(
                ScalarFunctions.EQUAL, expressions.compared().of(List.of(written, written), List.of(ofLeft, ofRight)));
    }

    private Scalar column(Identifier name, List<FromSource> side) {
        for (FromSource source : side) {
            Scalar merged = scope.common().merged(source, name.text());
            OptionalInt known = source.known(name);
            if (merged != null) {
                return merged;
            } else if (known.isPresent()) {
                source.requireOne(known.getAsInt(), name.position());
                return scope.fields().field(source, known.getAsInt(), new NullLiteral(name.position()));
            }
        }
        if (side.size() == 1 && side.get(0) instanceof FromSource.OfTable table) {
            int column = table.column(new Scalar.Attribute(Path.of(table.scope().attribute(name))));
            return scope.fields().field(table, column, new NullLiteral(name.position()));
        }
        throw BindingRefusals.invalid("one side of this join has no column " + name.text(), name.position());
    }
}
