package io.partita.planner.binder;

import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockMode;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Statement;
import io.partita.planner.binder.bound.BoundStatement;
import io.partita.planner.binder.bound.BoundStatement.Explained;
import io.partita.planner.binder.bound.BoundStatement.Planned;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.context.SideEffect;
import io.partita.planner.binder.definition.BackupBinder;
import io.partita.planner.binder.definition.DefinitionBinder;
import io.partita.planner.binder.definition.MaterializedViewBinder;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.binder.query.CatalogResults;
import io.partita.planner.binder.query.LockingQueryBinder;
import io.partita.planner.binder.query.SingleTableQuery;
import io.partita.planner.binder.table.SegmentHint;
import io.partita.planner.binder.write.BulkBinder;
import io.partita.planner.binder.write.CopyBinder;
import io.partita.planner.binder.write.ReturnedQuery;
import io.partita.planner.binder.write.StageBinder;
import io.partita.planner.binder.write.WriteBinding;
import io.partita.planner.catalog.AdvisoryFunction;
import io.partita.planner.catalog.table.View;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Binds statements: queries as far as the choice of their path, everything else to its plan. */
public final class StatementBinder {
    private final Binding binding;
    private final StageBinder stages;

    /** @param planner plans the stages of a statement, whose columns the rest of it needs */
    public StatementBinder(Binding binding, Function<BoundStatement, Plan> planner) {
        this.binding = binding;
        this.stages = new StageBinder(binding, planner);
    }

    /**
     * Binds a statement.
     *
     * @throws io.partita.planner.values.error.QueryException for every mistake, with its position
     */
    public BoundStatement bind(Statement statement) {
        BoundStatement bound;
        MaterializedViewBinder materialized = new MaterializedViewBinder(binding);
        if (statement instanceof Statement.OfMaterializedView of) {
            bound = materialized.bind(of.ofTable(), new ViewDefinitionBinder(binding)::create);
        } else if (statement instanceof Statement.RefreshView refresh) {
            bound = materialized.refresh(refresh);
        } else {
            bound = statement instanceof Statement.CreateTableAs copy
                    ? new DefinitionBinder(binding).bindCopy(copy)
                    : explainable(statement);
        }
        if (!(bound instanceof Planned) && readsRows(statement)) {
            materialized.requirePopulated(statement.position());
        }
        return bound;
    }

    /** Whether a statement that has a query also runs it. */
    private static boolean readsRows(Statement statement) {
        if (statement instanceof Statement.OfMaterializedView of) {
            return readsRows(of.ofTable());
        }
        return statement instanceof Statement.CreateTableAs copy
                ? copy.withData()
                : (!(statement instanceof Statement.Explain explain) || explain.analyze());
    }

    private BoundStatement explainable(Statement statement) {
        if (statement instanceof Statement.Explain explain) {
            return explained(explain);
        } else if (BulkBinder.isBulk(statement)) {
            return BulkBinder.bind(binding, statement, this::explainable);
        }
        return staged(ReturnedQuery.of(statement));
    }

    private BoundStatement staged(Statement statement) {
        if (writes(statement)) {
            binding.views().reads().beginWrite(SingleTableQuery::combinesRows);
        }
        stages.bind(statement);
        BoundStatement main = main(statement);
        List<Plan.Stage> first = binding.stages().all();
        Set<SideEffect> effects = binding.sideEffects();
        boolean takesLocks = effects.remove(SideEffect.TAKES_LOCK);
        if (effects.remove(SideEffect.AFFECTS_SESSION)
                && effects.isEmpty()
                && first.isEmpty()
                && statement instanceof Statement.QueryStatement) {
            return new BoundStatement.Inserting(
                    main, plan -> new Plan.AdvisoryLocking((Plan.Reading) plan, true, false));
        }
        boolean isOfTransaction = effects.contains(SideEffect.LOCKS_FOR_TRANSACTION);
        if (isOfTransaction || effects.contains(SideEffect.LOCKS_FOR_CONNECTION)) {
            if (effects.size() > 1 || !first.isEmpty() || !(statement instanceof Statement.QueryStatement)) {
                throw AdvisoryFunction.misplaced(statement.position());
            }
            return new BoundStatement.Inserting(
                    main, plan -> new Plan.AdvisoryLocking((Plan.Reading) plan, isOfTransaction, takesLocks));
        }
        // COPY runs its query as a statement of its own.
        return first.isEmpty() || statement instanceof Statement.CopyTo
                ? main
                : new BoundStatement.Inserting(main, plan -> new Plan.Staged(first, plan));
    }

    /** Whether a statement writes rows of an existing table, also within WITH. */
    public static boolean writes(Statement statement) {
        if (statement instanceof Statement.QueryStatement query) {
            return query.query().with().stream()
                    .anyMatch(table -> table.query().body() instanceof Query.Effect effect && effect.writes());
        }
        return statement instanceof Statement.WriteWith
                || statement instanceof Statement.Insert
                || statement instanceof Statement.Update
                || statement instanceof Statement.Delete
                || statement instanceof Statement.Merge;
    }

