package io.partita.planner.statements.inspect.explain;

import io.partita.planner.catalog.table.DefinitionText;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.Plan;
import io.partita.planner.queries.read.context.StepRows;
import io.partita.planner.statements.inspect.forecast.Forecast;
import io.partita.planner.values.expression.Arguments;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The outline of a plan. */
final class PlanOutline {
    private final Arguments arguments;
    private final Forecast forecast;
    private final @Nullable StepRows stepRows;

    /**
     * Outlines of plans.
     *
     * @param stepRows how many rows the steps have yielded, or null if the plan was not executed
     */
    PlanOutline(Arguments arguments, Forecast forecast, @Nullable StepRows stepRows) {
        this.arguments = arguments;
        this.forecast = forecast;
        this.stepRows = stepRows;
    }

    Outline of(Plan plan) {
        if (plan instanceof Plan.Reading reading) {
            return new RowOutline(arguments, forecast, reading.root(), stepRows).of(reading.root());
        } else if (plan instanceof Plan.Writing writing) {
            return new WriteOutline(arguments, new AccessOutline(arguments, forecast), this::of).of(writing.write());
        } else if (plan instanceof Plan.Bulk) {
            return plan instanceof Plan.BulkWriting bulk
                    ? Outline.of(
                            bulk.isDryRun() ? "DryRun" : bulk.job() == null ? "Paced" : "Job " + bulk.job(),
                            of(bulk.writing()))
                    : Outline.of("Job");
        } else if (plan instanceof Plan.Locking locking) {
            return locks(locking);
        } else if (plan instanceof Plan.CreatingTable creating) {
            return new Outline(
                    "CreateTable " + creating.definition().name(),
                    List.of(new Outline.Text(
                            "definition",
                            DefinitionText.of(creating.definition(), creating.timeToLive(), creating.recoveryDays()))),
                    List.of());
        } else if (plan instanceof Plan.DroppingTable dropping) {
            return Outline.of("DropTable " + dropping.table());
        } else if (plan instanceof Plan.TruncatingTable truncating) {
            return Outline.of("TruncateTable " + String.join(", ", truncating.tables()));
        } else if (plan instanceof Plan.ChangingTable changing) {
            return Outline.of("AlterTable " + changing.before().name());
        } else if (plan instanceof Plan.CheckingTable checking) {
            return Outline.of("CheckTable " + checking.table());
        } else if (plan instanceof Plan.Analyzing) {
            return Outline.of("Analyze");
        } else if (plan instanceof Plan.InOrder several) {
            return new Outline(
                    "InOrder", List.of(), several.plans().stream().map(this::of).toList());
        } else if (plan instanceof Plan.DetachingMirror detaching) {
            return Outline.of("DetachMirror " + detaching.table());
        } else if (plan instanceof Plan.ChangingReplica changing) {
            return Outline.of((changing.adds() ? "AddReplica " : "DropReplica ")
                    + changing.table().name() + " in " + changing.region());
        } else if (plan instanceof Plan.CreatingView creating) {
            return Outline.of("CreateView " + creating.view().name());
        } else if (plan instanceof Plan.RefreshingView refreshing) {
            return Outline.of("RefreshView " + refreshing.table());
        } else if (plan instanceof Plan.RenamingView renaming) {
            return Outline.of("RenameView " + renaming.view().name());
        } else if (plan instanceof Plan.DroppingView dropping) {
            return Outline.of("DropView " + dropping.view());
        } else if (plan instanceof Plan.CreatingSequence creating) {
            return Outline.of("CreateSequence " + creating.sequence().name());
        } else if (plan instanceof Plan.ChangingSequence changing) {
            return Outline.of("AlterSequence " + changing.sequence());
        } else if (plan instanceof Plan.RenamingSequence renaming) {
            return Outline.of("RenameSequence " + renaming.sequence());
        } else if (plan instanceof Plan.DroppingSequence dropping) {
            return Outline.of("DropSequence " + dropping.sequence());
        } else if (plan instanceof Plan.Staged staged) {
            Stream<Outline> stages =
                    staged.stages().stream().map(stage -> Outline.of("Stage " + stage.name(), of(stage.plan())));
            return new Outline(
                    "InOneTransaction",
                    List.of(),
                    Stream.concat(stages, Stream.of(of(staged.main()))).toList());
        } else if (plan instanceof Plan.CopyingIn || plan instanceof Plan.CopyingOut) {
            return Outline.of("Copy");
        } else if (plan instanceof Plan.AdvisoryLocking advisory) {
            return Outline.of("AdvisoryLocks", of(advisory.query()));
        } else if (plan instanceof Plan.OfDatabase database) {
            return Outline.of("Database " + database.name());
        } else if (plan instanceof Plan.LockingTables) {
            return Outline.of("LockTables");
        } else if (plan instanceof Plan.ChangingSettings
                || plan instanceof Plan.ChangingTemporaryViews
                || plan instanceof Plan.RunningBlock
                || plan instanceof Plan.OfPort) {
            return Outline.of("Session");
        } else if (plan instanceof Plan.TakingNumber taking) {
            return Outline.of("MoveSequences", of(taking.query()));
        } else if (plan instanceof Plan.BackingUp backup) {
            return Outline.of("CreateBackup " + Objects.requireNonNullElse(backup.table(), "of all tables"));
        } else if (plan instanceof Plan.DroppingBackup dropping) {
            return Outline.of("DeleteBackup " + dropping.backup());
        } else if (plan instanceof Plan.Restoring restoring) {
            return Outline.of("RestoreTable "
                    + restoring.tables().stream()
                            .map(table -> table.source() + " as " + table.target())
                            .collect(Collectors.joining(", ")));
        } else if (plan instanceof Plan.ChangingType) {
            return Outline.of("ChangeType");
        } else if (plan instanceof Plan.SettingConstraints) {
            return Outline.of("Set constraints");
        } else if (plan instanceof Plan.Unchanged) {
            return Outline.of("Nothing");
        } else if (plan instanceof Plan.Transacting transacting) {
            return Outline.of("Transaction " + transacting.step().name().toLowerCase(Locale.ROOT));

        } else if (plan instanceof Plan.Describing) {
            return Outline.of("Show columns");
        } else if (plan instanceof Plan.Showing showing) {
            return Outline.of(
                    "Show " + showing.subject().name().toLowerCase(Locale.ROOT).replace('_', ' '));
        } else if (plan instanceof Plan.Explaining explaining) {
            return Outline.of("Explain", of(explaining.plan()));
        }
        throw new IllegalArgumentException("no plan: " + plan);
    }

    private Outline locks(Plan.Locking plan) {
        String tables = plan.tables().stream().map(SqlTable::name).collect(Collectors.joining(", "));
        String waiting = plan.patience() == null
                ? "waits until lockTimeout"
                : plan.patience().isZero()
                        ? "fails"
                        : "waits " + plan.patience().toSeconds() + " s";
        return Outline.of("LockRows " + tables, of(plan.query()))
                .with(new Outline.Text("mode", !plan.mode().isWeak() ? "exclusive" : "shared"))
                .with(new Outline.Text("at a locked row", plan.skipsLocked() ? "skips it" : waiting))
                .with(new Outline.Text(
                        "cost",
                        "a write and a read for each row" + (plan.limit() == null ? "" : " up to the limit")
                                + ", and the query twice"));
    }
}
