package io.partita.planner.binder.definition;

import io.partita.engine.api.table.TableDefinition;
import io.partita.parser.syntax.Alteration;
import io.partita.parser.syntax.Position;
import io.partita.planner.binder.definition.sketch.Refusal;
import io.partita.planner.binder.definition.sketch.TableSketch;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.column.IdentityColumn;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.row.Hidden;
import java.util.Objects;

/** What a table with replicas in other regions cannot have. Each region checks only its own writes. */
final class ReplicaRules {
    private static final String HIDDEN_KEYS =
            "hidden keys at this endpoint, where other regions would not fill them; give the primary key and each index one or two plain columns";

    private ReplicaRules() {}

    /** @param alterations how many the statement has */
    static Plan bind(SqlTable table, Alteration.ChangeReplica change, int alterations, SqlCatalog catalog) {
        if (alterations > 1) {
            throw Refusal.invalid("ADD REPLICA and DROP REPLICA need a statement of their own", change.position());
        } else if (change.adds()) {
            check(table.definition(), table.rules(), change.position());
            if (!catalog.isOnPartita()) {
                checkUndeclaredReplica(table, change.position());
            }
        }
        return new Plan.ChangingReplica(table, change.adds(), change.region());
    }

    /** At another product, the replica has no schema record. Rows that SQL writes there would break these rules here. */
    private static void checkUndeclaredReplica(SqlTable table, Position position) {
        TableRules rules = table.rules();
        if (IdentityColumn.of(table.definition()) != null) {
            throw refusal(table.name(), "an identity column at this endpoint; use a UUID", position);
        } else if (!rules.packed().isEmpty()
                || table.definition().key().attributes().stream().anyMatch(key -> Hidden.isName(key.name()))) {
            throw refusal(table.name(), HIDDEN_KEYS, position);
        } else if (rules.constraints().stream().anyMatch(TableConstraint::isEnforced)
                || !rules.stamped().isEmpty()
                || !rules.declarations().types().isEmpty()
                || !rules.declarations().generated().isEmpty()
                || table.definition().columns().stream().anyMatch(column -> column.byDefault() != null)) {
            throw Refusal.invalid(
                    "this endpoint would not replicate the checks and defaults of \"" + table.name()
                            + "\"; drop them, add the replica, and then declare them in each region",
                    position);
        }
    }

    private static void check(TableDefinition table, TableRules rules, Position position) {
        for (TableConstraint constraint : rules.constraints()) {
            if (constraint.id() != TableConstraint.NO_GUARDS) {
                throw refusal(
                        table.name(),
                        "the constraint " + constraint.name()
                                + ", which two regions could break together; drop it, or declare it NOT ENFORCED",
                        position);
            }
        }
        if (!rules.referrers().isEmpty()) {
            throw referenced(table.name(), rules.referrers().get(0), position);
        } else if (table.schema().drawsFromSequences()) {
            throw refusal(
                    table.name(),
                    "a default from a sequence, which would give the same numbers in each region; use an identity column or a UUID",
                    position);
        }
    }

    /** Refuses a new or changed table that is a global one, or refers to one, and does not fit that. */
    static void check(TableSketch sketch, TableDefinition after, boolean movesRows, Position position) {
        for (TableConstraint constraint : sketch.constraints) {
            if (constraint instanceof TableConstraint.ForeignKey key
                    && key.isEnforced()
                    && !key.parent().equals(sketch.name)
                    && isGlobal(DefinitionBinder.current(
                            sketch.binding, sketch.binding.catalog().table(key.parent())))) {
                throw referenced(key.parent(), sketch.name, position);
            }
        }
        if (sketch.before == null || !isGlobal(sketch.before)) {
            return;
        }
        check(after, TableRules.of(after.schema()), position);
        IdentityColumn identity = IdentityColumn.of(after);
        IdentityColumn former = IdentityColumn.of(sketch.before.definition());
        if (movesRows || !sketch.name.equals(sketch.before.name())) {
            throw refusal(sketch.before.name(), "another name or other keys; drop its replicas first", position);
        } else if (identity != null && (former == null || !Objects.equals(identity.range(), former.range()))) {
            throw refusal(
                    sketch.name, "a new identity column, or one of another type; drop its replicas first", position);
        } else if (!sketch.binding.catalog().isOnPartita()
                && !sketch.before
                        .rules()
                        .packed()
                        .keySet()
                        .containsAll(TableRules.of(after.schema()).packed().keySet())) {
            throw refusal(sketch.name, HIDDEN_KEYS, position);
        }
    }

    private static boolean isGlobal(SqlTable table) {
        return table.definition().settings().replication().isGlobal();
    }

    private static QueryException referenced(String parent, String child, Position position) {
        return refusal(
                parent,
                "the foreign key of \"" + child
                        + "\" to it, which two regions could break together; drop it, or declare it NOT ENFORCED",
                position);
    }

    private static QueryException refusal(String table, String what, Position position) {
        return Refusal.invalid("as a global table, \"" + table + "\" cannot have " + what, position);
    }
}
