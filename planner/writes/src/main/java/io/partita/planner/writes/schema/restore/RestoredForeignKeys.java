package io.partita.planner.writes.schema.restore;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSchema;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.constraint.RestoredRules;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.constraint.TableConstraint.ForeignKey;
import io.partita.planner.catalog.constraint.TableIntent;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution.Warning;
import io.partita.planner.writes.constraint.Reference;
import io.partita.planner.writes.schema.change.TableChanges;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Decides what becomes of the foreign keys from and to a restored table, and says so in warnings. */
record RestoredForeignKeys(SqlCatalog catalog, ReadContext reads, TableChanges changes) {

    /** Warns of the foreign keys that a copy has lost. */
    void warnOfDropped(TableDefinition marked, RestoredRules restored) {
        for (ForeignKey key :
                RestoredRules.ofSource(RestoredRules.settled(marked.schema())).all(ForeignKey.class)) {
            if (restored.relative(key.parent()) == null) {
                warn("the copy \"" + marked.name() + "\" lacks the foreign key \"" + key.name()
                        + "\", which would tie it to the live table \"" + key.parent()
                        + "\"; restore both tables in one statement, or add the foreign key with ALTER TABLE");
            }
        }
    }

    /** A schema in which the foreign keys are suspended that cannot be enforced. */
    TableSchema suspendUnfit(SqlTable table, TableSchema schema) {
        TableRules rules = TableRules.of(schema);
        SqlTable child = with(table, schema);
        return rules.withConstraints(
                        rules.constraints().stream()
                                .map(each -> each instanceof ForeignKey key
                                                && key.isEnforced()
                                                && !key.parent().equals(table.name())
                                        ? enforcedIfFit(child, key)
                                        : each)
                                .toList(),
                        rules.lastId())
                .in(schema);
    }

    private ForeignKey enforcedIfFit(SqlTable child, ForeignKey key) {
        SqlTable parent = catalog.exactly(key.parent()) instanceof SqlTable found
                        && found.description().status() != TableDescription.Status.CREATING
                ? found
                : null;
        if (parent != null && fits(child, key, parent)) {
            return key;
        }
        warn(text(key, child) + " is NOT ENFORCED, because "
                + (parent == null
                        ? "there is no table \"" + key.parent() + "\"; restore that table, or drop the constraint"
                        : "\"" + key.parent()
                                + "\" no longer has the key that it refers to; drop the constraint, and add it again"));
        return key.suspended();
    }

    private boolean fits(SqlTable child, ForeignKey key, SqlTable found) {
        // Only a table with rules has its columns bound, so the parent is taken as it will be with this child.
        TableSchema schema = RestoredRules.settled(found.definition().schema());
        SqlTable parent =
                with(found, TableRules.of(schema).referredToBy(child.name()).in(schema));
        try {
            Reference unused = Reference.of(child, key, parent);
        } catch (QueryException noSuchKey) {
            return false;
        }
        return types(child, key.columns()).equals(types(parent, key.referenced()));
    }

    private static List<Optional<AttributeType>> types(SqlTable table, List<String> columns) {
        return columns.stream()
                .map(name -> table.column(name).map(column -> column.type().stored()))
                .toList();
    }

    private SqlTable with(SqlTable table, TableSchema schema) {
        TableDescription now = table.description();
        return catalog.of(new TableDescription(
                now.definition().withSchema(schema),
                now.status(),
                now.version(),
                now.created(),
                now.size(),
                now.indexes()));
    }

    /** The tables that may refer to a restored one. Its record lacks the children that were dropped before its backup, or made after it. */
    List<String> children(SqlTable parent) {
        Stream<String> waiting = unlessDenied(catalog::tableNames, List.<String>of()).stream()
                .filter(name -> !SystemTable.contains(name))
                .filter(name -> unlessDenied(() -> waitsFor(name, parent), false));
        return Stream.concat(parent.rules().referrers().stream(), waiting)
                .distinct()
                .toList();
    }

    private boolean waitsFor(String name, SqlTable parent) {
        return catalog.exactly(name) instanceof SqlTable child
                && child.rules().all(ForeignKey.class).stream()
                        .anyMatch(key -> key.isSuspended() && key.parent().equals(parent.name()));
    }

    private static <T> T unlessDenied(Supplier<T> question, T otherwise) {
        try {
            return question.get();
        } catch (QueryException failure) {
            if (failure.isDenial()) {
                return otherwise;
            }
            throw failure;
        }
    }

    /**
     * Enforces the foreign keys of a child that have waited for a parent. The child loses its guards in the same write, so no statement uses
     * them before they are rebuilt.
     *
     * @return whether the child has an enforced foreign key to the parent now
     */
    boolean resume(String name, SqlTable parent) {
        if (!(catalog.exactly(name) instanceof SqlTable child)
                || child.description().status() == TableDescription.Status.CREATING) {
            return false;
        }
        TableRules rules = child.rules();
        List<ForeignKey> keys = rules.all(ForeignKey.class).stream()
                .filter(key -> key.parent().equals(parent.name()))
                .toList();
        List<ForeignKey> resumed = keys.stream()
                .filter(key -> key.isSuspended() && fits(child, key, parent))
                .toList();
        if (keys.isEmpty()) {
            warn("table \"" + name + "\" no longer has a foreign key to \"" + parent.name()
                    + "\"; ALTER TABLE adds it again");
        }
        if (resumed.isEmpty()) {
            return keys.stream().anyMatch(ForeignKey::isEnforced);
        }
        if (rules.change() != null) {
            changes.settle(name, TableIntent.DEFINE);
            throw StoreException.schemaChanged(name);
        }
        List<TableConstraint> constraints = new ArrayList<>(rules.constraints());
        int id = rules.lastId();
        for (ForeignKey key : resumed) {
            constraints.set(constraints.indexOf(key), key.resumed(++id));
        }
        TableSchema schema = rules.withConstraints(constraints, id)
                .withGuards(null)
                .in(child.definition().schema());
        changes.alter(child, schema);
        if (rules.guards() != null
                && !rules.lackGuards(child.description().created())
                && catalog.freshKeysOf(rules.guards().name()).isPresent()) {
            reads.store().deleteTable(rules.guards().name());
        }
        resumed.forEach(key -> warn(text(key, child) + " is enforced again"));
        return true;
    }

    private static String text(ForeignKey key, SqlTable child) {
        return "the foreign key \"" + key.name() + "\" of table \"" + child.name() + "\"";
    }

    private void warn(String text) {
        reads.execution().warn(new Warning(Warning.RESTORED_OTHERWISE, text));
    }
}
