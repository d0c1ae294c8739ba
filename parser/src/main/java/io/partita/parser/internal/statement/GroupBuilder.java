package io.partita.parser.internal.statement;

import io.partita.parser.internal.PartitaParser;
import io.partita.parser.internal.token.Source;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.RowValue;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Query.GroupItem;
import io.partita.parser.syntax.Query.GroupKeys;
import io.partita.parser.syntax.Query.GroupingSets;
import io.partita.parser.syntax.Query.Rollup;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What stands in GROUP BY. */
final class GroupBuilder {
    private final Source source;
    private final Builders builders;

    GroupBuilder(Source source, Builders builders) {
        this.source = source;
        this.builders = builders;
    }

    List<GroupItem> items(PartitaParser.GroupByContext context) {
        return Stream.concat(
                        context.groupItem().stream().map(this::item),
                        Stream.ofNullable(context.identifier())
                                .map(name -> new Query.GroupAs(visible(name), source.position(name))))
                .toList();
    }

    private GroupItem item(PartitaParser.GroupItemContext context) {
        if (context.KEY_AS() != null) {
            return new Query.NamedKey(
                    builders.expressions().expression(context.expression()),
                    visible(context.identifier()),
                    source.position(context));
        } else if (context.rollup() != null) {
            return rollup(context.rollup());
        } else if (context.GROUPING() != null) {
            return new GroupingSets(
                    context.groupingSet().stream().map(this::set).toList(), source.position(context));
        }
        return keys(context.expression(), source.position(context));
    }

    private GroupKeys keys(PartitaParser.@Nullable ExpressionContext context, Position position) {
        if (context == null) {
            return new GroupKeys(List.of(), position);
        }
        Expression key = builders.expressions().expression(context);
        return new GroupKeys(key instanceof RowValue row ? row.elements() : List.of(key), position);
    }

    private Rollup rollup(PartitaParser.RollupContext context) {
        List<Expression> elements = context.query() == null
                ? builders.expressions().separated(context, 2)
                : List.of(builders.calls().onlyQuery(context.query()));
        return new Rollup(context.CUBE() != null, elements, source.position(context));
    }

    private GroupItem set(PartitaParser.GroupingSetContext context) {
        return context.rollup() == null
                ? keys(context.expression(), source.position(context))
                : rollup(context.rollup());
    }

    private Identifier visible(PartitaParser.IdentifierContext context) {
        Identifier name = builders.aliases().name(context);
        builders.queries().scope().add(name);
        return name;
    }
}
