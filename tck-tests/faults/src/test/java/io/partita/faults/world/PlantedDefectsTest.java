package io.partita.faults.world;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.partita.faults.defect.BlindAlter;
import io.partita.faults.defect.BlindRecovery;
import io.partita.faults.defect.Defect;
import io.partita.faults.defect.DoubleCommit;
import io.partita.faults.defect.DroppedAtSplit;
import io.partita.faults.defect.DroppedChange;
import io.partita.faults.defect.EarlyAcknowledgement;
import io.partita.faults.defect.EarlyClosing;
import io.partita.faults.defect.EarlyConditions;
import io.partita.faults.defect.EarlyDeparture;
import io.partita.faults.defect.EarlyEntries;
import io.partita.faults.defect.EndlessTenure;
import io.partita.faults.defect.ForgottenInMove;
import io.partita.faults.defect.ForgottenJournal;
import io.partita.faults.defect.ForgottenParent;
import io.partita.faults.defect.ForgottenRequests;
import io.partita.faults.defect.ForgottenTokens;
import io.partita.faults.defect.HalfLargeCommit;
import io.partita.faults.defect.HalfRead;
import io.partita.faults.defect.LateChild;
import io.partita.faults.defect.LostGuards;
import io.partita.faults.defect.Reordering;
import io.partita.faults.defect.SecondFounding;
import io.partita.faults.defect.SpoiledLog;
import io.partita.faults.defect.StaleStrongRead;
import io.partita.faults.defect.TimelessMove;
import io.partita.faults.defect.UnawaitedIndex;
import io.partita.faults.defect.UncheckedLocks;
import io.partita.faults.defect.UnclosedCut;
import io.partita.faults.defect.UnmaskedChanges;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** That the simulation would find what it is there to find. */
@Tag("ci")
final class PlantedDefectsTest {
    private static final int MOST_SEEDS = 400;
    private static final String WRONG_RESTORE = "The restore to |differs from the table";
    private static final String NOT_SERIALIZABLE = "Transactions are not serializable";
    private static final String WRONG_HISTORY = "NOT_LINEARIZABLE|" + NOT_SERIALIZABLE;
    private static final String WRONG_INDEX = "The index ";

    @TestFactory
    List<DynamicTest> eachDefectIsFound() {
        return List.of(
                planted(new EarlyAcknowledgement(), 3, Focus.NONE, WRONG_HISTORY),
                planted(new StaleStrongRead(), 110, Focus.TRANSACTIONS, WRONG_HISTORY),
                planted(new DroppedChange(), 131, Focus.NONE, WRONG_INDEX),
                planted(new DroppedAtSplit(), 318, Focus.PARTITIONS, WRONG_INDEX),
                planted(new ForgottenInMove(), 6, Focus.PARTITIONS, WRONG_HISTORY + "|" + WRONG_INDEX),
                planted(new ForgottenRequests(), 4, Focus.NONE, "Replicas of set|" + WRONG_INDEX),
                planted(new EarlyEntries(), 41, Focus.COLOCATION, WRONG_INDEX),
                planted(new Reordering(), 7, Focus.NONE, WRONG_INDEX),
                planted(new BlindRecovery(), 767, Focus.TRANSACTIONS, NOT_SERIALIZABLE),
                planted(new EarlyClosing(), 178, Focus.TIMES, NOT_SERIALIZABLE),
                planted(new TimelessMove(), 793, Focus.TIMES, "commit time goes back"),
                planted(new UnawaitedIndex(), 486, Focus.TRANSACTIONS, NOT_SERIALIZABLE),
                planted(new HalfLargeCommit(), 11, Focus.TRANSACTIONS, "Half of a transaction|acknowledged is lost"),
                planted(new LostGuards(), 578, Focus.TRANSACTIONS, NOT_SERIALIZABLE),
                planted(new UncheckedLocks(), 16, Focus.LOCKS, NOT_SERIALIZABLE),
                planted(new ForgottenParent(), 24, Focus.STREAMS, "The stream "),
                planted(new LateChild(), 3, Focus.STREAMS, "lists no child"),
                planted(SpoiledLog.MISSING, 1, Focus.BACKUPS, "/log/.* is missing"),
                planted(SpoiledLog.DOUBLED, 1, Focus.BACKUPS, "/log/.* is a copy of"),
                planted(SpoiledLog.CUT_SHORT, 1, Focus.BACKUPS, "/log/.* cut short"),
                planted(new ForgottenJournal(), 1, Focus.BACKUPS, WRONG_RESTORE),
                planted(new UnclosedCut(), 29, Focus.BACKUPS, WRONG_RESTORE),
                planted(new TimelessMove(), 178, Focus.BACKUPS, WRONG_RESTORE),
                planted(new BlindAlter(), 3, Focus.SCHEMAS, "lacks an acknowledged column"),
                planted(new ForgottenTokens(), 196, Focus.TRANSACTIONS, NOT_SERIALIZABLE),
                planted(new EarlyConditions(), 211, Focus.TRANSACTIONS, NOT_SERIALIZABLE),
                planted(new HalfRead(), 98, Focus.TRANSACTIONS, NOT_SERIALIZABLE),
                planted(new UnmaskedChanges(), 1, Focus.TRANSACTIONS, "The columns of a snapshot"),
                planted(new DoubleCommit(), 3, Focus.TRANSACTIONS, NOT_SERIALIZABLE),
                planted(
                        new SecondFounding(),
                        3,
                        Focus.REMOVAL,
                        "does not come to rest.*ReplaceMember|" + WRONG_HISTORY),
                planted(new EarlyDeparture(), 16, Focus.REMOVAL, "deletes a replica whose vote still counts"),
                planted(new EndlessTenure(), 16, Focus.LOCKS, "A kept lock has several holders"));
    }

    /**
     * @param firstSeed one that has found the defect; any other only takes longer
     * @param finding a pattern of what the check for this defect reports
     */
    private static DynamicTest planted(Defect defect, long firstSeed, Focus focus, String finding) {
        return dynamicTest(
                defect.getClass().getSimpleName(), () -> search(defect, firstSeed, focus, Pattern.compile(finding)));
    }

    /** Passes over worlds in which another check fails first. */
    private static void search(Defect defect, long firstSeed, Focus focus, Pattern finding) {
        AssertionError other = null;
        for (long seed = firstSeed; seed < firstSeed + MOST_SEEDS; seed++) {
            try {
                World.Summary unused = World.live(seed, defect, focus);
            } catch (AssertionError found) {
                if (finding.matcher(found.getMessage()).find()) {
                    System.out.println(defect.getClass().getSimpleName() + ": found with seed " + seed
                            + (seed == firstSeed
                                    ? ""
                                    : ", after " + (seed - firstSeed) + " worlds in vain; make it the first seed"));
                    return;
                }
                other = found;
            }
        }
        throw new AssertionError("None of " + MOST_SEEDS + " seeds reports " + finding, other);
    }
}
