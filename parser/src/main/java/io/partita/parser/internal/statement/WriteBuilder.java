package io.partita.parser.internal.statement;

import io.partita.parser.internal.PartitaParser;
import io.partita.parser.internal.diagnosis.ExpectationNames;
import io.partita.parser.internal.token.Source;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Hint;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Query.Values;
import io.partita.parser.syntax.Relation;
import io.partita.parser.syntax.Statement;
import io.partita.parser.syntax.Statement.ConflictOf;
import io.partita.parser.syntax.Statement.Delete;
import io.partita.parser.syntax.Statement.DoNothing;
import io.partita.parser.syntax.Statement.DoReplace;
import io.partita.parser.syntax.Statement.DoUpdate;
import io.partita.parser.syntax.Statement.Insert;
import io.partita.parser.syntax.Statement.InsertKind;
import io.partita.parser.syntax.Statement.InsertQuery;
import io.partita.parser.syntax.Statement.InsertRows;
import io.partita.parser.syntax.Statement.InsertSource;
import io.partita.parser.syntax.Statement.InsertValue;
import io.partita.parser.syntax.Statement.OnConflict;
import io.partita.parser.syntax.Statement.RemoveClause;
import io.partita.parser.syntax.Statement.Returning;
import io.partita.parser.syntax.Statement.ReturningImage;
import io.partita.parser.syntax.Statement.SetClause;
import io.partita.parser.syntax.Statement.Truncate;
import io.partita.parser.syntax.Statement.Update;
import io.partita.parser.syntax.Statement.UpdateClause;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The statements that write items. */
final class WriteBuilder {
    private final Source source;
    private final Builders builders;

    WriteBuilder(Source source, Builders builders) {
        this.source = source;
        this.builders = builders;
    }

    Statement write(PartitaParser.WriteContext context) {
        List<Query.CommonTable> with = context.commonTable().stream()
                .map(builders.queries()::commonTable)
                .map(table -> context.RECURSIVE() == null || table.query().body() instanceof Query.Effect
                        ? table
                        : recursive(table))
                .toList();
        Statement write = context.insert() != null
                ? insert(context.insert())
                : context.update() != null
                        ? update(context.update())
                        : context.delete() != null ? delete(context.delete()) : merge(context.merge());
        return with.isEmpty() ? write : new Statement.WriteWith(with, write, source.position(context));
    }

    /** The write that a common table is. */
    Query inner(PartitaParser.CommonTableContext table) {
        Statement write = table.insert() != null
                ? insert(table.insert())
                : table.update() != null ? update(table.update()) : delete(table.delete());
        return Query.of(new Query.Effect(write, write.position()));
    }

    /** The common tables of a write are plain ones, so each gets a WITH RECURSIVE of its own. */
    private static Query.CommonTable recursive(Query.CommonTable table) {
        Position at = table.position();
        Query.QueryBody all = ImpliedQueries.columns(List.of(), ImpliedQueries.table(table.name()))
                .body();
        return new Query.CommonTable(
                table.name(),
                List.of(),
                new Query(List.of(table), true, all, List.of(), Optional.empty(), Optional.empty(), at),
                table.materialized(),
                at);
    }

    private Insert insert(PartitaParser.InsertContext context) {
        Identifier table = table(context.writtenTable());
        Optional<Identifier> alias = Optional.ofNullable(context.identifier()).map(builders.names()::name);
        return within(
                alias.orElse(table),
                () -> new Insert(
                        InsertKind.valueOf(ExpectationNames.word(context.start.getType())),
                        builders.queries().hints(context.hints()),
                        table,
                        alias,
                        source(context.insertSource()),
                        context.insertSource().OVERRIDING() != null,
                        Optional.ofNullable(context.onConflict())
                                .map(this::onConflict)
                                .or(() -> Optional.ofNullable(context.IGNORE())
                                        .map(word -> new DoNothing(source.position(word.getSymbol())))),
                        Optional.ofNullable(context.returning()).map(this::returning),
                        source.position(context)));
    }

    private InsertSource source(PartitaParser.InsertSourceContext context) {
        if (context.expression() != null) {
            return new InsertValue(builders.expressions().expression(context.expression()), source.position(context));
        }
        Position position = source.position(context);
        return context.query() == null ? defaults(position) : source(context.columnNames(), context.query(), position);
    }

    private InsertSource source(
            PartitaParser.@Nullable ColumnNamesContext listed, PartitaParser.QueryContext rows, Position position) {
        List<Identifier> columns = builders.names().optionalColumns(listed);
        Query query = builders.queries().query(rows);
        boolean plain = query.with().isEmpty()
                && query.orderBy().isEmpty()
                && query.limit().isEmpty()
                && query.offset().isEmpty();
        return plain && query.body() instanceof Values values
                ? new InsertRows(columns, values.rows(), position)
                : new InsertQuery(columns, query, position);
    }

