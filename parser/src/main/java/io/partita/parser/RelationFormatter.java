package io.partita.parser;

import io.partita.parser.syntax.AssignedPart;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.NestedForm;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Relation;
import io.partita.parser.syntax.Relation.Derived;
import io.partita.parser.syntax.Relation.Join;
import io.partita.parser.syntax.Relation.JoinCondition;
import io.partita.parser.syntax.Relation.JoinKind;
import io.partita.parser.syntax.Relation.Natural;
import io.partita.parser.syntax.Relation.On;
import io.partita.parser.syntax.Relation.TableReference;
import io.partita.parser.syntax.Relation.Unnested;
import io.partita.parser.syntax.Relation.Using;
import java.util.List;

/** What stands in FROM. */
final class RelationFormatter {
    private static final Dispatch<RelationFormatter, Relation> CASES = Dispatch.<RelationFormatter, Relation>over(
                    Relation.class)
            .on(TableReference.class, RelationFormatter::table)
            .on(Derived.class, RelationFormatter::derived)
            .on(Unnested.class, RelationFormatter::unnested)
            .on(Relation.Changes.class, RelationFormatter::changes)
            .on(Relation.TableFunction.class, RelationFormatter::function)
            .on(Relation.Pivot.class, RelationFormatter::pivot)
            .on(Relation.Unpivot.class, RelationFormatter::unpivot)
            .on(Join.class, RelationFormatter::join)
            .complete();

    private final Formatters formatters;
    private final SqlText sql;

    RelationFormatter(Formatters formatters) {
        this.formatters = formatters;
        this.sql = formatters.text();
    }

    /** Commas for the cross joins that can be written so, which are the last ones. */
    void from(Relation relation) {
        if (relation instanceof Join join && join.kind() == JoinKind.CROSS) {
            from(join.left());
            sql.add(", ");
            relation(join.right());
        } else {
            relation(relation);
        }
    }

    private void relation(Relation relation) {
        CASES.run(this, relation);
    }

    private void table(TableReference table) {
        sql.name(table.table());
        table.index().ifPresent(index -> sql.add(".").anyName(index));
        table.alias().ifPresent(alias -> sql.add(" AS ").name(alias));
    }

    private void changes(Relation.Changes changes) {
        sql.add("CHANGES(").name(changes.table()).add(")");
        changes.since().ifPresent(since -> {
            sql.add(" SINCE ");
            formatters.expressions().inParentheses(since);
        });
        sql.addIf(changes.follows(), " FOLLOW");
        changes.alias().ifPresent(alias -> sql.add(" AS ").name(alias));
    }

    private void function(Relation.TableFunction function) {
        formatters.calls().call(function.call());
        sql.addIf(function.ordinality(), " WITH ORDINALITY");
        function.alias().ifPresent(alias -> sql.add(" AS ").name(alias));
        sql.columns(function.columns());
    }

    private void pivot(Relation.Pivot pivot) {
        relation(pivot.input());
        sql.add(" PIVOT (").list(pivot.aggregates(), this::pivotItem).add(" FOR ");
        operand(pivot.column());
        sql.add(" IN (").list(pivot.cases(), this::pivotItem).add(")");
        sql.addIf(!pivot.keys().isEmpty(), " GROUP BY ")
                .list(pivot.keys(), formatters.expressions()::expression)
                .add(")");
        pivot.alias().ifPresent(alias -> sql.add(" AS ").name(alias));
    }

    private void unpivot(Relation.Unpivot unpivot) {
        relation(unpivot.input());
        sql.add(" UNPIVOT ")
                .addIf(unpivot.includesNulls(), "INCLUDE NULLS ")
                .add("(")
                .name(unpivot.value());
        sql.add(" FOR ")
                .name(unpivot.name())
                .add(" IN (")
                .list(unpivot.columns(), this::pivotItem)
                .add("))");
        unpivot.alias().ifPresent(alias -> sql.add(" AS ").name(alias));
    }

    private void pivotItem(Query.Output item) {
        operand(item.expression());
        item.alias().ifPresent(alias -> sql.add(" AS ").anyName(alias));
    }

    private void operand(Expression expression) {
        formatters.expressions().expression(expression, Strength.SIGN);
    }

    private void derived(Derived derived) {
        sql.addIf(derived.lateral(), "LATERAL ").add("(");
        formatters.queries().query(derived.query());
        sql.add(")");
        derived.alias().ifPresent(alias -> sql.add(" AS ").name(alias));
        sql.columns(derived.columns());
    }

    private void unnested(Unnested unnested) {
        if (unnested.ranging() == Relation.Ranging.BARE) {
            ranged(unnested.source());
        } else {
            sql.add(unnested.ranging().name());
            formatters.expressions().inParentheses(unnested.source());
        }
        unnested.alias().ifPresent(alias -> sql.add(" AS ").name(alias));
        unnested.at().ifPresent(at -> sql.add(" AT ").name(at));
    }

    /** FROM takes no call, so the calls that stand for subscripts and wildcards get their brackets back. */
    private void ranged(Expression value) {
        NestedForm form = NestedForm.of(value);
        if (value instanceof Expression.StepInto into) {
            ranged(into.base());
            subscripts(into.steps().stream().map(AssignedPart::subscript).toList());
        } else if (!(value instanceof Expression.FunctionCall call)) {
            operand(value);
        } else if (form == NestedForm.EACH_ELEMENT || form == NestedForm.EACH_MEMBER) {
            Expression reached = call.arguments().get(0);
            ranged(
                    reached instanceof Expression.ListLiteral first
                            ? first.elements().get(0)
                            : reached);
            sql.add(form == NestedForm.EACH_ELEMENT ? "[*]" : ".*");
        } else {
            ranged(call.arguments().get(0));
            subscripts(call.arguments().subList(1, call.arguments().size()));
        }
    }

    private void subscripts(List<Expression> subscripts) {
        for (Expression subscript : subscripts) {
            sql.add("[");
            operand(subscript);
            sql.add("]");
        }
    }

    private void join(Join join) {
        relation(join.left());
        boolean natural = join.condition().filter(Natural.class::isInstance).isPresent();
        sql.addIf(natural, " NATURAL")
                .addIf(join.kind() != JoinKind.INNER, " " + join.kind())
                .add(" JOIN ");
        boolean nested = join.right() instanceof Join
                || join.right() instanceof Relation.Pivot
                || join.right() instanceof Relation.Unpivot;
        sql.addIf(nested, "(");
        relation(join.right());
        sql.addIf(nested, ")");
        join.condition().ifPresent(this::condition);
    }

    private void condition(JoinCondition condition) {
        if (condition instanceof On on) {
            sql.add(" ON ");
            formatters.expressions().expression(on.condition());
        } else if (condition instanceof Using using) {
            sql.add(" USING").columns(using.columns());
        }
    }
}
