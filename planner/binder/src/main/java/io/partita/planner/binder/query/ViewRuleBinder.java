package io.partita.planner.binder.query;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.ViewRules;
import io.partita.planner.binder.bound.BoundQuery;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.binder.scope.ForwardingScope;
import io.partita.planner.binder.scope.Scope;
import io.partita.planner.binder.table.TableScope;
import io.partita.planner.binder.table.WrittenForms;
import io.partita.planner.binder.view.BoundView;
import io.partita.planner.catalog.entity.Entity;
import io.partita.planner.catalog.entity.EntityRules;
import io.partita.planner.catalog.entity.KeyEquation;
import io.partita.planner.catalog.names.UnsampledName;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.form.ExampleForm;
import io.partita.planner.values.implicit.TypedColumn;
import io.partita.planner.values.predicate.AttributePaths;
import io.partita.planner.values.predicate.PredicateSimplifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Binds the clause WITH RULES. A name in it is a column of the view, or else an attribute of its items. It stands for the stored value. */
final class ViewRuleBinder {
    private final BoundView.OfItems view;
    private final SqlTable table;
    private final Scope scope;
    private final ExpressionBinder expressions;
    private final List<KeyEquation> equations = new ArrayList<>();
    private final List<Scalar> checks = new ArrayList<>();
    private final Map<String, Scalar> defaults = new LinkedHashMap<>();
    private final Map<String, Scalar> stamps = new LinkedHashMap<>();
    private final Map<String, AttributeValue> examples = new HashMap<>();
    private final Set<String> unexplained = new TreeSet<>();
    private final ViewColumnTypes types;

    ViewRuleBinder(Binding binding, BoundView.OfItems view) {
        this.view = view;
        this.types = new ViewColumnTypes(view);
        this.table = view.query().table();
        TableScope shown = view.scope(binding, null);
        TableScope stored = new TableScope(binding, table, null);
        this.scope = new ForwardingScope(stored) {
            @Override
            public Scalar resolve(Expression.PathExpression path) {
                return !view.isOpen() && shown.hasColumn(path.root())
                        ? shown.resolve(path)
                        : stored.resolve(path, UnsampledName.Use.TESTED);
            }
        };
        this.expressions = new ExpressionBinder(binding, scope);
    }

    static QueryException misplaced(ViewRules clause) {
        return BindingRefusals.invalid(
                "WITH RULES needs a view that only filters and projects one document table, and no view that has rules itself",
                clause.position());
    }

    /** The query of the view with its rules, and with the types that they give to its columns. */
    BoundQuery bind(ViewRules clause) {
        if (table.isSqlTable() || view.query().index() != null || view.entity() != null) {
            throw table.isSqlTable()
                            || view.query().index() != null
                            || view.entity().rules().isClause()
                    ? misplaced(clause)
                    : BindingRefusals.invalid(
                            "the conditions of this view make a key, which would hide the items that break them; move the equations into WITH RULES",
                            clause.position());
        }
        clause.rules().forEach(this::add);
        WrittenForms forms = new WrittenForms(expressions.binding(), table, examples);
        BoundQuery query = types.typed();
        List<Scalar> typed = query.output() instanceof BoundQuery.Columns columns
                ? columns.scalars().stream().filter(TypedColumn::is).toList()
                : List.of();
        defaults.replaceAll((attribute, value) -> typed.stream()
                .filter(column -> attribute.equals(KeyEquation.nameOf(TypedColumn.strip(column))))
                .map(TypedColumn::of)
                .findFirst()
                .map(column -> forms.ofTyped(attribute, column, value, false))
                .orElseGet(
                        () -> forms.ofRule(attribute, value, expressions.types().of(value), false)));
        stamps.replaceAll((attribute, value) ->
                forms.ofRule(attribute, value, expressions.types().of(value), true));
        EntityRules rules = new EntityRules(
                view.name(),
                view.query().conjuncts(),
                equations,
                checks,
                defaults,
                stamps,
                examples,
                typed,
                table.definition().indexes().stream().map(IndexDefinition::key).toList(),
                unexplained,
                true);
        BoundQuery ruled = query.with(query.conjuncts(), rules);
        Entity entity = Objects.requireNonNull(new BoundView.OfItems(view.name(), ruled).entity());
        for (KeyEquation equation : equations) {
            String name = equation.name();
            if (!entity.follows(equation)) {
                throw BindingRefusals.invalid(
                        "the rule for " + name
                                + " depends on itself; show each piece of that key as a column of the view",
                        clause.position());
            } else if (defaults.containsKey(name) || stamps.containsKey(name)) {
                throw BindingRefusals.invalid(
                        name + " has an equation, and so takes neither DEFAULT nor ON UPDATE", clause.position());
            }
        }
        return ruled;
    }

