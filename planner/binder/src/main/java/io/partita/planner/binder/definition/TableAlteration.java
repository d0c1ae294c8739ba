package io.partita.planner.binder.definition;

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
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.definition.index.IdleIndexes;
import io.partita.planner.binder.definition.index.IndexBinder;
import io.partita.planner.binder.definition.index.VectorIndexAlterations;
import io.partita.planner.binder.definition.option.BillingOptions;
import io.partita.planner.binder.definition.option.OrderedOption;
import io.partita.planner.binder.definition.option.StorageOptions;
import io.partita.planner.binder.definition.option.SwitchOptions;
import io.partita.planner.binder.definition.option.TableOptions;
import io.partita.planner.binder.definition.sketch.Refusal;
import io.partita.planner.binder.definition.sketch.TableSketch;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.table.DefinitionText;
import io.partita.planner.catalog.table.NameCase;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableKeys;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.plans.CapacityPlan;
import io.partita.planner.plans.Plan;
import io.partita.planner.plans.TableSwitches;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.EnumFunction;
import io.partita.planner.values.type.Domain;
import io.partita.planner.values.type.UserType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The statements that change one table: ALTER TABLE, COMMENT ON, CREATE INDEX and DROP INDEX. */
final class TableAlteration {
    private final TableSketch sketch;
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
        this.sketch = new TableSketch(binding, mayHaveRules ? current.writable(Position.NONE) : current);
        this.table = sketch.before.definition();
        this.catalog = binding.catalog();
        this.indexes = new IndexAlterations(sketch);
        this.idleIndexes = new IdleIndexes(sketch);
        this.vectorIndexes = new VectorIndexAlterations(sketch);
        this.constraints = new ConstraintAlterations(sketch, indexes);
        this.columns = new ColumnAlterations(sketch, constraints, indexes);
        this.sequences = new ColumnSequences(sketch);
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
                                        && sketch.find(drop.column())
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
            statement.column().ifPresentOrElse(column -> columns.comment(column, text), () -> sketch.comment = text);
        } else {
            String constraint = constraints.find(statement.constraint().get());
            if (constraint != null && sketch.keepsRules()) {
                sketch.notes.comment(constraint, text);
            } else {
                sketch.binding.warnWithoutEffect(
                        "COMMENT ON CONSTRAINT", "the table has no record of such a constraint");
            }
        }
        return plan(statement.position());
    }

    Plan.Defining bind(Statement.CreateIndex create) {
        sketch.isConcurrent = create.concurrently();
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
        return sketch.constraints.stream()
                .anyMatch(each -> each instanceof TableConstraint.Unique unique
                        && unique.name().equals(name.text())
                        && sketch.hasDocuments(unique.parts()));
    }

    private boolean isOfRelation(Identifier name) {
        return sketch.madeNames().isOfRelation(name.text())
                || (sketch.names().areExact() && sketch.indexNames().contains(name.text()));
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
        if (sketch.names().areExact() && sketch.keyName().equals(name)) {
            throw new QueryException(
                    QueryErrorCode.DEPENDENT_OBJECTS,
                    "the index " + name + " belongs to the primary key; to drop both, write ALTER TABLE "
                            + DefinitionText.name(table.name()) + " DROP CONSTRAINT " + DefinitionText.name(name),
                    drop.index().position());
        } else if (drop.table().isEmpty()
                && sketch.constraints.stream()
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

    /** Changes each column whose default has a constant of some types, although the column has another one. */
    TableAlteration changeDefaults(Set<String> types, Consumer<TableSketch.Slot> change) {
        sketch.columns.stream()
                .filter(slot -> slot.defaultType != null && types.contains(slot.defaultType))
                .forEach(change);
        return this;
    }

    /** The plan of a change to each column of some enums or domains. */
    Plan.Defining changeColumns(
            Predicate<UserType> types, BiConsumer<TableAlteration, TableSketch.Slot> change, Position position) {
        sketch.columns.stream()
                .filter(slot -> slot.userType != null && types.test(slot.userType))
                .toList()
                .forEach(slot -> change.accept(this, slot));
        return plan(position);
    }

    String name() {
        return sketch.name;
    }

    void renameLabel(TableSketch.Slot slot, EnumFunction.Renaming renaming, Position position) {
        new LabelRenaming(sketch, constraints, renaming).apply(slot, position);
    }

    void followDomain(TableSketch.Slot slot, Domain domain, boolean checksRows) {
        columns.followDomain(slot, domain, checksRows);
    }

    void dropColumn(TableSketch.Slot slot, Position position) {
        columns.drop(slot, position);
    }

    private Plan.Defining plan(Position position) {
        if (sketch.isSqlTable() && sketch.columns.isEmpty()) {
            throw Refusal.invalid("a table needs a column; DROP TABLE drops this one", position);
        }
        vectorIndexes.checkTypes(position);
        sequences.dropWithColumns(position);
        ExpiryRules.check(sketch, switches, position);
        return new SketchResult(sketch, indexes, position).change(switches);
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
            new GeneratedColumns(sketch).dropExpression(drop);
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
            sketch.options.compute(TableTraits.UNCHECKED_TAG, (tag, old) -> change.enables() ? null : "true");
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
            List<Statement.Option> options = StorageOptions.without(set.options(), sketch.binding);
            sketch.options.putAll(
                    TableOptions.tags(options, sketch.binding.catalog().capabilities(), sketch.binding.options()));
            OrderedOption.among(options).ifPresent(new TableOrdering(sketch, indexes)::set);
            TableSchema sofar = new TableSchema(
                    sketch.columns.stream().map(slot -> slot.definition).toList(), sketch.options, null);
            switches = SwitchOptions.bind(options, table.withSchema(sofar)).after(switches);
            if (BillingOptions.areAmong(options)) {
                setCapacity(options, Dimension.TABLE);
            }
        } else if (alteration instanceof Alteration.SetIndexOptions set) {
            List<Statement.Option> options = StorageOptions.without(set.options(), sketch.binding);
            IndexDefinition index = IndexBinder.requireGlobal(
                    existingIndex(set.index()), set.index().position());
            OrderedOption.among(options).ifPresent(option -> indexes.order(index, option));
            setCapacity(options, index.name());
        } else if (alteration instanceof Alteration.RenameTo rename) {
            rename(rename.name());
        } else {
            TableDeclaration.take((Alteration.TableOption) alteration, sketch, columns);
        }
    }

    /** The primary key keeps its name, as in PostgreSQL. */
    private void rename(Identifier name) {
        String former = sketch.name;
        String keyName = sketch.keyName();
        sketch.name =
                StoredNames.renamed(sketch.name, (StoredNames.isTemporary(sketch.name) ? name.folded() : name).text());
        sketch.constraints.replaceAll(each ->
                each instanceof TableConstraint.ForeignKey key && key.parent().equals(former)
                        ? key.to(sketch.name, key.referenced())
                        : each);
        if (sketch.isSqlTable()) {
            constraints.nameKey(keyName);
        }
        sketch.options.compute(
                TableTraits.MATERIALIZED_TAG,
                (tag, old) -> sketch.before.isMaterialized() ? StoredNames.shown(sketch.name) : null);
        // A table of the protocol stays case-sensitive, so renaming it needs no permission for tags.
        if (!table.columns().isEmpty() || table.tags().containsKey(NameCase.TAG)) {
            sketch.options.put(NameCase.TAG, NameCase.of(name).text());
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
        Map<Boolean, List<Statement.Option>> byValidate =
                StorageOptions.without(index.options(), sketch.binding).stream()
                        .collect(Collectors.partitioningBy(
                                option -> option.name().text().equalsIgnoreCase("validate")));
        List<Statement.Option> options = byValidate.get(false);
        if (isUnique && options.isEmpty() && sketch.isSqlTable() && sketch.hasDocuments(indexes.parts(index))) {
            constraints.addUnique(
                    index.name()
                            .map(idleIndexes::free)
                            .orElseGet(() -> sketch.madeNames().ofIndex(index)),
                    index);
            return;
        }
        String name = indexes.add(index);
        if (!byValidate.get(true).stream().allMatch(OrderedOption::truth)) {
            sketch.unvalidatedIndexes.add(TableKeys.indexName(name));
        }
        if (isUnique) {
            constraints.addUnique(name, index);
        }
        if (!options.isEmpty()) {
            CapacityPlan capacity = BillingOptions.bindNew(options, TableKeys.indexName(name), table);
            BillingOptions.checkScales(capacity, catalog, options);
            sketch.indexCapacity.put(TableKeys.indexName(name), capacity);
        }
    }

    private void dropIndex(Alteration.DropTableIndex drop) {
        String constraint = constraints.find(drop.index());
        if (sketch.constraints.stream()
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
