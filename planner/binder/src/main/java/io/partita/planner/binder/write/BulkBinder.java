package io.partita.planner.binder.write;

import io.partita.parser.StatementFormatter;
import io.partita.parser.syntax.Hint;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement;
import io.partita.planner.binder.bound.BoundStatement;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.context.SideEffect;
import io.partita.planner.binder.table.HintBinder;
import io.partita.planner.catalog.dependency.TableSequences;
import io.partita.planner.plans.Plan;
import io.partita.planner.plans.WritePlan;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The hints DRY_RUN, IN_PARTS, RATE and JOB, and the statements on jobs. */
public final class BulkBinder {

    private static final Pattern JOB_NAME = Pattern.compile("\\w{1,100}");

    private boolean isDryRun;
    private double rate;
    private @Nullable String job;

    private BulkBinder(List<Hint> hints) {
        Set<String> seen = new HashSet<>();
        for (Hint hint : hints.stream().filter(Hint::isBulk).toList()) {
            if (!seen.add(hint.name())) {
                throw BindingRefusals.invalid("the hint " + hint.name() + " is given twice", hint.position());
            }
            switch (hint.name()) {
                case "RATE" -> rate = Math.min(HintBinder.units(hint), Integer.MAX_VALUE);
                case "JOB" -> job = jobName(String.join(" ", hint.arguments()), hint.position());
                default -> {
                    if (!hint.arguments().isEmpty()) {
                        throw BindingRefusals.invalid("hint " + hint.name() + " takes no argument", hint.position());
                    }
                    isDryRun |= hint.name().equals("DRY_RUN");
                }
            }
        }
    }

    public static boolean isBulk(Statement statement) {
        return hints(statement).stream().anyMatch(Hint::isBulk);
    }

    /** Binds a write for which {@link #isBulk} holds. The function binds it without those hints. */
    public static BoundStatement bind(
            Binding binding, Statement statement, Function<Statement, BoundStatement> binder) {
        BulkBinder bulk = new BulkBinder(hints(statement));
        Statement plain = with(
                statement,
                hints(statement).stream().filter(hint -> !hint.isBulk()).toList());
        return new BoundStatement.Inserting(binder.apply(plain), plan -> {
            if (!(plan instanceof Plan.Writing writing) || writing.write().returned() != null) {
                throw BindingRefusals.invalid(
                        "DRY_RUN, IN_PARTS, RATE and JOB take one write: leave out RETURNING, and a WITH that writes, locks or serves several clauses",
                        statement.position());
            }
            return new Plan.BulkWriting(
                    writing,
                    bulk.isDryRun,
                    binding.sideEffects().contains(SideEffect.MOVES_SEQUENCE) || drawsDefaults(writing.write()),
                    bulk.rate,
                    bulk.job,
                    StatementFormatter.format(with(statement, List.of())));
        });
    }

    private static boolean drawsDefaults(WritePlan write) {
        TableSequences sequences = new TableSequences(write.table());
        return !sequences.owned().isEmpty()
                || write.table().columns().stream()
                        .anyMatch(column ->
                                !TableSequences.drawnBy(column.byDefault()).isEmpty());
    }

    /** Returns null for a statement that is not on jobs. */
    public static @Nullable Plan ofJobs(Statement statement) {
        if (statement instanceof Statement.UndoJob undo) {
            for (Hint hint : undo.hints()) {
                if (!hint.name().equals("RATE")) {
                    throw BindingRefusals.invalid("UNDO JOB takes only the hint RATE", hint.position());
                }
            }
            return new Plan.UndoingJob(jobName(undo.job()), new BulkBinder(undo.hints()).rate);
        } else if (statement instanceof Statement.DropJob drop) {
            return new Plan.DroppingJob(jobName(drop.job()), drop.ifExists());
        }
        return statement instanceof Statement.ShowJobs show
                ? new Plan.Showing(
                        Plan.Subject.JOBS, show.job().map(BulkBinder::jobName).orElse(null))
                : null;
    }

    private static String jobName(Identifier name) {
        return jobName(name.text(), name.position());
    }

    private static String jobName(String written, Position position) {
        if (!JOB_NAME.matcher(written).matches()) {
            throw BindingRefusals.invalid(
                    "a job has one name of up to 100 letters, digits and underscores, as in JOB(cents)", position);
        }
        return written.toLowerCase(Locale.ROOT);
    }

    private static List<Hint> hints(Statement statement) {
        if (statement instanceof Statement.WriteWith with) {
            return hints(with.write());
        } else if (statement instanceof Statement.Insert insert) {
            return insert.hints();
        } else if (statement instanceof Statement.Update update) {
            return update.hints();
        } else if (statement instanceof Statement.Delete delete) {
            return delete.hints();
        } else if (statement instanceof Statement.CheckView check && check.repairs()) {
            return check.hints();
        }
        return statement instanceof Statement.Merge merge ? merge.hints() : List.of();
    }

    private static Statement with(Statement statement, List<Hint> hints) {
        Position at = statement.position();
        if (statement instanceof Statement.WriteWith write) {
            return new Statement.WriteWith(write.with(), with(write.write(), hints), at);
        } else if (statement instanceof Statement.Insert insert) {
            return new Statement.Insert(
                    insert.kind(),
                    hints,
                    insert.table(),
                    insert.alias(),
                    insert.source(),
                    insert.overridesIdentity(),
                    insert.onConflict(),
                    insert.returning(),
                    at);
        } else if (statement instanceof Statement.Update update) {
            return new Statement.Update(
                    hints,
                    update.table(),
                    update.alias(),
                    update.clauses(),
                    update.from(),
                    update.where(),
                    update.returning(),
                    at);
        } else if (statement instanceof Statement.Delete delete) {
            return new Statement.Delete(
                    hints, delete.table(), delete.alias(), delete.using(), delete.where(), delete.returning(), at);
        } else if (statement instanceof Statement.CheckView check) {
            return new Statement.CheckView(check.repairs(), hints, check.view(), check.where(), at);
        }
        Statement.Merge merge = (Statement.Merge) statement;
        return new Statement.Merge(
                hints, merge.table(), merge.alias(), merge.source(), merge.on(), merge.clauses(), at);
    }
}
