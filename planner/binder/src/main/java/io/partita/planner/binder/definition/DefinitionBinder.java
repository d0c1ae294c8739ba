package io.partita.planner.binder.definition;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.system.StoredNames;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.parser.syntax.Alteration;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Statement;
import io.partita.planner.binder.bound.BoundStatement;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.definition.sketch.DefinedNames;
import io.partita.planner.binder.definition.sketch.Refusal;
import io.partita.planner.binder.definition.sketch.SharedNames;
import io.partita.planner.binder.definition.sketch.TableSketch;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.constraint.PendingChange;
import io.partita.planner.catalog.constraint.TableIntent;
import io.partita.planner.catalog.dependency.Dependencies;
import io.partita.planner.catalog.table.Named;
import io.partita.planner.catalog.table.SchemaObject;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableKeys;
import io.partita.planner.catalog.table.View;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution.Warning;
import io.partita.planner.values.session.Meaning;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Binds the statements that define or show tables.  */
public final class DefinitionBinder {
    /** Dumps revoke from PUBLIC, which has no rights here. */
    private static final Pattern OF_USERS = Pattern.compile(
            "(?is)(ALTER\\s+DEFAULT\\b.*\\b)?REVOKE\\b(?!.*\\bFROM\\s+PUBLIC(\\s+(CASCADE|RESTRICT))?$).*");

    /** The statements without an effect whose aim is reached already: they drop what cannot exist, or ask for the schema public. */
    private static final Pattern ALREADY_TRUE =
            Pattern.compile("(?i)DROP\\s+(?!\\s|EXTENSION)|CREATE\\s+SCHEMA\\s+IF\\b");

    private final SqlCatalog catalog;
    private final DefinedNames names;

    private final Binding binding;
    private final Consumer<Warning> warnings;

    /** A binder for one statement. */
    public DefinitionBinder(Binding binding) {
        this.binding = binding;
        this.warnings = binding.warnings()::add;
        this.catalog = binding.catalog();
        this.names = DefinedNames.of(binding);
    }

    /** A table as the store has it now, after any change that it is under. */
    static SqlTable current(Binding binding, SqlTable table) {
        return binding.catalog().settled(binding.catalog().fresh(table), TableIntent.DEFINE, binding.options());
    }

    /**
     * The plan of a definition, of SHOW or of DESCRIBE; null for any other statement.
     *
     * @throws QueryException if the definition makes no sense, with the position and the cure
     */
    public @Nullable Plan bind(Statement statement) {
        if (statement instanceof Statement.CreateTable create) {
            return isFree(create.table(), create.ifNotExists())
                    ? new TableDeclaration(create, binding).bind(null)
                    : new Plan.Unchanged();
        } else if (statement instanceof Statement.DropTable drop) {
            return drop(drop);
        } else if (statement instanceof Statement.Truncate truncate) {
            return truncate(truncate);
        } else if (statement instanceof Statement.CheckTable check) {
            return new Plan.CheckingTable(catalog.table(check.table())
                    .writable(check.table().position())
                    .name());
        } else if (statement instanceof Statement.Analyze analyze) {
            return new Plan.Analyzing(analyze.tables());
        } else if (statement instanceof Statement.WithoutEffect foreign) {
            if (OF_USERS.matcher(foreign.text()).matches()
                    && !catalog.rights(SystemTable.VIEWS.tableName()).user().isEmpty()) {
                throw new QueryException(
                        QueryErrorCode.NOT_SUPPORTED,
                        "REVOKE would take no right away, because policies decide what a user may do; run 'partita"
                                + " policy detach POLICY USER', or attach a policy that denies it",
                        foreign.position());
            } else if (!ALREADY_TRUE.matcher(foreign.text()).lookingAt()) {
                foreign.reason()
                        .ifPresentOrElse(
                                reason -> binding.warnWithoutEffect(foreign.text(), reason),
                                () -> binding.warnWithoutEffect(foreign.text()));
            }
            return new Plan.InOrder(List.of());
        } else if (statement instanceof Statement.CreateDatabase create) {
            return DatabaseBinder.create(create, binding);
        } else if (statement instanceof Statement.AlterDatabase alter) {
            return DatabaseBinder.alter(alter, binding);
        } else if (statement instanceof Statement.DropDatabase drop) {
            return new Plan.DroppingDatabase(drop.database().folded().text(), drop.ifExists(), drop.forces());
        } else if (statement instanceof Statement.OfTypes ofTypes) {
            return new UserTypeBinder(binding).bind(ofTypes);
        } else if (statement instanceof Statement.SetConstraints set) {
            return ConstraintModes.bind(set, catalog);
        }
        Plan plan = change(statement);
        plan = plan == null ? new SequenceBinder(binding).bind(statement) : plan;
        return plan == null ? show(statement) : plan;
    }