    private static InsertRows defaults(Position position) {
        return new InsertRows(List.of(), List.of(new Expression.RowValue(List.of(), position)), position);
    }

    private OnConflict onConflict(PartitaParser.OnConflictContext context) {
        OnConflict action = conflictAction(context);
        if (context.identifier() != null) {
            return new Statement.ConflictOn(
                    builders.names().name(context.identifier()), action, source.position(context));
        }
        return context.parenthesized() == null
                ? action
                : new ConflictOf(
                        builders.expressions().separated(context.parenthesized(), 1),
                        builders.queries().where(context.where(0) == context.changed ? null : context.where(0)),
                        action,
                        source.position(context));
    }

    private OnConflict conflictAction(PartitaParser.OnConflictContext context) {
        if (context.NOTHING() != null) {
            return new DoNothing(source.position(context));
        }
        if (context.REPLACE() != null) {
            return new DoReplace(source.position(context));
        }
        return new DoUpdate(
                assignments(context.assignments()),
                builders.queries().where(context.changed),
                source.position(context));
    }

    private List<SetClause> assignments(PartitaParser.@Nullable AssignmentsContext context) {
        return context == null
                ? List.of()
                : context.assignment().stream().flatMap(this::assignments).toList();
    }

    private Statement merge(PartitaParser.MergeContext context) {
        Identifier table = table(context.writtenTable());
        List<Hint> hints = builders.queries().hints(context.hints());
        Position position = source.position(context);
        if (context.query() != null) {
            OnConflict action = new Statement.DoOverwrite(position);
            return new Insert(
                    InsertKind.INSERT,
                    hints,
                    table,
                    Optional.empty(),
                    source(context.listed, context.query(), position),
                    false,
                    Optional.of(
                            context.key == null
                                    ? action
                                    : new ConflictOf(
                                            builders.names().columns(context.key).stream()
                                                    .map(ImpliedQueries::column)
                                                    .toList(),
                                            Optional.empty(),
                                            action,
                                            position)),
                    Optional.empty(),
                    position);
        }
        Optional<Identifier> alias = builders.relations().alias(context.tableAlias());
        PartitaParser.ExpressionContext on = mergeCondition(context);
        return within(
                alias.orElse(table),
                () -> new Statement.Merge(
                        hints,
                        table,
                        alias,
                        mergeSource(context, on),
                        builders.expressions().expression(on),
                        context.mergeClause().stream().map(this::mergeClause).toList(),
                        position));
    }

    private PartitaParser.ExpressionContext mergeCondition(PartitaParser.MergeContext context) {
        if (context.expression() != null) {
            return context.expression();
        }
        PartitaParser.JoinContext join = context.join(context.join().size() - 1);
        if (join.getChild(join.getChildCount() - 1) instanceof PartitaParser.JoinConditionContext last
                && last.expression() != null) {
            return last.expression();
        }
        throw source.failure(context.mergeClause(0).start, "this MERGE has no condition; expected ON");
    }

    private Relation mergeSource(PartitaParser.MergeContext context, PartitaParser.ExpressionContext on) {
        JoinChain joins = builders.relations()
                .chain(builders.relations().primary(context.relationPrimary()), context.relationPrimary().start);
        for (PartitaParser.JoinContext join : context.join()) {
            joins.add(
                    join,
                    join.joinCondition().stream()
                            .filter(condition -> !on.equals(condition.expression()))
                            .toList());
        }
        return joins.relation();
    }

    private Statement.MergeClause mergeClause(PartitaParser.MergeClauseContext context) {
        Statement.MergeAction action = context.UPDATE() != null
                ? Statement.MergeAction.UPDATE
                : context.DELETE() != null
                        ? Statement.MergeAction.DELETE
                        : context.INSERT() != null ? Statement.MergeAction.INSERT : Statement.MergeAction.NOTHING;
        boolean matched = context.NOT() == null;
        if (action != Statement.MergeAction.NOTHING && matched == (action == Statement.MergeAction.INSERT)) {
            throw source.failure(
                    context.THEN().getSymbol(),
                    "WHEN MATCHED takes UPDATE or DELETE, and WHEN NOT MATCHED takes INSERT");
        }
        Position position = source.position(context);
        return new Statement.MergeClause(
                matched,
                Optional.ofNullable(context.expression()).map(builders.expressions()::expression),
                action,
                assignments(context.assignments()),
                Optional.ofNullable(context.row())
                        .map(row -> new InsertRows(
                                builders.names().optionalColumns(context.columnNames()),
                                List.of(builders.queries().row(row)),
                                position))
                        .or(() -> Optional.ofNullable(context.DEFAULT()).map(word -> defaults(position))),
                position);
    }

