package io.partita.planner.catalog.entity;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.implicit.TypedColumn;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a view says about its entity: which items belong to it, and how the application writes them. A member may break any rule.
 *
 * @param members the conditions that its items meet
 * @param equations of several for one attribute, the first that gives a value counts
 * @param checks hold for the members that have their attributes
 * @param defaults the values that a new item gets for attributes that its row leaves out
 * @param stamps the values that each update assigns, unless the statement assigns the attribute itself
 * @param examples values in the form in which the application stores each attribute
 * @param typed the columns that have a type, as calls of {@link TypedColumn}
 * @param indexes the keys of the indexes of the table
 * @param unexplained the index keys that the application makes in an unknown way
 * @param isClause whether they come from WITH RULES, and not from the conditions of the view
 */
public record EntityRules(
        String view,
        List<Scalar> members,
        List<KeyEquation> equations,
        List<Scalar> checks,
        Map<String, Scalar> defaults,
        Map<String, Scalar> stamps,
        Map<String, AttributeValue> examples,
        List<Scalar> typed,
        List<KeySchema> indexes,
        Set<String> unexplained,
        boolean isClause) {
    /** The same for a view that reads this one. */
    public EntityRules of(String outer, List<Scalar> conditions) {
        return new EntityRules(
                outer,
                conditions,
                equations,
                checks,
                defaults,
                stamps,
                examples,
                typed,
                indexes,
                unexplained,
                isClause);
    }

    /** Whether a stored value is a key, lies within one, or is an input of one. */
    public boolean makesKeyOf(Scalar stored, TableDefinition table) {
        return KeyEquation.attributes(stored).stream()
                .anyMatch(name -> KeyEquation.keys(table).anyMatch(key -> key.contains(name))
                        || equations.stream().anyMatch(each -> each.inputs().contains(name)));
    }

    /** The equations of the primary key alone. */
    public EntityRules ofPrimaryKey(KeySchema key) {
        List<KeyEquation> own =
                equations.stream().filter(each -> key.contains(each.name())).toList();
        return new EntityRules(
                view, members, own, List.of(), defaults, stamps, examples, typed, indexes, unexplained, isClause);
    }
}