    /** CREATE TABLE … AS, whose query is planned like any other. */
    public BoundStatement bindCopy(Statement.CreateTableAs create) {
        return isFree(create.table(), create.ifNotExists())
                ? new CopyDeclaration(create, binding).bind()
                : new BoundStatement.Planned(new Plan.Unchanged());
    }

    /** Each table is changed once, whichever of its indexes go. */
    public Plan dropIndexes(List<Statement.DropIndex> drops) {
        Map<String, List<Statement.DropIndex>> byTable = new LinkedHashMap<>();
        for (Statement.DropIndex drop : drops) {
            Optional.ofNullable(ownerOf(drop.index(), drop.ifExists()))
                    .ifPresent(owner -> byTable.computeIfAbsent(owner.name(), first -> new ArrayList<>())
                            .add(drop));
        }
        return byTable.isEmpty()
                ? new Plan.Unchanged()
                : new Plan.InOrder(byTable.entrySet().stream()
                        .map(table -> new TableAlteration(catalog.table(table.getKey()), binding)
                                .dropIndexes(table.getValue()))
                        .toList());
    }

    /** PostgreSQL's ALTER TABLE also renames a view, a sequence or an index. Returns the statement that it means. */
    public Statement orOtherRenaming(Statement statement) {
        if (!binding.has(Meaning.WIDER_DEFINITIONS)
                || !(statement instanceof Statement.AlterTable alter)
                || alter.alterations().size() > 1
                || !(alter.alterations().get(0) instanceof Alteration.RenameTo rename)) {
            return statement;
        }
        Named named = names.colliding(alter.table());
        if (named != null) {
            return named instanceof View
                    ? new Statement.RenameView(false, alter.table(), rename.name(), alter.position())
                    : statement;
        } else if (catalog.sequences().find(alter.table().text()) != null) {
            return new Statement.RenameSequence(false, alter.table(), rename.name(), alter.position());
        }
        return ownerOf(alter.table(), true) == null
                ? statement
                : new Statement.RenameIndex(false, alter.table(), rename.name(), alter.position());
    }

    private @Nullable Plan change(Statement statement) {
        if (statement instanceof Statement.CreateIndex create) {
            return new TableAlteration(names.table(create.table()), binding).bind(create);
        } else if (statement instanceof Statement.DropIndex drop) {
            SqlTable owner = drop.table().map(catalog::table).orElseGet(() -> ownerOf(drop.index(), drop.ifExists()));
            return owner == null
                    ? new Plan.Unchanged()
                    : new TableAlteration(owner, binding).dropIndexes(List.of(drop));
        } else if (statement instanceof Statement.RenameIndex rename) {
            SqlTable owner = ownerOf(rename.index(), rename.ifExists());
            return owner == null ? new Plan.Unchanged() : new TableAlteration(owner, binding).renameIndex(rename);
        } else if (statement instanceof Statement.AlterIndex alter) {
            return changeIndex(
                    ownerOf(alter.index(), alter.ifExists()),
                    new Alteration.SetIndexOptions(alter.index(), alter.options(), alter.position()));
        } else if (statement instanceof Statement.Comment comment) {
            SqlTable table = names.table(comment.table());
            if (comment.constraint().isPresent() && !catalog.may("UpdateTable", table)) {
                binding.warnWithoutEffect("COMMENT ON CONSTRAINT", "the user may not alter the table");
                return new Plan.InOrder(List.of());
            }
            return new TableAlteration(table, binding).bind(comment);
        }
        return statement instanceof Statement.AlterTable alter ? alter(alter) : null;
    }

