package io.partita.planner.binder.write;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.NameStep;
import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Hint;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Query.Output;
import io.partita.parser.syntax.Query.SelectItem;
import io.partita.parser.syntax.Relation;
import io.partita.parser.syntax.Relation.TableReference;
import java.util.List;
import java.util.Optional;

/** The table of an UPDATE or DELETE as the statement names it, and queries of its rows, joined with the other tables of the statement. */
record WrittenTable(
        Identifier table,
        Optional<Identifier> alias,
        List<Hint> hints,
        Optional<Relation> others,
        List<Query.CommonTable> with) {
    SelectItem attribute(String name) {
        Identifier owner = alias.orElse(table);
        Position position = table.position();
        NameStep step = new NameStep(new Identifier(name, true, position), position);
        return new Output(new PathExpression(owner, List.of(step), position), Optional.empty(), position);
    }

    TableReference reference() {
        return new TableReference(table, Optional.empty(), alias, table.position());
    }

    Query query(List<SelectItem> items, Optional<Expression> where) {
        return query(reference(), items, where);
    }

    Query query(TableReference own, List<SelectItem> items, Optional<Expression> where) {
        Position position = table.position();
        Relation from = others.<Relation>map(
                        tables -> new Relation.Join(Relation.JoinKind.CROSS, own, tables, Optional.empty(), position))
                .orElse(own);
        Query.Select select = new Query.Select(
                hints,
                false,
                items,
                Optional.empty(),
                Optional.of(from),
                where,
                List.of(),
                Optional.empty(),
                List.of(),
                position);
        return new Query(with, false, select, List.of(), Optional.empty(), Optional.empty(), position);
    }
}
