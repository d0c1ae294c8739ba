package io.partita.planner.binder.write;

import io.partita.engine.api.expression.Path;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement;
import io.partita.planner.binder.table.ViewOutputs;
import io.partita.planner.catalog.entity.Entity;
import io.partita.planner.catalog.table.TableKeys;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.values.row.Hidden;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Says as an update what a new row does to the row of an entity view that has its key.
 *
 * @param given the attributes and pieces that the row has
 */
record EntityUpsert(WriteTarget target, List<String> given, Position position) {
    /** An update needs an action, and no item has this attribute. */
    static final WritePlan.Assignment NO_CHANGE = new WritePlan.Remove(Path.of(Hidden.PREFIX + "nothing"));

    /** @param removesOthers whether the columns that the row leaves out become NULL. Those that a rule fills stay */
    Statement.DoUpdate clause(boolean removesOthers) {
        Entity entity = Objects.requireNonNull(target.table().entity());
        ViewOutputs view = target.scope().view();
        List<Statement.SetClause> clauses = new ArrayList<>();
        Stream<String> shown =
                view == null ? given.stream() : view.scalars().stream().map(entity::attributeOf);
        for (String attribute : shown.filter(Objects::nonNull).distinct().toList()) {
            Identifier column = new Identifier(view == null ? attribute : entity.labelOf(attribute), true, position);
            if (TableKeys.placing(target.table()).contains(attribute) || entity.member(attribute) != null) {
                continue;
            }
            if (given.stream().map(entity::holderOf).anyMatch(attribute::equals)) {
                clauses.add(ConflictScope.takingInserted(column, position));
            } else if (removesOthers && !entity.fills(attribute)) {
                clauses.add(new Statement.SetClause(
                        new Expression.PathExpression(column, List.of(), position),
                        new Expression.NullLiteral(position),
                        position));
            }
        }
        return new Statement.DoUpdate(clauses, Optional.empty(), position);
    }
}