    private Plan changeIndex(@Nullable SqlTable owner, Alteration change) {
        return owner == null
                ? new Plan.Unchanged()
                : new TableAlteration(owner, binding).bind(List.of(change), change.position());
    }

    private @Nullable Plan show(Statement statement) {
        if (statement instanceof Statement.ShowTables show) {
            return new Plan.Showing(Plan.Subject.TABLES, show.like().orElse(null));
        } else if (statement instanceof Statement.ShowFunctions show) {
            return new Plan.Showing(Plan.Subject.FUNCTIONS, show.like().orElse(null));
        } else if (statement instanceof Statement.ShowIndexes show) {
            return new Plan.Showing(
                    Plan.Subject.INDEXES, show.table().map(this::tableName).orElse(null));
        } else if (statement instanceof Statement.ShowCreateTable show) {
            return catalog.named(show.table()) instanceof View view
                    ? new Plan.Showing(Plan.Subject.CREATE_VIEW, view.name())
                    : new Plan.Showing(Plan.Subject.CREATE_TABLE, tableName(show.table()));
        } else if (statement instanceof Statement.ShowCreateView show) {
            return new Plan.Showing(Plan.Subject.CREATE_VIEW, viewName(show.view()));
        } else if (statement instanceof Statement.ShowViews show) {
            return new Plan.Showing(Plan.Subject.VIEWS, show.like().orElse(null));
        } else if (statement instanceof Statement.ShowReport show) {
            return new Plan.Showing(
                    Plan.Subject.valueOf(show.view().name()),
                    show.table().map(this::tableName).orElse(null));
        } else if (statement instanceof Statement.Describe describe) {
            return new Plan.Showing(Plan.Subject.COLUMNS, tableName(describe.table()));
        }
        return null;
    }

    private String viewName(Identifier name) {
        Named named = catalog.named(name);
        if (named instanceof View || ((SqlTable) named).isMaterialized()) {
            return StoredNames.shown(named.name());
        }
        throw new QueryException(
                QueryErrorCode.WRONG_OBJECT,
                "\"" + named.name() + "\" is a table; SHOW CREATE TABLE shows its definition",
                name.position());
    }

    /** Whether CREATE TABLE goes on to the store, which refuses a name in the same case. */
    boolean isFree(Identifier name, boolean ifNotExists) {
        String other = collidingTable(name);
        if (other != null && !ifNotExists) {
            throw DefinedNames.taken(name, "table", other);
        }
        SharedNames others = new SharedNames(binding, catalog.newName(name));
        if (!ifNotExists) {
            others.requireFree(name);
        }
        return other == null
                && !(ifNotExists && others.relation(name.folded().text()).isPresent() && isFolded(name));
    }

    /** The name of a new document table keeps its case. */
    private static boolean isFolded(Identifier name) {
        return name.equals(name.folded());
    }

    /** The table that has this name in another case, or null. The store itself refuses the same case. */
    private @Nullable String collidingTable(Identifier name) {
        Named existing = names.colliding(name);
        if (existing instanceof SqlTable table && table.isUnsettled(TableIntent.READ)) {
            catalog.settle(table.name(), binding.options());
            existing = names.colliding(name);
        }
        if (existing instanceof View) {
            throw new QueryException(
                    QueryErrorCode.DUPLICATE_TABLE,
                    "there is a view \"" + existing.name() + "\"; a table needs a name of its own",
                    name.position());
        }
        return existing == null || existing.name().equals(catalog.newName(name)) ? null : existing.name();
    }

    private String tableName(Identifier table) {
        SqlTable found = catalog.settled(catalog.table(table), TableIntent.READ, binding.options());
        found.schemaWarning().ifPresent(text -> warnings.accept(new Warning(SqlTable.UNREADABLE_SCHEMA, text)));
        return found.name();
    }

