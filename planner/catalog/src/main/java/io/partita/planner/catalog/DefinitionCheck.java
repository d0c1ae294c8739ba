package io.partita.planner.catalog;

import io.partita.engine.api.error.StoreException;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one execution from reading rows by an outdated plan. A change of a table is in the catalog before it touches a row, so a
 * check after each read finds every change that the read may have met. Safe to share between the workers of the execution.
 */
public final class DefinitionCheck implements Execution.ReadCheck {
    private final SqlCatalog catalog;
    private final UsedDefinitions definitions;
    private final boolean isOfWrite;

    /** A worker that sees an earlier value of these two only checks again. */
    private long checkedVersion;

    private @Nullable Object checkedSnapshot;

    /** Until its first answer, a statement gives way to any change, because a server reports changes only in its answers. */
    private volatile boolean keepsPlan;

    /** @param version the version of the catalog for which the plan was made */
    public DefinitionCheck(SqlCatalog catalog, UsedDefinitions definitions, long version, boolean isOfWrite) {
        this.catalog = catalog;
        this.definitions = definitions;
        this.checkedVersion = version;
        this.isOfWrite = isOfWrite;
    }

    /** From now on, only a change of the rows fails the statement. */
    public void keepPlan() {
        if (!keepsPlan) {
            keepsPlan = true;
        }
    }

    @Override
    public void afterRead(@Nullable Object snapshot) {
        if (snapshot != null && snapshot.equals(checkedSnapshot)) {
            return;
        } else if (isOfWrite) {
            definitions.checkVersions();
        }
        long version = catalog.versionAfterRead();
        if (version != checkedVersion) {
            Optional<String> changed = keepsPlan ? definitions.findRewritten() : definitions.findChanged();
            if (changed.isPresent()) {
                throw QueryException.of(
                        QueryErrorCode.TRANSACTION_CONFLICT,
                        "\"" + changed.get()
                                + "\" was altered or replaced while the statement was reading it; run the statement again",
                        StoreException.schemaChanged(changed.get()));
            }
            checkedVersion = version;
        }
        checkedSnapshot = snapshot;
        keepPlan();
    }
}
