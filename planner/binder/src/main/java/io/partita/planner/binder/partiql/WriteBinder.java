package io.partita.planner.binder.partiql;

import io.partita.engine.api.error.RefusalTexts;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.validation.ItemValidation;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Statement;
import io.partita.parser.syntax.Statement.Returning;
import io.partita.planner.plans.WritePlan.Assignment;
import io.partita.planner.plans.WritePlan.Image;
import io.partita.planner.plans.path.KeyEquality;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.predicate.PredicateSimplifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** INSERT, UPDATE and DELETE: each writes one item, and names its whole key. */
public final class WriteBinder {
    private final PartiqlBinding binding;
    private final TableDefinition table;
    private final ConditionBinder conditions;

    public WriteBinder(PartiqlBinding binding, TableDefinition table) {
        this.binding = binding;
        this.table = table;
        this.conditions = new ConditionBinder(binding);
    }

    /** The item, as a scalar whose value is a map. */
    public Scalar insert(Statement.Insert insert) {
        return conditions.operands().values().item(((Statement.InsertValue) insert.source()).value(), table.key());
    }

    public KeyedWrite update(Statement.Update update) {
        UpdateClauseBinder clauses = new UpdateClauseBinder(binding, conditions.operands());
        List<Assignment> assignments =
                update.clauses().stream().map(clauses::bind).toList();
        // The store's rules on paths hold whatever the values are, and parameters may have none yet.
        Update paths = new Update(assignments.stream()
                .<Update.Action>map(each -> new Update.Remove(each.path()))
                .toList());
        try {
            paths.check();
            KeyedWrite write =
                    write(assignments, update.where(), image(update.returning(), Image.ALL_NEW, update.alias()));
            ItemValidation.checkUpdate(table, paths);
            return write;
        } catch (StoreException refused) {
            throw PartiqlRefusals.update(refused);
        }
    }

    public KeyedWrite delete(Statement.Delete delete) {
        Image image = image(delete.returning(), Image.ALL_OLD, delete.alias());
        if (image != null && image != Image.ALL_OLD) {
            throw PartiqlRefusals.invalid(
                    RefusalTexts.returningOfDelete(image.name().replace('_', ' ')));
        }
        return write(List.of(), delete.where(), image);
    }

    private @Nullable Image image(Optional<Returning> clause, Image usual, Optional<Identifier> alias) {
        if (clause.isEmpty()) {
            return null;
        }
        String name = alias.map(Identifier::text).orElse(table.name());
        if (!ReadBinder.isStar(clause.get().items(), name, binding)) {
            throw PartiqlRefusals.unexpectedToken();
        } else if (clause.get().image().isEmpty()) {
            binding.extension(PartiqlRefusals::unexpectedToken);
        }
        return clause.get().image().map(image -> Image.valueOf(image.name())).orElse(usual);
    }

    private KeyedWrite write(List<Assignment> assignments, Optional<Expression> where, @Nullable Image image) {
        Scalar condition = where.map(conditions::condition).orElseGet(ScalarFunctions.AND::of);
        List<Scalar> conjuncts = conjuncts(condition);
        List<Scalar> rest = new ArrayList<>(conjuncts);
        Scalar partition = take(table.key().partition(), rest);
        KeyAttribute sortKey = table.key().sort();
        Scalar sort = sortKey == null ? null : take(sortKey, rest);
        return new KeyedWrite(assignments, condition, conjuncts, new KeyEquality(partition, sort, rest), image);
    }

    /** The driver also finds an equality that is spelled otherwise, as in {@code NOT id <> 1}. */
    private List<Scalar> conjuncts(Scalar where) {
        if (binding.hasExtensions()) {
            return PredicateSimplifier.ofKeys(table.key(), table.key()).conjuncts(where);
        }
        return where instanceof Scalar.Call call
                        && (call.function() == ScalarFunctions.AND || call.function() == ScalarFunctions.IS_TRUE)
                ? call.operands().stream()
                        .flatMap(each -> conjuncts(each).stream())
                        .toList()
                : List.of(where);
    }

    /** Removes the equalities on a key attribute from the conjuncts, and returns their value. */
    private Scalar take(KeyAttribute attribute, List<Scalar> conjuncts) {
        Scalar value = null;
        for (Scalar conjunct : List.copyOf(conjuncts)) {
            if (conjunct instanceof Scalar.Call call && isEquality(call, attribute)) {
                if (value != null && !areSame(value, call.operands().get(1))) {
                    throw PartiqlRefusals.invalid("Multiple conditions on same key " + attribute.name()
                            + ". Only single item Update/Insert/Delete are supported");
                }
                value = call.operands().get(1);
                conjuncts.remove(conjunct);
            }
        }
        if (value == null) {
            throw PartiqlRefusals.invalid("Where clause does not contain a mandatory equality on all key attributes");
        }
        binding.checkKeyType(attribute, value);
        return value;
    }

    private boolean isEquality(Scalar.Call call, KeyAttribute attribute) {
        return (binding.hasExtensions() || call.function() == ScalarFunctions.EQUAL_EXACT)
                && KeyEquality.isEquality(call, attribute.name());
    }

    private boolean areSame(Scalar one, Scalar other) {
        AttributeValue value = binding.literals().value(one);
        return value != null && value.equals(binding.literals().value(other));
    }
}