    private Plan drop(Statement.DropTable drop) {
        Map<Identifier, @Nullable Named> targets = new LinkedHashMap<>();
        drop.tables().forEach(name -> targets.put(name, drop.ifExists() ? names.target(name, true) : target(name)));
        List<String> together = targets.values().stream()
                .filter(Objects::nonNull)
                .map(Named::name)
                .toList();
        List<Plan.Defining> plans = new ArrayList<>(
                new DependentDrops(binding, drop.dependents() == Statement.Dependents.CASCADE, drop.position())
                        .ofSequencesOf(targets.values().stream()
                                .filter(SqlTable.class::isInstance)
                                .map(SqlTable.class::cast)
                                .toList()));
        targets.forEach((name, target) -> {
            if (target instanceof View view) {
                throw view.isNoTable(name.position());
            } else if (target instanceof SqlTable table) {
                table.ordinary(name.position());
            }
            List<PendingChange.Follower> followers = new ArrayList<>();
            for (Referrers.Found found : target instanceof SqlTable table
                    ? Referrers.ofDropped(catalog.fresh(table), together, binding, name.position())
                    : List.<Referrers.Found>of()) {
                if (drop.dependents() != Statement.Dependents.CASCADE
                        && !together.contains(found.child().name())) {
                    throw found.dependency("the table \"" + target.name() + "\"", name.position());
                }
                if (!found.isHidden() || !together.contains(found.child().name())) {
                    followers.add(new PendingChange.Follower(
                            found.readableChild().name(), found.key().name(), null, List.of()));
                }
            }
            plans.add(new Plan.DroppingTable(
                    target == null ? catalog.newName(name) : target.name(),
                    drop.ifExists(),
                    drop.dependents() == Statement.Dependents.IGNORE
                                    && target instanceof SqlTable table
                                    && table.isSqlTable()
                            ? Statement.Dependents.RESTRICT
                            : drop.dependents(),
                    followers));
        });
        return plans.size() == 1 ? plans.get(0) : new Plan.InOrder(plans);
    }

    /** Children are emptied before their parents. */
    private Plan truncate(Statement.Truncate truncate) {
        List<SqlTable> tables =
                new ArrayList<>(truncate.tables().stream().map(this::target).toList());
        Set<String> listed = tables.stream().map(SqlTable::name).collect(Collectors.toSet());
        Set<String> ordered = new LinkedHashSet<>();
        Set<String> met = new HashSet<>();
        tables.forEach(table -> addWithChildren(table, truncate, listed, met, ordered));
        return new Plan.TruncatingTable(List.copyOf(ordered), truncate.restartsIdentity());
    }

    private void addWithChildren(
            SqlTable table, Statement.Truncate truncate, Set<String> listed, Set<String> met, Set<String> ordered) {
        if (!met.add(table.name())) {
            return;
        }
        for (Referrers.Found found : Referrers.of(
                catalog.fresh(table).writable(truncate.position()).ordinary(truncate.position()), binding)) {
            if (found.key().isEnforced()
                    && !truncate.cascades()
                    && !listed.contains(found.child().name())) {
                throw new QueryException(
                        QueryErrorCode.DEPENDENT_OBJECTS,
                        "the foreign key \"" + found.key().name() + "\" of table \""
                                + found.child().name() + "\" refers to \"" + table.name()
                                + "\"; name both tables, add CASCADE to empty both, or use DELETE",
                        truncate.position());
            } else if (found.key().isEnforced()) {
                SqlTable child = listed.contains(found.child().name()) ? found.child() : found.readableChild();
                addWithChildren(child, truncate, listed, met, ordered);
            }
        }
        ordered.add(table.name());
    }

    /** The table that a statement drops, empties or renames. The catalog words the errors for a view or no table. */
    private SqlTable target(Identifier name) {
        Named target = names.target(name, false);
        return catalog.table(new Identifier(target == null ? name.text() : target.name(), true, name.position()));
    }

