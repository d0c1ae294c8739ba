package io.partita.planner.bind.definition;

import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.system.StoredNames;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSchema;
import io.partita.parser.syntax.Alteration;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement;
import io.partita.parser.syntax.Statement.IndexDeclaration;
import io.partita.planner.bind.context.Binding;
import io.partita.planner.model.catalog.DefinitionText;
import io.partita.planner.model.catalog.NameCase;
import io.partita.planner.model.catalog.SqlCatalog;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.catalog.TableKeys;
import io.partita.planner.model.catalog.TableTraits;
import io.partita.planner.model.constraint.TableConstraint;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.expression.EnumFunction;
import io.partita.planner.model.plan.CapacityPlan;
import io.partita.planner.model.plan.Plan;
import io.partita.planner.model.plan.TableSwitches;
import io.partita.planner.model.type.Domain;
import io.partita.planner.model.type.UserType;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The statements that change one table: ALTER TABLE, COMMENT ON, CREATE INDEX and DROP INDEX. */
final class TableAlteration {
    private final TableDraft draft;
    private final TableDefinition table;
    private final SqlCatalog catalog;
    private final IndexAlterations indexes;
    private final IdleIndexes idleIndexes;
    private final VectorIndexAlterations vectorIndexes;
    private final ConstraintAlterations constraints;
    private final ColumnAlterations columns;
    private final ColumnSequences sequences;
    private TableSwitches switches = TableSwitches.NONE;

    /** The table with its auto scaling after the options so far; null until one of them needs it. */
    private @Nullable TableDefinition billed;

    TableAlteration(SqlTable table, Binding binding) {
        SqlTable current = DefinitionBinder.current(binding, table);
        // At other endpoints, a table of another prefix does not show its rules.
        boolean mayHaveRules =
                !current.definition().rules().isEmpty() || !binding.catalog().isOnPartita();
        this.draft = new TableDraft(binding, mayHaveRules ? current.writable(Position.NONE) : current);
        this.table = draft.before.definition();
        this.catalog = binding.catalog();
        this.indexes = new IndexAlterations(draft);
        this.idleIndexes = new IdleIndexes(draft);
        this.vectorIndexes = new VectorIndexAlterations(draft);
        this.constraints = new ConstraintAlterations(draft, indexes);
        this.columns = new ColumnAlterations(draft, constraints, indexes);
        this.sequences = new ColumnSequences(draft);
    }

    /**
     * The plan of all changes together.
     *
     * @throws QueryException if one of them makes no sense
     */
    Plan.Defining bind(List<Alteration> alterations, Position position) {
        for (int i = 0; i < alterations.size(); i++) {
            if (alterations.get(i) instanceof Alteration.DropColumn drop) {
                columns.drop(
                        drop,
                        alterations.subList(i, alterations.size()).stream()
                                .anyMatch(later -> later instanceof Alteration.AddColumn add
                                        && draft.find(drop.column())
                                                .filter(slot -> slot.name()
                                                        .equals(add.column()
                                                                .name()
                                                                .text()))
                                                .isPresent()));
            } else if (!idleIndexes.change(alterations.get(i))
                    && !vectorIndexes.change(alterations.get(i))
                    && !changeColumn(alterations.get(i))
                    && !changeConstraint(alterations.get(i))) {
                changeTable(alterations.get(i));
            }
        }
        return plan(position);
    }

    /** The plan of COMMENT ON. An empty text removes the comment, as NULL does. */
    Plan.Defining bind(Statement.Comment statement) {
        String text = statement.text().filter(given -> !given.isEmpty()).orElse(null);
        if (statement.constraint().isEmpty()) {
            statement.column().ifPresentOrElse(column -> columns.comment(column, text), () -> draft.comment = text);
        } else {
            String constraint = constraints.find(statement.constraint().get());
            if (constraint != null && draft.keepsRules()) {
                draft.notes.comment(constraint, text);
            } else {
                draft.binding.warnWithoutEffect(
                        "COMMENT ON CONSTRAINT", "the table has no record of such a constraint");
            }
        }
        return plan(statement.position());
    }