    private Update update(PartitaParser.UpdateContext context) {
        Identifier table = table(context.writtenTable());
        Optional<Identifier> alias = builders.relations().alias(context.tableAlias());
        return within(
                alias.orElse(table),
                () -> new Update(
                        builders.queries().hints(context.hints()),
                        table,
                        alias,
                        clauses(context.updateClause()),
                        Optional.ofNullable(context.from()).map(builders.relations()::from),
                        builders.queries().where(context.where()),
                        Optional.ofNullable(context.returning()).map(this::returning),
                        source.position(context)));
    }

    private List<UpdateClause> clauses(List<PartitaParser.UpdateClauseContext> contexts) {
        List<UpdateClause> clauses = new ArrayList<>();
        for (PartitaParser.UpdateClauseContext context : contexts) {
            clauses.addAll(assignments(context.assignments()));
            context.removal().forEach(removal -> clauses.add(removal(removal)));
        }
        return clauses;
    }

    /** Only a value can carry computed subscripts, so their removal is an assignment of MISSING. */
    private UpdateClause removal(PartitaParser.RemovalContext context) {
        Expression.PathExpression path = builders.names().path(context.path());
        Position at = source.position(context);
        return context.subscript().isEmpty()
                ? new RemoveClause(path, at)
                : new SetClause(
                        path,
                        builders.expressions().assigned(context.subscript(), new Expression.MissingLiteral(at)),
                        at);
    }

    /** {@code a = 1}, or {@code (a, b) = (1, 2)}, which is one for each path. */
    private Stream<SetClause> assignments(PartitaParser.AssignmentContext context) {
        if (context.expression() != null) {
            Expression value = builders.expressions()
                    .assigned(context.subscript(), builders.expressions().expression(context.expression()));
            return Stream.of(new SetClause(builders.names().path(context.path(0)), value, source.position(context)));
        }
        List<Expression> values = context.query() == null
                ? builders.expressions().separated(context.parenthesized(), 1)
                : values(
                        builders.queries().query(context.query()),
                        context.path().size());
        if (values.size() != context.path().size()) {
            throw source.failure(
                    context.query() == null ? context.parenthesized().start : context.query().start,
                    context.path().size() + " attributes are set, but there are " + values.size() + " values");
        }
        return IntStream.range(0, values.size())
                .mapToObj(i ->
                        new SetClause(builders.names().path(context.path(i)), values.get(i), source.position(context)));
    }

    /** The values of {@code SET (a, b) = (SELECT …)}. */
    private static List<Expression> values(Query row, int assigned) {
        return ImpliedQueries.values(
                row,
                row.body() instanceof Query.Select select
                                && select.items().stream().allMatch(Query.Output.class::isInstance)
                        ? select.items().size()
                        : assigned);
    }

    private Delete delete(PartitaParser.DeleteContext context) {
        Identifier table = table(context.writtenTable());
        Optional<Identifier> alias = builders.relations().alias(context.tableAlias());
        return within(
                alias.orElse(table),
                () -> new Delete(
                        builders.queries().hints(context.hints()),
                        table,
                        alias,
                        Optional.ofNullable(context.using()).map(builders.relations()::from),
                        builders.queries().where(context.where()),
                        Optional.ofNullable(context.returning()).map(this::returning),
                        source.position(context)));
    }

    Truncate truncate(PartitaParser.TruncateContext context) {
        return new Truncate(
                builders.names().names(context.identifier()),
                context.RESTART() != null,
                DefinitionBuilder.dependents(context.dependents()) == Statement.Dependents.CASCADE,
                source.position(context));
    }

    private Returning returning(PartitaParser.ReturningContext context) {
        Optional<ReturningImage> image = Optional.empty();
        if (context.OLD() != null) {
            image = Optional.of(context.ALL() != null ? ReturningImage.ALL_OLD : ReturningImage.MODIFIED_OLD);
        } else if (context.NEW() != null) {
            image = Optional.of(context.ALL() != null ? ReturningImage.ALL_NEW : ReturningImage.MODIFIED_NEW);
        }
        return new Returning(image, builders.queries().items(context.selectItems()), source.position(context));
    }

    private Identifier table(PartitaParser.WrittenTableContext context) {
        if (context.DOT() != null) {
            throw source.failure(
                    source.position(context), "This operation is not supported on an index; name the table alone");
        }
        return builders.names().name(context.identifier());
    }

    private <T> T within(Identifier target, Supplier<T> building) {
        VisibleTables scope = new VisibleTables(null);
        scope.add(target);
        return builders.queries().within(scope, building);
    }
}
