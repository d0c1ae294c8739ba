package io.partita.planner.optimizer.path;

import io.partita.engine.api.system.StoredNames;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.optimizer.estimate.IndexTrust;
import io.partita.planner.plans.path.AccessTarget;
import io.partita.planner.plans.path.PathText;
import io.partita.planner.plans.path.ScanRefusal;
import io.partita.planner.values.row.Hidden;
import org.jspecify.annotations.Nullable;

/**
 * Why an index may lack items that qualify, although its definition says that it has them.
 *
 * @param cure what the user can write so that the index is read
 */
record IndexDoubt(AccessTarget target, String reason, String cure) {

    /** Returns the doubt about an index with a hidden key that some writers do not fill, or null. No hint overrules it. */
    static @Nullable IndexDoubt ofWriters(AccessTarget target, IndexTrust trust) {
        if (trust.coversAllWriters(target.table())
                || target.key().attributes().stream()
                        .noneMatch(attribute -> Hidden.isName(attribute.name())
                                && !target.tableKey().contains(attribute.name()))) {
            return null;
        }
        return new IndexDoubt(
                target,
                "the items that an SDK writes lack its hidden key",
                "if only SQL writes the table, run "
                        + TableTraits.declaringSqlWriters(target.table().name()));
    }

    /** Returns the doubt that keeps the planner from choosing an index by itself, or null. */
    static @Nullable IndexDoubt of(AccessTarget target, IndexTrust trust) {
        IndexDoubt ofWriters = ofWriters(target, trust);
        if (ofWriters != null || trust != IndexTrust.ONLY_NAMED || !target.isGlobalIndex()) {
            return ofWriters;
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
