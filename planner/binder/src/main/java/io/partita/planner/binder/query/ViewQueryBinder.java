package io.partita.planner.binder.query;

import io.partita.engine.api.item.Item;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Query.Select;
import io.partita.planner.binder.bound.BoundQuery;
import io.partita.planner.binder.bound.BoundRelation;
import io.partita.planner.binder.bound.BoundStatement;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.view.BoundView;
import io.partita.planner.binder.view.WrittenRules;
import io.partita.planner.catalog.names.StatementNames;
import io.partita.planner.catalog.names.UnsampledName.Use;
import io.partita.planner.catalog.sample.InferredTypes;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.predicate.KeyTerm;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Binds the query that defines a view: as items of one table where it can, and else as a derived table. */
public final class ViewQueryBinder {
    private ViewQueryBinder() {}

    /**
     * Binds a definition.
     *
     * @param rules its clause WITH RULES, or null
     * @param names of the columns, or empty
     * @param inner the binding of the definition's own text
     */
    public static BoundView bind(
            String view, Query query, @Nullable WrittenRules rules, List<Identifier> names, Binding inner) {
        // To try again at each use would multiply the work with each view that reads another.
        if (isOfOneTable(query) && !inner.views().derived().contains(view)) {
            BoundStatement bound = new QueryBinder(inner).bind(query);
            if (bound instanceof BoundStatement.Queried queried
                    && isPlain(queried.query())
                    && queried.query().conjuncts().stream().noneMatch(Scalar::isVolatile)) {
                BoundQuery items = named(queried.query(), names, inner);
                if (rules != null) {
                    items = withRules(new BoundView.OfItems(view, items), rules, inner);
                }
                BoundView.OfItems plain = new BoundView.OfItems(view, items);
                List<ColumnDescription> columns = hasOwnTypes(plain) ? typedByOwnItems(items, inner) : items.columns();
                return new BoundView.OfItems(view, items.with(items.output(), ofView(view, columns)));
            }
        }
        if (rules != null) {
            throw ViewRuleBinder.misplaced(rules.clause());
        }
        BoundRelation.Query rows = new RelationBinder(inner).open(query, null).renamed(names, inner);
        inner.views().derived().add(view);
        return new BoundView.OfRows(
                new BoundRelation.Query(rows.relation(), ofView(view, rows.columns()), rows.star()));
    }

    /** A write computes keys by the rules, so it reads their inputs. The other names in rules count as declared. */
    private static BoundQuery withRules(BoundView.OfItems view, WrittenRules rules, Binding inner) {
        StatementNames names = inner.names();
        BoundQuery ruled =
                names.inColumns(() -> new ViewRuleBinder(inner.ofText(rules.source()), view).bind(rules.clause()));
        Objects.requireNonNull(new BoundView.OfItems(view.name(), ruled).entity())
                .inputs()
                .forEach(input -> names.useInView(ruled.table(), input, Use.READ));
        return ruled;
    }

    /** Entities of one table may use one attribute for values of different types. Only then is the larger sample worth its cost. */
    private static boolean hasOwnTypes(BoundView.OfItems view) {
        BoundQuery query = view.query();
        return !view.isOpen()
                && !query.table().isSqlTable()
                && query.columns().stream().anyMatch(column -> column.isSampled() && column.type() == SqlType.ANY)
                && (view.entity() != null
                        || query.conjuncts().stream()
                                .map(KeyTerm::of)
                                .anyMatch(term -> term instanceof KeyTerm.Prefix
                                        && query.table().definition().key().contains(term.attribute())));
    }

    private static List<ColumnDescription> typedByOwnItems(BoundQuery view, Binding binding) {
        List<Item> sample = binding.catalog().samples().itemsOf(view.table(), true);
        Map<String, SqlType> types = InferredTypes.of(membersAmong(sample, view.conjuncts()));
        return view.columns().stream()
                .map(column -> column.isSampled() && column.attribute() != null && types.containsKey(column.attribute())
                        ? column.sampledAs(types.get(column.attribute()))
                        : column)
                .toList();
    }

    /** The sampled items that meet the conditions of a view. */
    public static List<Item> membersAmong(List<Item> sample, List<Scalar> conjuncts) {
        Arguments arguments = Arguments.planning();
        return sample.stream()
                .filter(item -> selects(conjuncts, item, arguments))
                .toList();
    }

    private static boolean selects(List<Scalar> conjuncts, Item item, Arguments arguments) {
        try {
            return conjuncts.stream().allMatch(conjunct -> conjunct.isTrue(item, arguments));
        } catch (QueryException ofAnotherEntity) {
            return false;
        }
    }

    private static List<ColumnDescription> ofView(String view, List<ColumnDescription> columns) {
        return columns.stream()
                .map(column -> column.from(new ColumnDescription.Source(view, column.label())))
                .toList();
    }

    private static boolean isOfOneTable(Query query) {
        return query.orderBy().isEmpty()
                && query.limit().isEmpty()
                && query.offset().isEmpty()
                && SingleTableQuery.is(query)
                && query.body() instanceof Select select
                && select.value().isEmpty()
                && select.from().isPresent();
    }

    private static boolean isPlain(BoundQuery query) {
        return query.output() instanceof BoundQuery.AllAttributes
                || (query.output() instanceof BoundQuery.Columns columns
                        && !columns.distinct()
                        && columns.scalars().stream().noneMatch(output -> output.isLarge() || output.isVolatile()));
    }

    private static BoundQuery named(BoundQuery query, List<Identifier> names, Binding binding) {
        if (names.isEmpty()) {
            return query;
        }
        BoundQuery closed = query.output() instanceof BoundQuery.AllAttributes ? closed(query, binding) : query;
        return closed.with(closed.output(), BoundRelation.renamed(closed.columns(), names, binding));
    }

    /** The same with the columns that are known of the table by now. */
    private static BoundQuery closed(BoundQuery query, Binding binding) {
        SqlTable table = binding.catalog().withSample(query.table());
        List<Scalar> scalars = new ArrayList<>();
        for (Column column : binding.starColumns(table)) {
            scalars.add(new Scalar.Attribute(io.partita.engine.api.expression.Path.of(column.name())));
        }
        List<ColumnDescription> columns = SelectListBinder.known(table);
        return query.with(new BoundQuery.Columns(scalars, false), columns);
    }
}