    private Plan alter(Statement.AlterTable alter) {
        if (alter.ifExists() && names.target(alter.table(), true) == null) {
            return new Plan.Unchanged();
        }
        List<Identifier> newNames = alter.alterations().stream()
                .filter(Alteration.RenameTo.class::isInstance)
                .map(rename -> ((Alteration.RenameTo) rename).name())
                .toList();
        SqlTable table = newNames.isEmpty() ? names.table(alter.table()) : target(alter.table());
        for (Identifier name : StoredNames.isTemporary(table.name()) ? List.<Identifier>of() : newNames) {
            String other = collidingTable(name);
            if (other != null && !other.equals(table.name())) {
                throw DefinedNames.taken(name, "table", other);
            }
        }
        if (table.isSqlTable()) {
            newNames.forEach(new SharedNames(binding, table.name())::requireFreeBeside);
        }
        if (table.isMaterialized()) {
            return new MaterializedViewBinder(binding).alter(table, alter);
        }
        for (Alteration alteration : alter.alterations()) {
            if (alteration instanceof Alteration.DetachMirror detach) {
                if (alter.alterations().size() > 1) {
                    throw Refusal.invalid("DETACH MIRROR needs a statement of its own", detach.position());
                }
                return new Plan.DetachingMirror(table.name(), detach.isForced());
            }
        }
        Alteration.ChangeReplica ofReplica = alter.alterations().stream()
                .filter(Alteration.ChangeReplica.class::isInstance)
                .map(Alteration.ChangeReplica.class::cast)
                .findFirst()
                .orElse(null);
        return ofReplica != null
                ? ReplicaRules.bind(
                        current(binding, table), ofReplica, alter.alterations().size(), catalog)
                : inPasses(table, alter);
    }

    /** The dialect sql and document tables also take clauses that make sense only in their written order. */
    private Plan inPasses(SqlTable table, Statement.AlterTable alter) {
        List<Alteration> ordered = ClausePasses.ordered(alter.alterations());
        Set<Warning> earlier = Set.copyOf(binding.warnings());
        try {
            return new TableAlteration(table, binding).bind(ordered, alter.position());
        } catch (QueryException refusal) {
            if (ordered.equals(alter.alterations())
                    || refusal.getCause() instanceof StoreException
                    || (table.isSqlTable() && binding.has(Meaning.EXACT_NAMES))) {
                throw refusal;
            }
            binding.warnings().retainAll(earlier);
            return new TableAlteration(table, binding).bind(alter.alterations(), alter.position());
        }
    }

    /** The one table that has an index of this name; null if none has, and the statement allows that. Tables that the user may not describe do not count. */
    private @Nullable SqlTable ownerOf(Identifier index, boolean ifExists) {
        List<SqlTable> owners = new Dependencies(catalog)
                .listed().ownersInAnyCase(SchemaObject.index(index.text())).stream()
                        .filter(table -> hasIndex(table, index))
                        .toList();
        owners = preferring(
                owners, table -> !TableKeys.keyName(table.definition()).equalsIgnoreCase(index.text()));
        owners = preferring(owners, table -> binding.has(Meaning.EXACT_NAMES) && StoredNames.isTemporary(table.name()));
        if (owners.size() > 1) {
            throw new QueryException(
                    QueryErrorCode.AMBIGUOUS_NAME,
                    "the tables " + owners.get(0).name() + " and "
                            + owners.get(1).name() + " both have an index " + index.text()
                            + "; add ON and the table, or use ALTER TABLE",
                    index.position());
        } else if (owners.isEmpty() && !ifExists) {
            throw new QueryException(
                    QueryErrorCode.UNKNOWN_INDEX,
                    "no table has an index " + index.text() + "; SHOW INDEXES lists them",
                    index.position());
        }
        return owners.isEmpty() ? null : owners.get(0);
    }

    private boolean hasIndex(SqlTable table, Identifier index) {
        TableSketch sketch = new TableSketch(binding, table);
        Stream<String> names = Stream.concat(
                sketch.indexNames().stream(), sketch.indexes.stream().map(IndexDefinition::name));
        return sketch.names()
                        .find(
                                new Identifier(TableKeys.indexName(index.text()), index.quoted(), index.position()),
                                names.map(TableKeys::indexName).distinct().toList())
                != null;
    }

    private static List<SqlTable> preferring(List<SqlTable> tables, Predicate<SqlTable> isPreferred) {
        return tables.stream().anyMatch(isPreferred)
                ? tables.stream().filter(isPreferred).toList()
                : tables;
    }
}
