package io.partita.planner.binder.view.following;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.NameStep;
import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Operands;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Query;
import io.partita.planner.binder.expression.UnitArguments;
import io.partita.planner.binder.syntax.ColumnLabels;
import io.partita.planner.binder.view.following.TracedColumn.State;
import io.partita.planner.binder.view.following.TracedScope.Meaning;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.values.type.ColumnDescription;
import java.util.List;

/**
 * Rewrites the names in the expressions of one SELECT.
 *
 * @param outputs the columns of the SELECT, in the clauses that may name them; otherwise empty
 */
record ExpressionRewriter(ViewSketch sketch, QueryRewriter queries, TracedScope scope, List<TracedColumn> outputs) {
    ExpressionRewriter seeing(List<TracedColumn> columns) {
        return new ExpressionRewriter(sketch, queries, scope, columns);
    }

    void rewrite(Expression expression) {
        if (expression instanceof PathExpression path) {
            noteMembers(path.steps());
            rewritePath(path);
        } else if (expression instanceof Expression.StepInto step) {
            noteMembers(step.steps());
        } else if (expression instanceof Expression.Exists exists) {
            queries.rewrite(exists.query(), scope);
        } else if (expression instanceof Expression.InQuery in) {
            sketch.useByPlace(queries.rewrite(in.query(), scope));
        } else if (expression instanceof Expression.Quantified quantified) {
            sketch.useByPlace(queries.rewrite(quantified.query(), scope));
        } else if (expression instanceof Expression.ScalarSubquery subquery) {
            sketch.useByPlace(queries.rewrite(subquery.query(), scope));
        }
        List<Expression> units =
                expression instanceof Expression.FunctionCall call ? UnitArguments.of(call) : List.of();
        Operands.of(expression).stream()
                .filter(operand -> !units.contains(operand))
                .forEach(this::rewrite);
    }

    private void noteMembers(List<Expression.PathStep> steps) {
        steps.stream().filter(NameStep.class::isInstance).forEach(step -> sketch.members.add(((NameStep) step).name()));
    }

    /** Rewrites an item of SELECT, and returns its column. It gets an alias if its label would change. */
    TracedColumn rewriteOutput(Query.Output output) {
        rewrite(output.expression());
        String label = ColumnLabels.alias(output, sketch.dialect)
                .map(Identifier::text)
                .orElseGet(() -> label(output.expression()));
        if (output.alias().isEmpty() && sketch.edits.touch(output.position())) {
            sketch.edits.append(output.position(), " AS " + RuleText.ofName(label, sketch.dialect));
        }
        return TracedColumn.fixed(label);
    }

    private String label(Expression expression) {
        if (!(expression instanceof PathExpression path)) {
            return ColumnDescription.labelOf(sketch.edits.original(expression.position()));
        }
        return meanings(path, State.BEFORE).stream()
                .filter(meaning -> meaning.column() != null && path.steps().size() == (meaning.isQualified() ? 1 : 0))
                .findFirst()
                .map(meaning -> meaning.column().before().text())
                .orElseGet(() -> ColumnLabels.of(path));
    }

    /** Rewrites a term of ORDER BY or DISTINCT ON, where a number or a bare label means a column of the result. */
    void rewriteTerm(Expression term) {
        if (term instanceof Expression.NumberLiteral number) {
            sketch.useByPlace(outputs.stream()
                    .limit(Math.max(0, number.value().intValue()))
                    .toList());
        } else if (term instanceof PathExpression path
                && path.steps().isEmpty()
                && isOutput(path.root(), State.BEFORE)) {
            TracedColumn column =
                    TracedColumn.find(outputs, path.root(), State.BEFORE).orElseThrow();
            sketch.use(column);
            Identifier name = column.isRenamed() ? identifier(column.after().text()) : path.root();
            if (column.isRenamed()) {
                sketch.edits.replace(path.root().position(), RuleText.ofName(name.text()));
            }
            sketch.needsPinning |= outputs.stream()
                    .anyMatch(other -> !other.equals(column) && name.text().equalsIgnoreCase(other.text(State.AFTER)));
        } else {
            rewrite(term);
        }
    }

    private void rewritePath(PathExpression path) {
        List<Meaning> before = meanings(path, State.BEFORE);
        Meaning meaning = before.size() == 1 ? before.get(0) : null;
        if (meaning != null && meaning.column() != null) {
            sketch.use(meaning.column());
            if (!meaning.column().isDropped()) {
                follow(path, meaning);
            }
            return;
        }
        boolean isRow = meaning != null && !meaning.isQualified();
        if (isRow) {
            meaning.source().columns().stream()
                    .filter(column -> !column.isAdded())
                    .forEach(sketch::useByName);
        }
        if (before.isEmpty() && !isOutput(path.root(), State.BEFORE)) {
            sketch.unknown.add(path.root().text());
        }
        // An unknown name may come to mean a new column. No column may take the place of a row or an alias.
        boolean isAlias =
                before.isEmpty() && !sketch.unknown.contains(path.root().text());
        sketch.needsPinning |= (isRow || isAlias || before.size() > 1) && !before.equals(meanings(path, State.AFTER));
    }

    /** Writes the column's new name, after that of its source if the name alone would mean something else. */
    private void follow(PathExpression path, Meaning meaning) {
        TracedColumn column = meaning.column();
        if (column.keepsName() && meanings(path, State.AFTER).equals(List.of(meaning))) {
            return;
        }
        Identifier name = identifier(column.after().text());
        String written = RuleText.ofName(name.text());
        Identifier source = meaning.source().name();
        if (!meaning.isQualified()
                && !isOutput(name, State.AFTER)
                && meanings(new PathExpression(name, path.steps(), path.position()), State.AFTER)
                        .equals(List.of(meaning))) {
            sketch.edits.replace(path.root().position(), written);
        } else if (source.text().isEmpty()
                || !meanings(
                                new PathExpression(source, List.of(new NameStep(name, Position.NONE)), Position.NONE),
                                State.AFTER)
                        .equals(List.of(new Meaning(meaning.source(), column, true)))) {
            sketch.needsPinning = true;
        } else if (meaning.isQualified()) {
            Position step = TracedScope.firstStep(path).position();
            boolean isText = sketch.edits.original(step).startsWith("'");
            sketch.edits.replace(step, isText ? "'" + name.text().replace("'", "''") + "'" : written);
        } else {
            sketch.edits.replace(path.root().position(), RuleText.ofName(source.text()) + "." + written);
        }
    }

    private boolean isOutput(Identifier name, State state) {
        return TracedColumn.find(outputs, name, state).isPresent();
    }

    private List<Meaning> meanings(PathExpression path, State state) {
        return scope.resolve(path, state, sketch.jsonHasArrows());
    }

    /** A name as it is read back from the new text. */
    private static Identifier identifier(String name) {
        return new Identifier(name, !RuleText.ofName(name).equals(name), Position.NONE);
    }
}
