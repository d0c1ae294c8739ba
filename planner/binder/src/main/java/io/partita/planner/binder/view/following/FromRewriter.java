package io.partita.planner.binder.view.following;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Relation;
import io.partita.planner.binder.syntax.ColumnLabels;
import io.partita.planner.binder.view.following.TracedColumn.State;
import io.partita.planner.binder.view.following.TracedScope.Source;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.table.Named;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.ChangeSource;
import io.partita.planner.values.nested.RangedValue;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.ColumnDescription;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Rewrites FROM, and puts its sources into the scope. */
final class FromRewriter {
    /** The parser passes over the schema before the name of a table. */
    private static final Pattern SCHEMA = Pattern.compile("(?i)[\"`]?public[\"`]?\\s*\\.\\s*$");

    private final ExpressionRewriter expressions;
    private final QueryRewriter queries;
    private final FollowingViews views;
    private final TracedScope scope;
    private final ViewSketch sketch;

    FromRewriter(ExpressionRewriter expressions) {
        this.expressions = expressions;
        this.queries = expressions.queries();
        this.views = queries.views();
        this.scope = expressions.scope();
        this.sketch = expressions.sketch();
    }

    void rewrite(Relation relation) {
        if (relation instanceof Relation.TableReference reference) {
            table(reference);
        } else if (relation instanceof Relation.Join join) {
            join(join);
        } else if (relation instanceof Relation.Derived derived) {
            List<TracedColumn> columns = queries.rewrite(derived.query(), derived.lateral() ? scope : scope.outer());
            add(
                    derived.alias(),
                    "",
                    sketch.named(columns, derived.columns().stream().map(Identifier::text)),
                    derived);
        } else if (relation instanceof Relation.Unnested unnested) {
            unnested(unnested);
        } else if (relation instanceof Relation.TableFunction function) {
            function(function);
        } else if (relation instanceof Relation.Changes changes) {
            changes(changes);
        } else if (relation instanceof Relation.Pivot pivot) {
            pivot(
                    pivot.input(),
                    pivot.alias(),
                    Stream.concat(
                            Stream.concat(pivot.aggregates().stream(), pivot.cases().stream())
                                    .map(Query.Output::expression),
                            Stream.concat(Stream.of(pivot.column()), pivot.keys().stream())));
        } else if (relation instanceof Relation.Unpivot unpivot) {
            pivot(unpivot.input(), unpivot.alias(), unpivot.columns().stream().map(Query.Output::expression));
        }
    }

    private void add(Optional<Identifier> alias, String otherwise, List<TracedColumn> columns, Relation relation) {
        scope.add(new Source(alias.orElse(new Identifier(otherwise, false, relation.position())), columns, false));
    }

    private void table(Relation.TableReference reference) {
        Identifier name = reference
                .alias()
                .or(() -> reference.index().filter(this::isQualifier))
                .orElse(reference.table());
        Optional<Source> common =
                commonTable(reference.table()).filter(found -> reference.index().isEmpty());
        if (common.isPresent()) {
            scope.add(new Source(name, common.get().columns(), false));
            return;
        }
        Named named = views.find(reference.table());
        List<TracedColumn> columns = views.columns(named, sketch);
        boolean isChanged = columns.stream().anyMatch(column -> !column.keepsName() || column.isMoved());
        boolean isRenamed = rename(reference.table(), named);
        String alias = reference.alias().isPresent() ? "" : " AS " + sketch.edits.original(name.position());
        Position last = reference.index().orElse(reference.table()).position();
        if (isChanged && sketch.isPinned) {
            columns = pin(reference.table().position(), columns);
            sketch.edits.append(last, ")" + alias);
        } else if (isRenamed || (isChanged && reference.index().isPresent())) {
            sketch.edits.append(last, alias);
        }
        scope.add(new Source(name, columns, named instanceof SqlTable), named != null);
    }

    /** An index without an alias goes by its own name in a join, and by that of its table alone. */
    private boolean isQualifier(Identifier index) {
        return Pattern.compile("(?i)(?<!\\w)" + Pattern.quote(index.text()) + "[\"`]?\\s*\\.")
                .matcher(sketch.edits.original())
                .find();
    }

    private Optional<Source> commonTable(Identifier name) {
        return queries.commonTables().stream()
                .filter(table -> table.isNamed(name))
                .findFirst();
    }

    /** Writes the new name of a table, and returns whether it has one. */
    private boolean rename(Identifier written, @Nullable Named named) {
        String name = views.newName(named);
        if (name != null) {
            sketch.edits.replace(written.position(), RuleText.ofName(name));
            if (commonTable(new Identifier(name, false, Position.NONE)).isPresent()) {
                sketch.fault = "its common table " + name + " hides the table that was renamed to that name";
            }
        }
        return name != null;
    }

