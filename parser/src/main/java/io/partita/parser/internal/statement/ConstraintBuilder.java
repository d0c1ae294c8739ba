package io.partita.parser.internal.statement;

import io.partita.parser.internal.PartitaParser;
import io.partita.parser.internal.token.Source;
import io.partita.parser.syntax.ConstraintClause;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.tree.TerminalNode;
import org.jspecify.annotations.Nullable;

/** Constraints of tables and columns. */
final class ConstraintBuilder {
    private final Source source;
    private final Builders builders;

    ConstraintBuilder(Source source, Builders builders) {
        this.source = source;
        this.builders = builders;
    }

    ConstraintClause ofTable(PartitaParser.TableConstraintContext context) {
        Optional<Identifier> name = Optional.ofNullable(
                        context.name != null || context.UNIQUE() == null ? context.name : context.index)
                .map(builders.names()::name);
        if (context.check() != null) {
            return check(name, context.check(), context);
        } else if (context.references() != null) {
            return references(name, builders.names().columns(context.columnNames()), context.references(), context);
        }
        context.indexMethod().forEach(builders.indexes()::checkMethod);
        List<Identifier> columns =
                context.indexColumns().indexColumn().stream().map(this::column).toList();
        return clause(
                name,
                context.UNIQUE() == null
                        ? new ConstraintClause.Primary(columns)
                        : new ConstraintClause.Unique(
                                columns,
                                nullsAreEqual(context.uniqueNulls()),
                                context.columnNames() == null
                                        ? List.of()
                                        : context.columnNames().identifier().stream()
                                                .map(builders.names()::name)
                                                .toList()),
                context.constraintState(),
                context);
    }

    private Identifier column(PartitaParser.IndexColumnContext context) {
        Statement.IndexColumn column = builders.indexes().column(context);
        if (column.value() instanceof Expression.PathExpression path
                && path.steps().isEmpty()
                && column.type().isEmpty()
                && column.key().isEmpty()) {
            return path.root();
        }
        throw source.failure(
                context.start, "a key has only names of columns; CREATE UNIQUE INDEX also takes expressions");
    }

    /** The constraint that a clause of a column is, if it is one. A PRIMARY KEY is one only if it has a name. */
    Optional<ConstraintClause> ofColumn(Identifier column, PartitaParser.ColumnConstraintContext context) {
        ParserRuleContext declaration = context.getParent();
        Optional<Identifier> name = context.CONSTRAINT() == null
                ? Optional.empty()
                : Optional.of(builders.names().name(context.identifier()));
        if (context.check() != null) {
            return Optional.of(check(name, context.check(), context));
        } else if (context.references() != null) {
            return Optional.of(references(name, List.of(column), context.references(), declaration));
        } else if (context.UNIQUE() != null) {
            return Optional.of(clause(
                    name,
                    new ConstraintClause.Unique(List.of(column), nullsAreEqual(context.uniqueNulls())),
                    context.constraintState(),
                    declaration));
        }
        return name.filter(
                        unused -> context.keyRole() != null && context.keyRole().PRIMARY() != null)
                .map(unused -> clause(name, new ConstraintClause.Primary(List.of(column)), List.of(), declaration));
    }

    ConstraintClause check(Optional<Identifier> name, PartitaParser.CheckContext check, ParserRuleContext whole) {
        return clause(
                name,
                new ConstraintClause.Check(builders.expressions().parenthesized(check.parenthesized())),
                check.constraintState(),
                whole);
    }

    private ConstraintClause references(
            Optional<Identifier> name,
            List<Identifier> columns,
            PartitaParser.ReferencesContext context,
            ParserRuleContext whole) {
        if (context.identifier(1) != null
                && !source.text(context.identifier(1).start).equalsIgnoreCase("SIMPLE")) {
            throw source.unsupported(context.MATCH().getSymbol(), "only MATCH SIMPLE and MATCH FULL are supported");
        }
        Map<Integer, ConstraintClause.Action> actions = new HashMap<>();
        for (int i = 1; i < context.getChildCount(); i++) {
            if (context.getChild(i) instanceof PartitaParser.ReferentialActionContext action
                    && actions.put(
                                    ((TerminalNode) context.getChild(i - 1))
                                            .getSymbol()
                                            .getType(),
                                    action(action))
                            != null) {
                throw source.failure(action.start, "write ON DELETE and ON UPDATE at most once each");
            }
        }
        ConstraintClause.Rule rule = new ConstraintClause.References(
                columns,
                builders.names().name(context.identifier(0)),
                builders.names().optionalColumns(context.columnNames()),
                context.FULL() != null && columns.size() > 1,
                actions.getOrDefault(PartitaParser.DELETE, ConstraintClause.Action.NO_ACTION),
                actions.getOrDefault(PartitaParser.UPDATE, ConstraintClause.Action.NO_ACTION));
        return clause(name, rule, context.constraintState(), whole);
    }

    private static ConstraintClause.Action action(PartitaParser.ReferentialActionContext context) {
        return switch (context.stop.getType()) {
            case PartitaParser.CASCADE -> ConstraintClause.Action.CASCADE;
            case PartitaParser.RESTRICT -> ConstraintClause.Action.RESTRICT;
            case PartitaParser.NULL -> ConstraintClause.Action.SET_NULL;
            case PartitaParser.DEFAULT -> ConstraintClause.Action.SET_DEFAULT;
            default -> ConstraintClause.Action.NO_ACTION;
        };
    }

    static boolean nullsAreEqual(PartitaParser.@Nullable UniqueNullsContext context) {
        return context != null && context.NOT() != null;
    }

    ConstraintClause.Timing timing(List<PartitaParser.ConstraintStateContext> states) {
        boolean isDeferred = states.stream().anyMatch(state -> state.DEFERRED() != null);
        for (PartitaParser.ConstraintStateContext state : states) {
            if (isDeferred && (state.IMMEDIATE() != null || (state.NOT() != null && state.DEFERRABLE() != null))) {
                throw source.failure(state.start, "this contradicts INITIALLY DEFERRED; leave one of the two out");
            }
        }
        if (isDeferred) {
            return ConstraintClause.Timing.INITIALLY_DEFERRED;
        }
        return states.stream().anyMatch(state -> state.DEFERRABLE() != null && state.NOT() == null)
                ? ConstraintClause.Timing.INITIALLY_IMMEDIATE
                : ConstraintClause.Timing.NOT_DEFERRABLE;
    }

    private ConstraintClause clause(
            Optional<Identifier> name,
            ConstraintClause.Rule rule,
            List<PartitaParser.ConstraintStateContext> states,
            ParserRuleContext whole) {
        return new ConstraintClause(
                name,
                rule,
                states.stream().noneMatch(state -> state.NOT() != null && state.ENFORCED() != null),
                states.stream().noneMatch(state -> state.VALID() != null),
                timing(states),
                source.position(whole));
    }
}
