package io.partita.planner.bind.definition;

import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Statement;
import io.partita.parser.syntax.Statement.Alteration;
import io.partita.parser.syntax.Statement.IndexDeclaration;
import io.partita.planner.model.catalog.NameMatch;
import io.partita.planner.model.catalog.Named;
import io.partita.planner.model.catalog.SqlCatalog;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.catalog.View;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.plan.CapacityPlan;
import io.partita.planner.model.plan.Plan;
import io.partita.planner.model.session.Execution.Warning;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Binds the statements that define or show tables.  */
public final class DefinitionBinder {
    private final SqlCatalog catalog;
    private final DefinedNames names;

    private final ColumnBinder columns;
    private final Consumer<Warning> warnings;

    /**
     * A binder for one statement.
     *
     * @param values binds the expression of a DEFAULT
     */
    public DefinitionBinder(SqlCatalog catalog, Function<Expression, Scalar> values, Consumer<Warning> warnings) {
        this.columns = new ColumnBinder(values);
        this.warnings = warnings;
        this.catalog = catalog;
        this.names = new DefinedNames(catalog, warnings);
    }

    /**
     * The plan of a definition, of SHOW or of DESCRIBE; null for any other statement.
     *
     * @throws QueryException if the definition makes no sense, with the position and the cure
     */
    public @Nullable Plan bind(Statement statement) {
        if (statement instanceof Statement.CreateTable create) {
            return create(create);
        } else if (statement instanceof Statement.DropTable drop) {
            return drop(drop);
        } else if (statement instanceof Statement.CreateIndex create) {
            if (create.unique()) {
                SqlTable table = catalog.table(create.table());
                new KeyConstraints(table.description().definition().key(), table.columns())
                        .checkUnique(create.index().columns().stream()
                                .map(Statement.IndexColumn::name)
                                .toList());
            }
            return addIndex(create.table(), create.index(), create.ifNotExists());
        } else if (statement instanceof Statement.DropIndex drop) {
            return dropIndex(drop);
        } else if (statement instanceof Statement.AlterTable alter) {
            return alter(alter);
        } else if (statement instanceof Statement.Comment comment) {
            return new TableAlteration(catalog.fresh(catalog.table(comment.table())), columns, catalog).bind(comment);
        } else if (statement instanceof Statement.Truncate truncate) {
            return new Plan.TruncatingTable(target(truncate.table()).name());
        }
        return show(statement);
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
        } else if (statement instanceof Statement.ShowCapacity show) {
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
        if (named instanceof View) {
            return named.name();
        }
        throw new QueryException(
                QueryErrorCode.WRONG_OBJECT,
                "\"" + named.name() + "\" is a table; SHOW CREATE TABLE shows its definition",
                name.position());
    }

    private Plan create(Statement.CreateTable create) {
        String other = collidingTable(create.table());
        Plan plan = new TableDeclaration(create, columns, warnings).bind();
        if (other == null) {
            return plan;
        } else if (create.ifNotExists()) {
            return new Plan.Unchanged();
        }
        throw DefinedNames.taken(create.table(), "table", other);
    }

    /** The table that has this name in another case, or null. The store itself refuses the same case. */
    private @Nullable String collidingTable(Identifier name) {
        Named existing = names.colliding(name);
        if (existing instanceof View) {
            throw new QueryException(
                    QueryErrorCode.DUPLICATE_TABLE,
                    "there is a view \"" + existing.name() + "\"; a table needs a name of its own",
                    name.position());
        }
        return existing == null || existing.name().equals(name.text()) ? null : existing.name();
    }

    private String tableName(Identifier table) {
        SqlTable found = catalog.table(table);
        found.schemaWarning().ifPresent(text -> warnings.accept(new Warning(SqlTable.UNREADABLE_SCHEMA, text)));
        return found.name();
    }

    private Plan drop(Statement.DropTable drop) {
        Named target = drop.ifExists() ? names.target(drop.table(), true) : target(drop.table());
        if (target instanceof View view) {
            throw view.isNoTable(drop.table().position());
        }
        return new Plan.DroppingTable(
                target == null ? drop.table().text() : target.name(), drop.ifExists(), drop.dependents());
    }

    /** The table that a statement drops, empties or renames. The catalog words the errors for a view or no table. */
    private SqlTable target(Identifier name) {
        Named target = names.target(name, false);
        return catalog.table(new Identifier(target == null ? name.text() : target.name(), true, name.position()));
    }