    private BoundStatement main(Statement statement) {
        SegmentHint.refuseInWrite(statement);
        BoundStatement write = WriteBinding.bind(binding, statement);
        if (write != null) {
            return write;
        } else if (statement instanceof Statement.QueryStatement query) {
            BoundStatement rows = CatalogResults.bind(query.query(), binding);
            return binding.sideEffects().contains(SideEffect.MOVES_SEQUENCE)
                    ? new BoundStatement.Inserting(rows, plan -> new Plan.TakingNumber((Plan.Reading) plan))
                    : rows;
        } else if (statement instanceof Statement.LockingQuery locking) {
            return new LockingQueryBinder(binding, locking).bind();
        } else if (statement instanceof Statement.LockTables lock) {
            LockMode mode = LockMode.valueOf(lock.mode().replace(' ', '_'));
            // These meet a draft in the queue of the lock. The others first wait for any change of the table.
            boolean onlyQueues = !lock.waits() || mode == LockMode.ROW_SHARE;
            return planned(new Plan.LockingTables(
                    lock.tables().stream()
                            .map(name -> new Lock(
                                    (onlyQueues ? binding.catalog().table(name) : binding.table(name)).name(),
                                    null,
                                    mode))
                            .toList(),
                    lock.waits()));
        } else if (statement instanceof Statement.ExistsCheck check) {
            throw BindingRefusals.notYet("EXISTS as a statement is", check.position());
        } else if (statement instanceof Statement.CopyFrom copy) {
            return planned(new CopyBinder(binding).bind(copy));
        } else if (statement instanceof Statement.CopyTo copy) {
            return planned(new CopyBinder(binding).bind(copy));
        }
        Plan ofTemporaryViews = new TemporaryViewBinder(binding).bind(statement);
        if (ofTemporaryViews != null) {
            return planned(ofTemporaryViews);
        }
        BoundStatement ofSession = new SessionBinder(binding).bind(statement);
        return ofSession != null ? ofSession : planned(other(statement));
    }

    private static BoundStatement planned(Plan plan) {
        return new Planned(plan);
    }

    private BoundStatement explained(Statement.Explain explain) {
        if (explain.statement() instanceof Statement.Explain inner) {
            throw BindingRefusals.invalid("EXPLAIN cannot be explained", inner.position());
        }
        if (!explain.idleOptions().isEmpty()) {
            binding.warnWithoutEffect("EXPLAIN (" + String.join(", ", explain.idleOptions()) + ")");
        }
        return new Explained(explainable(explain.statement()), explain.analyze(), explain.format());
    }

    /** All names are looked up before the first one is dropped. */
    private Plan drop(Statement.DropSeveral several) {
        if (several.drops().get(0) instanceof Statement.DropIndex) {
            return new DefinitionBinder(binding)
                    .dropIndexes(several.drops().stream()
                            .map(Statement.DropIndex.class::cast)
                            .toList());
        }
        if (several.drops().get(0) instanceof Statement.DropView) {
            return new ViewDefinitionBinder(binding)
                    .drop(several.drops().stream()
                            .map(Statement.DropView.class::cast)
                            .toList());
        }
        List<Plan.Defining> plans = new ArrayList<>();
        for (Statement drop : several.drops()) {
            if (drop instanceof Statement.DropSequence sequence
                    && !sequence.ifExists()
                    && binding.catalog().sequences().find(sequence.sequence().text()) == null) {
                throw new QueryException(
                        QueryErrorCode.UNKNOWN_TABLE,
                        "there is no sequence \"" + sequence.sequence().text() + "\"",
                        sequence.sequence().position());
            }
            plans.add((Plan.Defining) other(drop));
        }
        return new Plan.InOrder(plans);
    }

    private Plan other(Statement written) {
        Statement statement = new DefinitionBinder(binding).orOtherRenaming(written);
        if (statement instanceof Statement.DropSeveral several) {
            return drop(several);
        } else if (statement instanceof Statement.CreateView create) {
            return new ViewDefinitionBinder(binding).create(create);
        } else if (statement instanceof Statement.RenameView rename) {
            return new ViewDefinitionBinder(binding).rename(rename);
        } else if (statement instanceof Statement.DropView drop) {
            return new ViewDefinitionBinder(binding).drop(List.of(drop));
        } else if (statement instanceof Statement.Describe describe
                && binding.catalog().named(describe.table()) instanceof View view) {
            return new Plan.Describing(ViewDefinitionBinder.columns(view, binding.catalog()));
        }
        @Nullable Plan definition = new DefinitionBinder(binding).bind(statement);
        if (definition == null) {
            definition = TransactionBinder.bind(statement);
        }
        if (definition == null) {
            definition = BulkBinder.ofJobs(statement);
        }
        if (definition == null) {
            definition = new BackupBinder(binding.catalog(), this::timestamp, binding.warnings()::add).bind(statement);
        }
        if (definition == null) {
            throw BindingRefusals.notYet("this statement is", statement.position());
        }
        return definition;
    }

    private Scalar timestamp(Expression time) {
        Scalar scalar = new ExpressionBinder(binding, null).bind(time);
        binding.parameters().expect(time, SqlType.TIMESTAMP, null);
        return scalar;
    }
}