    /** Begins a subquery that shows the former columns of a table, and returns them. */
    private List<TracedColumn> pin(Position table, List<TracedColumn> columns) {
        List<TracedColumn> former =
                columns.stream().filter(column -> !column.isAdded()).toList();
        String items = former.stream()
                .filter(column -> !column.isDropped())
                .map(column -> RuleText.ofName(column.after().text())
                        + (column.isRenamed()
                                ? " AS " + RuleText.ofName(column.before().text(), sketch.dialect)
                                : ""))
                .collect(Collectors.joining(", "));
        Matcher schema = SCHEMA.matcher(sketch.edits.original()).region(0, table.offset());
        int begin = schema.find() ? schema.start() : table.offset();
        sketch.edits.replace(begin, begin, "(SELECT " + items + " FROM ");
        return former.stream()
                .map(column -> column.isDropped() ? column : TracedColumn.fixed(column.before()))
                .toList();
    }

    private void join(Relation.Join join) {
        int begin = scope.stars().size();
        Set<String> shared = new LinkedHashSet<>();
        rewrite(join.left());
        List<TracedColumn> left = scope.columns();
        rewrite(join.right());
        List<TracedColumn> both = scope.columns();
        Relation.JoinCondition condition = join.condition().orElse(null);
        if (condition instanceof Relation.On on) {
            expressions.rewrite(on.condition());
        } else if (condition instanceof Relation.Using using) {
            using.columns().forEach(name -> shared.add(name.text()));
        } else if (condition instanceof Relation.Natural) {
            for (State state : State.values()) {
                TracedColumn.labels(left, state).stream()
                        .filter(TracedColumn.labels(both.subList(left.size(), both.size()), state)::contains)
                        .forEach(shared::add);
            }
        }
        shared.forEach(this::share);
        scope.stars().merge(begin, shared, sketch.dialect.has(Meaning.COLUMN_LISTS));
    }

    private void share(String name) {
        scope.merge(name);
        scope.columns().stream()
                .filter(column -> name.equalsIgnoreCase(column.text(State.BEFORE))
                        || name.equalsIgnoreCase(column.text(State.AFTER)))
                .forEach(sketch::useByName);
    }

    private void unnested(Relation.Unnested unnested) {
        expressions.rewrite(unnested.source());
        String name = unnested.alias()
                .map(Identifier::text)
                .orElseGet(() -> unnested.source() instanceof Expression.PathExpression path
                        ? ColumnLabels.of(path)
                        : RangedValue.UNNAMED);
        if (unnested.alias().isEmpty() && sketch.edits.touch(unnested.source().position())) {
            sketch.edits.append(unnested.source().position(), " AS " + RuleText.ofName(name));
            sketch.needsPinning |= unnested.ranging() == Relation.Ranging.UNNEST;
        }
        add(
                unnested.alias(),
                name,
                fixed(Stream.concat(Stream.of(name), unnested.at().map(Identifier::text).stream())),
                unnested);
    }

    private void function(Relation.TableFunction function) {
        expressions.rewrite(function.call());
        String name = function.alias().orElse(function.call().name()).text();
        List<TracedColumn> own = fixed(function.ordinality() ? Stream.of(name, "ordinality") : Stream.of(name));
        add(
                function.alias(),
                name,
                sketch.named(own, function.columns().stream().map(Identifier::text)),
                function);
    }

    private void changes(Relation.Changes changes) {
        Named named = views.find(changes.table());
        rename(changes.table(), named);
        sketch.readsChanges |= views.isChanged(named);
        add(changes.alias(), "changes", fixed(ChangeSource.COLUMNS.stream().map(ColumnDescription::label)), changes);
    }

    /** PIVOT and UNPIVOT read every column of their input, and turn names into values. */
    private void pivot(Relation input, Optional<Identifier> alias, Stream<Expression> operands) {
        ExpressionRewriter ofInput = new ExpressionRewriter(sketch, queries, new TracedScope(scope.outer()), List.of());
        new FromRewriter(ofInput).rewrite(input);
        operands.forEach(ofInput::rewrite);
        ofInput.scope().columns().forEach(sketch::use);
        sketch.needsPinning = true;
        add(alias, "", List.of(), input);
    }

    private static List<TracedColumn> fixed(Stream<String> labels) {
        return labels.map(TracedColumn::fixed).toList();
    }
}
