package io.partita.engine.api.gate;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.scope.TablePrefix;
import io.partita.engine.api.system.StoredNames;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.TableDefinition;
import org.jspecify.annotations.Nullable;

/** Reads from a definition whether its writes pass the gate, without decoding its rules. */
public final class GatedTables {

    /** The option of a schema record that says which writes have to keep the constraints. */
    public static final String OPTION = "partita.constraints";

    /** The value of that option under which the gate refuses a write that breaks a constraint. */
    public static final String ALWAYS = "always";

    /** The option that marks the table of a materialized view with the name of that view. */
    public static final String MATERIALIZED_OPTION = "partita.materialized";

    private GatedTables() {}

    /** Whether a table has rules that the gate keeps. Only ALTER TABLE writes to the copies that it makes, and only its transaction to a fork. */
    public static boolean hasRules(TableDefinition table) {
        if ((table.rules().isEmpty() && !isStrict(table)) || ForkName.isFork(table.name())) {
            return false;
        }
        String prefix = prefix(table);
        return table.name().startsWith(prefix)
                && !SystemTable.isCompanion(table.name().substring(prefix.length()))
                && !isBeingFilled(table, table.name().substring(prefix.length()));
    }

    /** CREATE TABLE AS writes its rows without a schema version, while the undoing of its change would drop the table. */
    private static boolean isBeingFilled(TableDefinition table, String shownName) {
        return table.rules().get("change") instanceof AttributeValue.MapValue change
                && !table.rules().containsKey("guards")
                && change.entries().get("discarded") instanceof AttributeValue.ListValue tables
                && tables.elements().contains(AttributeValue.of(shownName));
    }

    /** The prefix that the names in the rules of a table lack; empty if they are whole. */
    public static String prefix(TableDefinition table) {
        return table.tags().getOrDefault(TablePrefix.OPTION, "");
    }

    /** A write to a table without rules. If SQL has declared columns for it, the write fails once the table has got rules. */
    public static WriteRequest whileWithoutRules(@Nullable TableDefinition table, WriteRequest write) {
        return table == null || table.columns().isEmpty() || ForkName.isFork(table.name())
                ? write
                : write.with(write.options().withSchemaVersion(WriteOptions.WITHOUT_RULES));
    }

    /** The definition of a table, or null if there is none. It waits for other nodes only if this one does not know the table. */
    public static @Nullable TableDefinition find(ItemStore store, String table) {
        TableDefinition known = store.knownDefinition(table);
        try {
            return known == null ? store.definition(table) : known;
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.RESOURCE_NOT_FOUND) {
                throw failure;
            }
            return null;
        }
    }

    /** The same for the table in the name of a fork. A node that knows the fork also knows whether there was such a table. */
    public static @Nullable TableDefinition findOrigin(ItemStore store, String name) {
        ForkName fork = ForkName.parse(name);
        return fork != null && store.knownDefinition(name) != null
                ? store.knownDefinition(fork.table())
                : find(store, ForkName.tableOf(name));
    }

    /** Whether a table, with the name that the engine has for it, holds the rows of a materialized view. */
    public static boolean isMaterialized(TableDefinition table) {
        String view = table.tags().get(MATERIALIZED_OPTION);
        return view != null && table.name().equals(prefix(table) + StoredNames.of(view));
    }

    /** Whether a table has {@code constraints = 'always'}. */
    public static boolean isStrict(TableDefinition table) {
        return ALWAYS.equals(table.tags().get(OPTION));
    }
}
