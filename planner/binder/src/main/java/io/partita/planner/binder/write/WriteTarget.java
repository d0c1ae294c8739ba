package io.partita.planner.binder.write;

import io.partita.engine.api.table.ColumnDefinition;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Hint;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Relation;
import io.partita.planner.binder.bound.BoundHints;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.context.ViewReads;
import io.partita.planner.binder.query.ViewQueryBinder;
import io.partita.planner.binder.table.HintBinder;
import io.partita.planner.binder.table.TableScope;
import io.partita.planner.binder.table.ViewOutputs;
import io.partita.planner.binder.view.BoundView;
import io.partita.planner.binder.view.ViewBinder;
import io.partita.planner.catalog.constraint.ViewCondition;
import io.partita.planner.catalog.entity.Entity;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.View;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.ColumnDescription;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a write names: a table, or a view of the rows of one table.
 *
 * @param scope the names that the statement uses
 * @param conjuncts the conditions of the view; none for a table
 */
record WriteTarget(SqlTable table, TableScope scope, List<Scalar> conjuncts) {
    static WriteTarget of(Binding binding, Identifier name, Optional<Identifier> alias) {
        if (!(binding.catalog().named(name) instanceof View view)) {
            SqlTable table = binding.table(name);
            return new WriteTarget(table, new TableScope(binding, table, alias.orElse(null)), List.of());
        }
        if (!(new ViewBinder(binding, ViewQueryBinder::bind).bind(view, name.position(), List.of())
                        instanceof BoundView.OfItems items)
                || items.query().index() != null
                || (items.entity() == null && !binding.has(Meaning.WRITABLE_VIEWS))) {
            throw view.isNoTable(name.position());
        }
        SqlTable table = checked(binding.table(items.query().table().name(), name.position()), view, binding);
        Entity entity = items.entity();
        return new WriteTarget(
                entity == null ? table : table.through(entity),
                items.scope(binding, alias.orElse(null)),
                items.query().conjuncts());
    }

    /**
     * The columns of the table that the values of an INSERT fill.
     *
     * @param values how many each row has at most
     */
    List<Identifier> filled(List<Identifier> listed, int values, Position at) {
        List<Identifier> names = listed.isEmpty() ? first(values, at) : listed;
        return scope.view() == null ? names : names.stream().map(this::ofTable).toList();
    }

    /** The names that a row of so many values stands for, if the statement lists none. */
    List<Identifier> unlisted(Binding binding, int values, Position at) {
        return first(binding.has(Meaning.INSERT_BY_POSITION) || table.isSqlTable() ? values : Integer.MAX_VALUE, at);
    }

    private List<Identifier> first(int count, Position at) {
        ViewOutputs view = scope.view();
        Stream<String> all = view == null
                ? table.definition().columns().stream().map(ColumnDefinition::name)
                : view.columns().stream().map(ColumnDescription::label);
        return all.limit(count).map(name -> new Identifier(name, true, at)).toList();
    }

    private Identifier ofTable(Identifier column) {
        Scalar shown = scope.resolve(new Expression.PathExpression(column, List.of(), column.position()));
        String attribute =
                table.entity() == null ? scope.attribute(shown) : table.entity().attributeOf(shown);
        if (attribute == null) {
            throw BindingRefusals.invalid(
                    "the view computes " + column.text() + ", which therefore takes no value; leave it out",
                    column.position());
        }
        return new Identifier(attribute, true, column.position());
    }

    /** Whether an attribute is no column of an entity: its view makes it, or it belongs to another entity. */
    boolean hides(String attribute) {
        Entity entity = table.entity();
        return entity != null && (entity.makes(attribute) || !entity.shows(attribute));
    }

    /** The name under which the query of a write reads an attribute of the table. */
    String nameOf(String attribute) {
        return scope.view() == null ? attribute : ViewReads.storedName(attribute);
    }

    /** The hints of a write, with the rules that its search may trust. */
    BoundHints hints(Binding binding, List<Hint> written) {
        Entity entity = table.entity();
        return new HintBinder(binding, scope)
                .bind(written)
                .trusting(entity != null && entity.rules().isClause() ? entity.rules() : null);
    }

    /** Adds the condition of the outermost view with a check option, which includes those of the views below it. */
    private static SqlTable checked(SqlTable table, View view, Binding binding) {
        if (view.checksWrites()
                && new ViewBinder(binding, ViewQueryBinder::bind).bind(view, Position.NONE, List.of())
                        instanceof BoundView.OfItems items) {
            return table.checking(new Scalar.Call(
                    new ViewCondition(view.name()), items.query().conjuncts()));
        }
        return ViewBinder.parse(view).body() instanceof Query.Select select
                        && select.from().orElse(null) instanceof Relation.TableReference from
                        && binding.catalog().named(from.table()) instanceof View below
                        && !below.equals(view)
                ? checked(table, below, binding)
                : table;
    }
}
