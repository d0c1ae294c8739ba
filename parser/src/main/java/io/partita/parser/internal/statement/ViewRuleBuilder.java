package io.partita.parser.internal.statement;

import io.partita.parser.internal.PartitaParser;
import io.partita.parser.internal.token.Source;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement;
import io.partita.parser.syntax.TypeName;
import io.partita.parser.syntax.ViewRules;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The rules of a view, and the statements that check them. */
record ViewRuleBuilder(Source source, Builders builders) {
    ViewRules rules(PartitaParser.ViewRulesContext context) {
        return new ViewRules(context.viewRule().stream().flatMap(this::rule).toList(), source.position(context));
    }

    private Stream<ViewRules.Rule> rule(PartitaParser.ViewRuleContext context) {
        Position position = source.position(context);
        if (context.RULE_CHECK() != null) {
            return Stream.of(new ViewRules.Condition(expression(context.expression(0)), position));
        }
        Identifier attribute = builders.names().name(context.identifier());
        if (context.UNEXPLAINED() != null) {
            return Stream.of(new ViewRules.Unexplained(attribute, position));
        } else if (context.EQUAL() != null) {
            return Stream.of(new ViewRules.Equation(
                    attribute,
                    expression(context.expression(0)),
                    Optional.ofNullable(context.expression(1)).map(this::expression),
                    isRelied(context),
                    position));
        }
        return Stream.concat(
                type(context).map(type -> new ViewRules.Typed(attribute, type, position)),
                context.rulePart().stream()
                        .map(part -> new ViewRules.Given(
                                attribute, purpose(part), expression(part.expression()), position)));
    }

    private boolean isRelied(PartitaParser.ViewRuleContext context) {
        if (context.rely != null && !context.rely.getText().equalsIgnoreCase("RELY")) {
            throw source.failure(
                    context.rely, "a rule ends here, or with the word RELY; put a comma before the next rule");
        }
        return context.rely != null;
    }

    private Stream<TypeName> type(PartitaParser.ViewRuleContext context) {
        return context.ANY() != null
                ? Stream.of(new TypeName("ANY", List.of(), source.position(context)))
                : Stream.ofNullable(context.typeName()).map(builders.names()::type);
    }

    private static ViewRules.Purpose purpose(PartitaParser.RulePartContext part) {
        if (part.DEFAULT() != null) {
            return ViewRules.Purpose.DEFAULT;
        }
        return part.UPDATE() != null ? ViewRules.Purpose.ON_UPDATE : ViewRules.Purpose.STORED_AS;
    }

    private Expression expression(PartitaParser.ExpressionContext context) {
        return builders.expressions().expression(context);
    }

    Statement check(PartitaParser.CheckTableContext context) {
        Identifier name = builders.names().name(context.identifier());
        return context.VIEW() == null
                ? new Statement.CheckTable(name, source.position(context))
                : new Statement.CheckView(
                        false,
                        builders.queries().hints(context.hints()),
                        name,
                        builders.queries().where(context.where()),
                        source.position(context));
    }

    Statement repair(PartitaParser.RepairContext context) {
        return new Statement.CheckView(
                true,
                builders.queries().hints(context.hints()),
                builders.names().name(context.identifier()),
                builders.queries().where(context.where()),
                source.position(context));
    }
}
