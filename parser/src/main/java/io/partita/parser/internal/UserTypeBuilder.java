package io.partita.parser.internal;

import io.partita.parser.syntax.Expression.StringLiteral;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement;
import java.util.List;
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
        if (change == null) {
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
}