    private Plan alter(Statement.AlterTable alter) {
        Alteration alteration = alter.alterations().get(0);
        boolean several = alter.alterations().size() > 1;
        if (several && alter.alterations().stream().anyMatch(DefinitionBinder::changesIndex)) {
            throw Refusal.invalid(
                    "an index takes a while to be made or dropped, so it has an ALTER TABLE of its own",
                    alter.alterations().get(1).position());
        } else if (alteration instanceof Statement.AddIndex add) {
            return addIndex(alter.table(), add.index(), false);
        } else if (alteration instanceof Statement.DropTableIndex drop) {
            return dropIndex(new Statement.DropIndex(false, drop.index(), Optional.of(alter.table()), drop.position()));
        }
        List<Identifier> newNames = alter.alterations().stream()
                .filter(Statement.RenameTo.class::isInstance)
                .map(rename -> ((Statement.RenameTo) rename).name())
                .toList();
        SqlTable table = newNames.isEmpty() ? catalog.table(alter.table()) : target(alter.table());
        for (Identifier name : newNames) {
            String other = collidingTable(name);
            if (other != null && !other.equals(table.name())) {
                throw DefinedNames.taken(name, "table", other);
            }
        }
        return new TableAlteration(catalog.fresh(table), columns, catalog).bind(alter.alterations());
    }

    private static boolean changesIndex(Alteration alteration) {
        return alteration instanceof Statement.AddIndex || alteration instanceof Statement.DropTableIndex;
    }

    private Plan addIndex(Identifier table, IndexDeclaration declaration, boolean ifNotExists) {
        TableDefinition definition = catalog.table(table).description().definition();
        IndexDefinition index = new IndexBinder(
                        definition.key(), new KnownAttributeTypes(catalog.table(table)::columns))
                .bind(declaration);
        if (!index.isGlobal()) {
            throw Refusal.invalid(
                    "a local index can only be declared with its table, in CREATE TABLE; make it GLOBAL",
                    declaration.position());
        }
        String existing = indexName(definition, declaration.name()).orElse(index.name());
        if (existing.equals(index.name())) {
            TableDefinition billed = declaration.options().isEmpty()
                    ? definition
                    : catalog.fresh(catalog.table(table)).description().definition();
            CapacityPlan capacity = BillingOptions.bindNew(declaration.options(), index.name(), billed);
            BillingOptions.checkScales(capacity, catalog, declaration.options());
            return new Plan.AlteringTable(
                    new TableUpdate.AddIndex(definition.name(), index, capacity.change()),
                    ifNotExists,
                    capacity.scalings(definition.name()));
        } else if (ifNotExists) {
            return new Plan.Unchanged();
        }
        throw DefinedNames.taken(declaration.name(), "index", existing);
    }

    /** The one table that has an index of this name; null if none has, and the statement allows that. */
    private @Nullable TableDefinition ownerOf(Statement.DropIndex drop) {
        Identifier index = drop.index();
        List<TableDefinition> owners = catalog.tableNames().stream()
                .flatMap(table -> catalog.keysOf(table).stream())
                .map(TableDescription::definition)
                .filter(table -> indexName(table, index).isPresent())
                .limit(2)
                .toList();
        if (owners.size() > 1) {
            throw new QueryException(
                    QueryErrorCode.AMBIGUOUS_NAME,
                    "the tables " + owners.get(0).name() + " and "
                            + owners.get(1).name() + " both have an index " + index.text() + "; add ON and the table",
                    index.position());
        } else if (owners.isEmpty() && !drop.ifExists()) {
            throw new QueryException(
                    QueryErrorCode.UNKNOWN_INDEX,
                    "no table has an index " + index.text() + "; SHOW INDEXES lists them",
                    index.position());
        }
        return owners.isEmpty() ? null : owners.get(0);
    }

    private static Optional<String> indexName(TableDefinition table, Identifier index) {
        return Optional.ofNullable(NameMatch.of(
                        index,
                        table.indexes().stream().map(IndexDefinition::name).toList())
                .found());
    }

    private Plan dropIndex(Statement.DropIndex drop) {
        TableDefinition definition = drop.table().isPresent()
                ? catalog.table(drop.table().get()).description().definition()
                : ownerOf(drop);
        if (definition == null) {
            return new Plan.Unchanged();
        }
        String name = indexName(definition, drop.index()).orElse(drop.index().text());
        if (definition.index(name).filter(index -> !index.isGlobal()).isPresent()) {
            throw Refusal.invalid(
                    "the local index " + name + " lives as long as its table",
                    drop.index().position());
        }
        if (definition.index(name).isEmpty() && !drop.ifExists()) {
            throw new QueryException(
                    QueryErrorCode.UNKNOWN_INDEX,
                    "the table " + definition.name() + " has no index " + name,
                    drop.index().position());
        }
        return new Plan.AlteringTable(new TableUpdate.DropIndex(definition.name(), name), drop.ifExists(), List.of());
    }
}