    Plan.Defining bind(Statement.CreateIndex create) {
        draft.isConcurrent = create.concurrently();
        if (!create.ifNotExists()
                || (create.index().name().flatMap(indexes::find).isEmpty()
                        && create.index()
                                .name()
                                .filter(this::isUniqueOfDocuments)
                                .isEmpty()
                        && create.index().name().map(idleIndexes::find).isEmpty()
                        && create.index().name().map(vectorIndexes::find).isEmpty()
                        && create.index().name().filter(this::isOfRelation).isEmpty())) {
            addIndex(create.index(), create.unique());
        }
        return plan(create.position());
    }

    /** Such an index has only its guards. */
    private boolean isUniqueOfDocuments(Identifier name) {
        return draft.constraints.stream()
                .anyMatch(each -> each instanceof TableConstraint.Unique unique
                        && unique.name().equals(name.text())
                        && draft.hasDocuments(unique.parts()));
    }

    private boolean isOfRelation(Identifier name) {
        return draft.madeNames().isOfRelation(name.text())
                || (draft.names().areExact() && draft.indexNames().contains(name.text()));
    }

    /** The plan of a change of the sequences that the columns own or draw from. */
    Plan.Defining changeSequences(Consumer<ColumnSequences> change, Position position) {
        change.accept(sequences);
        return plan(position);
    }

    Plan.Defining renameIndex(Statement.RenameIndex rename) {
        Alteration renaming = new Alteration.RenameConstraint(rename.index(), rename.name(), rename.position());
        if (!idleIndexes.change(renaming) && !vectorIndexes.change(renaming)) {
            constraints.rename(rename.index(), rename.name());
        }
        return plan(rename.position());
    }

    Plan.Defining dropIndexes(List<Statement.DropIndex> drops) {
        return bind(drops.stream().map(this::alteration).toList(), drops.get(0).position());
    }

    /** With its table, DROP INDEX is also MySQL's statement for dropping a unique constraint. */
    private Alteration alteration(Statement.DropIndex drop) {
        String name = constraints.find(drop.index());
        if (draft.names().areExact() && draft.keyName().equals(name)) {
            throw new QueryException(
                    QueryErrorCode.DEPENDENT_OBJECTS,
                    "the index " + name + " belongs to the primary key; to drop both, write ALTER TABLE "
                            + DefinitionText.name(table.name()) + " DROP CONSTRAINT " + DefinitionText.name(name),
                    drop.index().position());
        } else if (drop.table().isEmpty()
                && draft.constraints.stream()
                        .anyMatch(each -> each instanceof TableConstraint.Unique unique
                                && !unique.isIndex()
                                && unique.name().equals(name))) {
            throw new QueryException(
                    QueryErrorCode.DEPENDENT_OBJECTS,
                    "the index " + name + " belongs to a unique constraint; to drop both, write ALTER TABLE "
                            + DefinitionText.name(table.name()) + " DROP CONSTRAINT " + DefinitionText.name(name),
                    drop.index().position());
        }
        return new Alteration.DropTableIndex(drop.ifExists(), drop.index(), drop.position());
    }

    /** The plan of a change to each column of some enums or domains. */
    Plan.Defining changeColumns(
            Predicate<UserType> types, BiConsumer<TableAlteration, TableDraft.Slot> change, Position position) {
        draft.columns.stream()
                .filter(slot -> slot.userType != null && types.test(slot.userType))
                .toList()
                .forEach(slot -> change.accept(this, slot));
        return plan(position);
    }

    String name() {
        return draft.name;
    }

    void renameLabel(TableDraft.Slot slot, EnumFunction.Renaming renaming, Position position) {
        new LabelRenaming(draft, constraints, renaming).apply(slot, position);
    }