    private void add(ViewRules.Rule rule) {
        if (rule instanceof ViewRules.Equation equation) {
            add(equation);
        } else if (rule instanceof ViewRules.Typed typed) {
            types.add(typed);
        } else if (rule instanceof ViewRules.Given given && given.purpose() == ViewRules.Purpose.STORED_AS) {
            addForms(given);
        } else if (rule instanceof ViewRules.Given given) {
            add(given);
        } else if (rule instanceof ViewRules.Condition check) {
            checks.addAll(PredicateSimplifier.conjunctsOf(condition(check.condition())));
        } else {
            unexplained.add(attribute(((ViewRules.Unexplained) rule).attribute()));
        }
    }

    private void add(ViewRules.Equation written) {
        String name = attribute(written.attribute());
        if (written.when().isPresent() && table.definition().key().contains(name)) {
            throw BindingRefusals.invalid("every item has the key " + name + "; leave out WHEN", written.position());
        } else if (equations.stream().anyMatch(each -> each.name().equals(name) && each.unless() == null)) {
            throw BindingRefusals.invalid(
                    name + " has a rule for all items already; give the earlier rule a WHEN", written.position());
        }
        KeyAttribute key = KeyEquation.keys(table.definition())
                .flatMap(each -> each.attributes().stream())
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElse(new KeyAttribute(name, AttributeType.S));
        Scalar value = ofItem(expressions.bindValue(written.value()), written.value());
        equations.add(KeyEquation.ofRule(
                key, value, written.when().map(this::condition).orElse(null), written.isRelied()));
    }

    private void add(ViewRules.Given given) {
        String name = attribute(given.attribute());
        Scalar value = expressions.bindValue(given.value());
        ViewRules.Purpose purpose = given.purpose();
        Object earlier;
        if (purpose == ViewRules.Purpose.ON_UPDATE) {
            if (table.definition().key().contains(name)) {
                throw BindingRefusals.invalid(
                        "ON UPDATE would move each item; leave it out for " + name, given.position());
            }
            earlier = stamps.put(name, value);
        } else if (!AttributePaths.of(List.of(value)).isEmpty()) {
            throw BindingRefusals.invalid(
                    purpose.words() + " cannot read attributes; write an equation, " + name + " = …", given.position());
        } else {
            earlier = defaults.put(name, value);
        }
        if (earlier != null) {
            throw twice(given);
        }
    }

    private static QueryException twice(ViewRules.Given given) {
        return BindingRefusals.invalid(
                given.attribute().text() + " has " + given.purpose().words() + " twice; keep one", given.position());
    }

    private void addForms(ViewRules.Given given) {
        Scalar stored = resolve(given.attribute());
        List<AttributeValue> forms = examples(given.value()).toList();
        if (!types.addForms(stored, forms)) {
            throw twice(given);
        }
        if (KeyEquation.nameOf(stored) != null || ExampleForm.isJson(forms.get(0))) {
            examples.put(attribute(given.attribute()), forms.get(0));
        }
    }

    private Stream<AttributeValue> examples(Expression written) {
        if (written instanceof Expression.Or either) {
            return either.operands().stream().flatMap(this::examples);
        } else if (expressions.bindValue(written) instanceof Scalar.Constant constant
                && ExampleForm.isExample(constant.value())) {
            return Stream.of(constant.value());
        }
        throw BindingRefusals.invalid(
                "STORED AS takes an example: a timestamp in quotes, a number of seconds or milliseconds since 1970, or '{}' for JSON text",
                written.position());
    }

    private Scalar resolve(Identifier name) {
        return scope.resolve(new Expression.PathExpression(name, List.of(), name.position()));
    }

    private Scalar condition(Expression written) {
        return ofItem(new PredicateSimplifier(Set.of()).simplify(expressions.condition(written)), written);
    }

    private static Scalar ofItem(Scalar value, Expression written) {
        if (value.has(KeyEquation::varies)) {
            throw BindingRefusals.invalid(
                    "an equation or check depends only on the attributes of its item; for the clock or a random value, write DEFAULT or ON UPDATE",
                    written.position());
        }
        return value;
    }

    private String attribute(Identifier name) {
        String attribute = KeyEquation.nameOf(resolve(name));
        if (attribute == null) {
            throw BindingRefusals.invalid(
                    "the view computes " + name.text() + "; a rule is for an attribute of the table", name.position());
        }
        return attribute;
    }
}
