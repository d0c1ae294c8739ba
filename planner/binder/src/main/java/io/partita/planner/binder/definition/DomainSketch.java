package io.partita.planner.binder.definition;

import io.partita.engine.api.table.ColumnDefault;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.parser.syntax.Alteration;
import io.partita.parser.syntax.ConstraintClause;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.definition.sketch.Refusal;
import io.partita.planner.binder.definition.sketch.TableSketch;
import io.partita.planner.binder.definition.sketch.WrittenNames;
import io.partita.planner.binder.type.ResolvedType;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.values.error.HandlerState;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.type.Domain;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The rules of a domain while a statement changes them. They are bound as those of the only column of a table. */
final class DomainSketch {
    private final Binding binding;
    private final String name;
    private final @Nullable String alias;
    private final Map<String, String> checks;
    private final ColumnDefinition column;
    private boolean isRequired;
    private @Nullable String byDefault;

    DomainSketch(Domain domain, Binding binding) {
        this.binding = binding;
        this.name = domain.name();
        this.alias = domain.alias();
        this.checks = new HashMap<>(domain.checks());
        this.isRequired = domain.isRequired();
        this.byDefault = domain.byDefault();
        this.column = new ColumnDefinition(
                        Domain.VALUE,
                        ColumnBinder.stored(ResolvedType.declared(domain.base(), Position.NONE)),
                        domain.base())
                .withNullability(ColumnDefinition.Nullability.NULLABLE);
    }

    Domain result() {
        return new Domain(name, column.typeName(), alias, isRequired, byDefault, checks);
    }

    void add(ConstraintClause clause) {
        if (!clause.isEnforced()) {
            throw Refusal.invalid(
                    "the checks of a domain are always enforced; leave NOT ENFORCED out", clause.position());
        }
        String free = name + "_check";
        for (int number = 1; checks.containsKey(free); number++) {
            free = name + "_check" + number;
        }

        put(
                clause.name().orElse(new Identifier(free, true, clause.position())),
                table().text(((ConstraintClause.Check) clause.rule()).condition(), true, false));
    }

    TableSketch table() {
        TableSketch table = new TableSketch(binding, name);
        table.options.put(TableTraits.KIND_TAG, TableTraits.SQL);
        table.columns.add(new TableSketch.Slot(column, null));
        return table;
    }

    void change(Alteration change) {
        if (change instanceof Alteration.SetDefault set) {
            byDefault = set.value()
                    .map(value -> (ColumnDefault.Value)
                            new ColumnBinder(binding).withDefault(column, value).byDefault())
                    .map(ColumnDefault.Value::expression)
                    .orElse(null);
        } else if (change instanceof Alteration.SetNotNull set) {
            isRequired = set.notNull();
        } else if (change instanceof Alteration.AddConstraint add) {
            add(add.constraint());
        } else if (change instanceof Alteration.RenameConstraint rename) {
            put(rename.name(), checks.remove(existing(rename.constraint())));
        } else if (change instanceof Alteration.DropConstraint drop) {
            Identifier check = drop.name().orElseThrow();
            checks.remove(drop.ifExists() ? find(check) : existing(check));
        } else {
            existing(((Alteration.ValidateConstraint) change).constraint());
        }
    }

    private void put(Identifier check, String condition) {
        if (checks.put(check.text(), condition) != null) {
            throw Refusal.twice("constraint", check).inHandlers(HandlerState.DUPLICATE_OBJECT);
        }
    }

    private @Nullable String find(Identifier check) {
        return new WrittenNames(binding, true).find(check, checks.keySet());
    }

    private String existing(Identifier check) {
        String found = find(check);
        if (found == null) {
            throw new QueryException(
                    QueryErrorCode.UNKNOWN_INDEX,
                    "the domain \"" + name + "\" has no constraint \"" + check.text() + "\"",
                    check.position());
        }
        return found;
    }
}
