package io.partita.planner.writes.schema;

import com.google.common.collect.Sets;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockMode;
import io.partita.engine.api.system.StoredNames;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.UsedDefinitions;
import io.partita.planner.catalog.dependency.TableEdges;
import io.partita.planner.catalog.table.SchemaObject;
import io.partita.planner.plans.Plan;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The names that a definition makes, drops or uses. Tables, views, indexes, sequences and types share theirs, in any letter case. */
final class NameLocks {
    private final SortedMap<String, LockMode> modes = new TreeMap<>();
    private final SqlCatalog catalog;
    private boolean hasType;
    private boolean usesSequence;

    NameLocks(Plan.Defining plan, UsedDefinitions used, SqlCatalog catalog) {
        this.catalog = catalog;
        plan.steps().forEach(step -> add(step, used));
    }

    /** Their locks, in the same order for all statements. */
    Stream<Lock> locks() {
        return modes.entrySet().stream().map(name -> Lock.ofName(name.getKey(), name.getValue()));
    }

    /** Those that it makes or drops. */
    Stream<String> defined() {
        return modes.keySet().stream().filter(name -> modes.get(name) == LockMode.FOR_UPDATE);
    }

    boolean usesSequence() {
        return usesSequence;
    }

    /** Whether an enum or a domain is among them. */
    boolean hasType() {
        return hasType;
    }

    private void add(Plan.Defining step, UsedDefinitions used) {
        if (step instanceof Plan.CreatingTable creating) {
            addChange(null, creating.definition());
        } else if (step instanceof Plan.ChangingTable changing) {
            addChange(changing.before().definition(), changing.after());
        } else if (step instanceof Plan.DroppingTable dropping) {
            define(dropping.table());
            TableDefinition known = catalog.watch().definitionOf(dropping.table());
            if (known != null) {
                TableEdges.of(dropping.table(), known).owned().forEach(this::define);
            }
        } else if (step instanceof Plan.CreatingView creating) {
            define(creating.view().name());
            used.objects().forEach(this::use);
            creating.tables().forEach(table -> use(SchemaObject.table(table.name())));
            catalog.usesOf(creating.view()).forEach(this::use);
        } else if (step instanceof Plan.RenamingView renaming) {
            define(renaming.view().name());
            add(renaming.copy(), used);
        } else if (step instanceof Plan.RefreshingView refreshing) {
            define(refreshing.table());
        } else if (step instanceof Plan.DroppingView dropping) {
            define(dropping.view());
        } else if (step instanceof Plan.CreatingSequence creating) {
            define(creating.sequence().name());
        } else if (step instanceof Plan.ChangingSequence changing) {
            use(SchemaObject.sequence(changing.sequence()));
        } else if (step instanceof Plan.RenamingSequence renaming) {
            define(renaming.sequence());
            define(renaming.name());
        } else if (step instanceof Plan.DroppingSequence dropping) {
            define(dropping.sequence());
        } else if (step instanceof Plan.ChangingType changing) {
            hasType = true;
            Stream.of(changing.before(), changing.after())
                    .filter(Objects::nonNull)
                    .forEach(type -> define(type.name()));
        }
    }

    private void addChange(@Nullable TableDefinition before, TableDefinition after) {
        if (StoredNames.isTemporary(after.name()) && before == null) {
            TableEdges.of(after.name(), after).used().forEach(this::use);
            return;
        }
        TableEdges next = TableEdges.of(after.name(), after);
        TableEdges former = before == null
                ? new TableEdges(after.name(), Set.of(), Set.of())
                : TableEdges.of(before.name(), before);
        if (before == null || !before.name().equals(after.name())) {
            define(former.table());
            define(next.table());
        }
        Sets.symmetricDifference(former.owned(), next.owned()).forEach(this::define);
        Sets.difference(next.used(), former.used()).forEach(this::use);
    }

    /** Constraints of different tables may have the same name. */
    private void define(SchemaObject object) {
        if (object.kind() != SchemaObject.Kind.CONSTRAINT) {
            define(object.name());
        }
    }

    private void define(String name) {
        modes.put(name.toLowerCase(Locale.ROOT), LockMode.FOR_UPDATE);
    }

    private void use(SchemaObject object) {
        hasType |= object.kind() == SchemaObject.Kind.TYPE;
        boolean isNew = modes.putIfAbsent(object.name().toLowerCase(Locale.ROOT), LockMode.FOR_SHARE) == null;
        usesSequence |= isNew && object.kind() == SchemaObject.Kind.SEQUENCE;
    }
}
