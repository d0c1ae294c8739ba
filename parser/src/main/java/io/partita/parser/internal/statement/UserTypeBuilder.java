package io.partita.parser.internal.statement;

import io.partita.parser.internal.PartitaParser;
import io.partita.parser.internal.token.Source;
import io.partita.parser.syntax.Alteration;
import io.partita.parser.syntax.Expression.StringLiteral;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement;
import java.util.List;
import java.util.Optional;
import org.antlr.v4.runtime.tree.TerminalNode;

/** The statements that define enums and domains. */
record UserTypeBuilder(Source source, Builders builders) {

    Statement create(PartitaParser.CreateTypeContext context, Position position) {
        Identifier name = builders.names().name(context.identifier());
        return context.DOMAIN() == null
                ? new Statement.CreateEnum(name, labels(context.STRING()), position)
                : new Statement.CreateDomain(
                        builders.columns().column(name, context.columnType(), context.columnConstraint()), position);
    }

    Statement alter(PartitaParser.AlterContext context, Position position) {
        List<Identifier> names = builders.names().names(context.identifier());
        PartitaParser.LabelChangeContext change = context.labelChange();
        if (context.domainChange() != null) {
            return new Statement.AlterDomain(names.get(0), change(names.get(0), context.domainChange()), position);
        } else if (change == null) {
            return new Statement.RenameType(names.get(0), names.get(1), position);
        }
        List<StringLiteral> labels = labels(change.STRING());
        return change.ADD() == null
                ? new Statement.RenameLabel(names.get(0), labels.get(0), labels.get(1), position)
                : new Statement.AddLabel(
                        names.get(0),
                        change.ifNotExists() != null,
                        labels.get(0),
                        change.BEFORE() != null,
                        labels.stream().skip(1).findFirst(),
                        position);
    }

    private List<StringLiteral> labels(List<TerminalNode> texts) {
        return texts.stream()
                .map(TerminalNode::getSymbol)
                .map(text -> new StringLiteral(LiteralBuilder.unquote(source.text(text)), source.position(text)))
                .toList();
    }

    private Alteration change(Identifier domain, PartitaParser.DomainChangeContext change) {
        Position at = source.position(change);
        List<Identifier> names = builders.names().names(change.identifier());
        if (change.DEFAULT() != null) {
            return new Alteration.SetDefault(
                    domain, Optional.ofNullable(change.arithmetic()).map(builders.expressions()::arithmetic), at);
        } else if (change.NULL() != null) {
            return new Alteration.SetNotNull(domain, change.SET() != null, at);
        }
        return switch (change.start.getType()) {
            case PartitaParser.ADD ->
                new Alteration.AddConstraint(
                        false, builders.constraints().check(names.stream().findFirst(), change.check(), change), at);
            case PartitaParser.DROP ->
                new Alteration.DropConstraint(change.ifExists() != null, Optional.of(names.get(0)), false, at);
            case PartitaParser.RENAME -> new Alteration.RenameConstraint(names.get(0), names.get(1), at);
            default -> new Alteration.ValidateConstraint(names.get(0), at);
        };
    }
}
