package io.partita.planner.catalog.system;

import io.partita.engine.api.system.StoredNames;
import io.partita.parser.syntax.ConstraintClause;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.TableKeys;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A constraint of a table or a domain, or the primary key of an entity view.
 *
 * @param owner null for the check of a domain
 * @param domain the OID of its domain, or 0
 * @param rule null for a primary key
 * @param index its own index, or the one that a foreign key refers to; null for a check, for a view, and if the user cannot see the parent
 */
record PgConstraint(
        long oid,
        String name,
        @Nullable PgRelation owner,
        long domain,
        @Nullable TableConstraint rule,
        @Nullable PgIndex index) {
    static List<PgConstraint> all(SchemaObjects objects) {
        Oids oids = new Oids("constraint");
        List<PgConstraint> all = new ArrayList<>();
        Map<String, List<PgIndex>> keys = objects.all(PgIndex.class)
                .filter(PgIndex::isUnique)
                .collect(Collectors.groupingBy(index -> index.owner().table().name()));
        for (PgTable table : objects.all(PgTable.class).toList()) {
            for (PgIndex key : keys.getOrDefault(table.table().name(), List.of())) {
                if (key.isPrimary() || !key.unique().isIndex()) {
                    all.add(new PgConstraint(
                            oids.next(table.name(), key.name()), key.name(), table, 0, key.unique(), key));
                }
            }
            for (TableConstraint rule : table.table().rules().constraints()) {
                if (!(rule instanceof TableConstraint.Unique)) {
                    PgIndex target = rule instanceof TableConstraint.ForeignKey key ? target(key, keys) : null;
                    all.add(new PgConstraint(
                            oids.next(table.name(), rule.name()), rule.name(), table, 0, rule, target));
                }
            }
        }
        objects.all(PgRelation.OfView.class)
                .filter(view -> !view.primaryKey().isEmpty())
                .forEach(view -> all.add(
                        new PgConstraint(oids.next(view.name(), "pkey"), view.name() + "_pkey", view, 0, null, null)));
        for (PgType type : objects.types()) {
            if (type.domain() != null) {
                new TreeMap<>(type.domain().checks())
                        .forEach((name, condition) -> all.add(new PgConstraint(
                                oids.next(type.name(), name),
                                name,
                                null,
                                type.oid(),
                                new TableConstraint.Check(name, true, condition),
                                null)));
            }
        }
        return all;
    }

    private static @Nullable PgIndex target(TableConstraint.ForeignKey key, Map<String, List<PgIndex>> keys) {
        return keys.getOrDefault(key.parent(), List.of()).stream()
                .filter(index -> index.condition() == null
                        && Set.copyOf(index.numbers())
                                .equals(Set.copyOf(index.owner().numbers(key.referenced()))))
                .findFirst()
                .orElse(null);
    }

    /** The words that declare it. The first letter is its {@code contype}. */
    String kind() {
        if (rule == null) {
            return "PRIMARY KEY";
        }
        return rule instanceof TableConstraint.Unique ? "UNIQUE" : foreignKey().isPresent() ? "FOREIGN KEY" : "CHECK";
    }

    Optional<TableConstraint.ForeignKey> foreignKey() {
        return rule instanceof TableConstraint.ForeignKey key ? Optional.of(key) : Optional.empty();
    }

    Optional<PgTable> parent() {
        return foreignKey().map(key -> index).map(PgIndex::owner);
    }

    @Nullable
    String condition() {
        return rule instanceof TableConstraint.Check check ? check.condition() : null;
    }

    boolean isDeferrable() {
        return foreignKey().filter(TableConstraint.ForeignKey::isDeferrable).isPresent();
    }

    boolean isDeferred() {
        return foreignKey()
                .filter(TableConstraint.ForeignKey::isInitiallyDeferred)
                .isPresent();
    }

    boolean isEnforced() {
        return rule == null || rule.isEnforced();
    }

    /** The columns of its own table that it constrains. */
    List<String> columns() {
        if (owner instanceof PgRelation.OfView view) {
            return view.primaryKey();
        } else if (condition() != null) {
            return RuleText.columns(condition()).stream()
                    .sorted(Comparator.comparing(owner::number))
                    .toList();
        }
        return foreignKey()
                .map(TableConstraint.ForeignKey::columns)
                .orElseGet(() -> index.columns().stream().map(Column::name).toList());
    }

    /** The columns of the parent for a foreign key, and its own for any other constraint. */
    List<String> usedColumns() {
        return foreignKey().map(TableConstraint.ForeignKey::referenced).orElseGet(this::columns);
    }

    String definition(boolean isPretty) {
        String body;
        if (rule instanceof TableConstraint.ForeignKey key) {
            body = PgText.names(key.columns()) + " REFERENCES " + PgText.name(StoredNames.shown(key.parent()))
                    + PgText.names(key.referenced())
                    + (key.matchesFull() ? " MATCH FULL" : "") + action("UPDATE", key.onUpdate())
                    + action("DELETE", key.onDelete())
                    + (isDeferrable() ? " DEFERRABLE" : "") + (isDeferred() ? " INITIALLY DEFERRED" : "");
        } else if (condition() != null) {
            body = "(" + PgText.expression(condition(), isPretty) + ")";
        } else if (index == null) {
            body = PgText.names(columns());
        } else {
            body = (index.nullsAreEqual() ? "NULLS NOT DISTINCT " : "") + index.partList() + index.included();
        }
        return kind() + " " + body + (isEnforced() ? "" : " NOT VALID");
    }

    private static String action(String event, ConstraintClause.Action action) {
        return action == ConstraintClause.Action.NO_ACTION ? "" : " ON " + event + " " + action.words();
    }

    @Nullable
    String comment() {
        return owner instanceof PgTable table ? table.notes().comments().get(TableKeys.indexName(name)) : null;
    }
}
