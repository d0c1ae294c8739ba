package io.partita.planner.optimize.path;

import io.partita.engine.api.system.StoredNames;
import io.partita.planner.model.path.AccessTarget;
import io.partita.planner.model.path.PathText;
import io.partita.planner.model.path.ScanRefusal;
import io.partita.planner.optimize.estimate.IndexTrust;
import org.jspecify.annotations.Nullable;

/**
 * Why an index may lack items that qualify, although its definition says that it has them.
 *
 * @param cure what the user can write so that the index is read
 */
record IndexDoubt(AccessTarget target, String reason, String cure) {

    /** Returns the doubt that keeps the planner from choosing an index by itself, or null. */
    static @Nullable IndexDoubt of(AccessTarget target, IndexTrust trust) {
        if (trust != IndexTrust.ONLY_NAMED || !target.isGlobalIndex()) {
            return null;
        }
        return new IndexDoubt(
                target,
                "it may lack the latest writes",
                "to write by it nevertheless, add the hint /*+ INDEX("
                        + PathText.quoted(StoredNames.shown(target.table().name())) + " "
                        + PathText.quoted(target.name()) + ") */");
    }

    String advice() {
        return ScanRefusal.UNUSED_INDEX + PathText.quoted(target.name()) + ", because " + reason + "; " + cure;
    }
}