    void followDomain(TableDraft.Slot slot, Domain domain, boolean checksRows) {
        columns.followDomain(slot, domain, checksRows);
    }

    void dropColumn(TableDraft.Slot slot, Position position) {
        columns.drop(slot, position);
    }

    private Plan.Defining plan(Position position) {
        if (draft.isSqlTable() && draft.columns.isEmpty()) {
            throw Refusal.invalid("a table needs a column; DROP TABLE drops this one", position);
        }
        vectorIndexes.checkTypes(position);
        sequences.dropWithColumns(position);
        ExpiryRules.check(draft, switches, position);
        return new DraftResult(draft, indexes, position).change(switches);
    }

    private boolean changeColumn(Alteration alteration) {
        if (alteration instanceof Alteration.AddColumn add) {
            columns.add(add);
        } else if (alteration instanceof Alteration.RenameColumn rename) {
            columns.rename(rename.column(), rename.name());
        } else if (alteration instanceof Alteration.ChangeType change) {
            columns.changeType(change.column(), change.type(), change.using());
        } else if (alteration instanceof Alteration.RedeclareColumn change) {
            columns.redeclare(change);
        } else if (alteration instanceof Alteration.SetDefault set) {
            columns.setDefault(set.column(), set.value());
        } else if (alteration instanceof Alteration.SetNotNull set) {
            columns.setNotNull(set.column(), set.notNull());
        } else if (alteration instanceof Alteration.SetIdentity set) {
            columns.setIdentity(set.column(), set.identity());
        } else if (alteration instanceof Alteration.DropExpression drop) {
            new GeneratedColumns(draft).dropExpression(drop);
        } else if (alteration instanceof Alteration.RestartIdentity restart) {
            columns.restart(Optional.of(restart.column()), restart.next(), restart.position());
        } else if (alteration instanceof Alteration.SetGeneration set) {
            columns.setGeneration(set);
        } else {
            return false;
        }
        return true;
    }

    private boolean changeConstraint(Alteration alteration) {
        if (alteration instanceof Alteration.AddConstraint add) {
            if (!add.ifNotExists()
                    || add.constraint().name().map(constraints::find).isEmpty()) {
                constraints.add(add.constraint());
            }
        } else if (alteration instanceof Alteration.DropConstraint drop) {
            constraints.drop(drop);
        } else if (alteration instanceof Alteration.RenameConstraint rename) {
            constraints.requireConstraint(rename.constraint());
            constraints.rename(rename.constraint(), rename.name());
        } else if (alteration instanceof Alteration.ValidateConstraint validate) {
            constraints.validate(validate.constraint());
        } else if (alteration instanceof Alteration.AdoptIndex adopt) {
            constraints.adopt(adopt);
        } else if (alteration instanceof Alteration.SetTiming set) {
            constraints.setTiming(set);
        } else if (alteration instanceof Alteration.SwitchTriggers change) {
            draft.options.compute(TableTraits.UNCHECKED_TAG, (tag, old) -> change.enables() ? null : "true");
        } else if (alteration instanceof Alteration.AddIndex add) {
            addIndex(add.index(), false);
        } else if (alteration instanceof Alteration.DropTableIndex drop) {
            dropIndex(drop);
        } else {
            return false;
        }
        return true;
    }

    private void changeTable(Alteration alteration) {
        if (alteration instanceof Alteration.SetOptions set) {
            List<Statement.Option> options = StorageOptions.without(set.options(), draft.binding);
            draft.options.putAll(
                    TableOptions.tags(options, draft.binding.catalog().capabilities(), draft.binding.options()));
            OrderedOption.among(options).ifPresent(new TableOrdering(draft, indexes)::set);
            TableSchema sofar = new TableSchema(
                    draft.columns.stream().map(slot -> slot.definition).toList(), draft.options, null);
            switches = SwitchOptions.bind(options, table.withSchema(sofar)).after(switches);
            if (BillingOptions.areAmong(options)) {
                setCapacity(options, Dimension.TABLE);
            }
        } else if (alteration instanceof Alteration.SetIndexOptions set) {
            List<Statement.Option> options = StorageOptions.without(set.options(), draft.binding);
            IndexDefinition index = IndexBinder.requireGlobal(
                    existingIndex(set.index()), set.index().position());
            OrderedOption.among(options).ifPresent(option -> indexes.order(index, option));
            setCapacity(options, index.name());
        } else if (alteration instanceof Alteration.RenameTo rename) {
            rename(rename.name());
        } else {
            TableDeclaration.take((Alteration.TableOption) alteration, draft, columns);
        }
    }

    /** The primary key keeps its name, as in PostgreSQL. */
    private void rename(Identifier name) {
        String former = draft.name;
        String keyName = draft.keyName();
        draft.name =
                StoredNames.renamed(draft.name, (StoredNames.isTemporary(draft.name) ? name.folded() : name).text());
        draft.constraints.replaceAll(each ->
                each instanceof TableConstraint.ForeignKey key && key.parent().equals(former)
                        ? key.to(draft.name, key.referenced())
                        : each);
        if (draft.isSqlTable()) {
            constraints.nameKey(keyName);
        }
        // A table of the protocol stays case-sensitive, so renaming it needs no permission for tags.
        if (!table.columns().isEmpty() || table.tags().containsKey(NameCase.TAG)) {
            draft.options.put(NameCase.TAG, NameCase.of(name).text());
        }
    }

    private void addIndex(IndexDeclaration index, boolean isUnique) {
        if (VectorIndexAlterations.takes(index)) {
            vectorIndexes.add(index, isUnique);
            return;
        } else if (idleIndexes.takes(index, isUnique)) {
            idleIndexes.add(index, isUnique);
            return;
        }
        List<Statement.Option> options = StorageOptions.without(index.options(), draft.binding);
        if (isUnique && options.isEmpty() && draft.isSqlTable() && draft.hasDocuments(indexes.parts(index))) {
            constraints.addUnique(
                    index.name()
                            .map(idleIndexes::free)
                            .orElseGet(() -> draft.madeNames().ofIndex(index)),
                    index);
            return;
        }
        String name = indexes.add(index);
        if (isUnique) {
            constraints.addUnique(name, index);
        }
        if (!options.isEmpty()) {
            CapacityPlan capacity = BillingOptions.bindNew(options, TableKeys.indexName(name), table);
            BillingOptions.checkScales(capacity, catalog, options);
            draft.indexCapacity.put(TableKeys.indexName(name), capacity);
        }
    }

    private void dropIndex(Alteration.DropTableIndex drop) {
        String constraint = constraints.find(drop.index());
        if (draft.constraints.stream()
                .anyMatch(each ->
                        each instanceof TableConstraint.Unique && each.name().equals(constraint))) {
            constraints.remove(constraint, false, drop.position());
        } else if (!drop.ifExists() || indexes.find(drop.index()).isPresent()) {
            IndexDefinition index = existingIndex(drop.index());
            if (!index.isGlobal()) {
                throw Refusal.invalid(
                        "the local index " + index.name() + " lives as long as its table",
                        drop.index().position());
            }
            indexes.refuseKeyIndex(index.name(), drop.index().position());
            indexes.remove(index.name());
        }
    }

    private IndexDefinition existingIndex(Identifier index) {
        return indexes.find(index)
                .orElseThrow(() -> new QueryException(
                        QueryErrorCode.UNKNOWN_INDEX,
                        "the table " + table.name() + " has no index " + index.text(),
                        index.position()));
    }

    private void setCapacity(List<Statement.Option> options, String index) {
        TableDefinition before = billed == null ? catalog.withCapacity(table) : billed;
        CapacityPlan plan = BillingOptions.bind(options, index, before);
        BillingOptions.checkScales(plan, catalog, options);
        billed = BillingOptions.after(before, plan, null, options);
        switches = switches.with(plan);
    }
}
