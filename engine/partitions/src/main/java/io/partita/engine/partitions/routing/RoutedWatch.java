package io.partita.engine.partitions.routing;

import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.CatalogWatch;
import io.partita.engine.api.table.DatabaseHome;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.routing.lookup.CatalogChanges;
import io.partita.engine.partitions.routing.lookup.CatalogSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The watch of a router's own catalog. */
record RoutedWatch(CatalogSource source, CatalogChanges changes) implements CatalogWatch {
    @Override
    public long version() {
        return source.catalog().version();
    }

    /** The version of an ordinary table also changes with splits and moves, which concern no plan. */
    @Override
    public Object stateOf(String name) {
        Table table = source.catalog().table(name);
        if (table == null) {
            return List.of();
        }
        return SystemTable.extendsCatalog(name)
                ? table.version()
                : List.of(
                        table.id(),
                        table.definition(),
                        table.timeToLive(),
                        table.indexes().stream().map(Index::status).toList());
    }

    @Override
    public boolean indexesAnswerForGuards() {
        return changes.isAlone();
    }

    @Override
    public boolean isInProcess() {
        return true;
    }

    @Override
    public List<TableDefinition> tables() {
        return definitions(false);
    }

    @Override
    public List<TableDefinition> forks() {
        return definitions(true);
    }

    @Override
    public @Nullable TableDefinition definitionOf(String name) {
        Table table = source.catalog().table(name);
        return table == null ? null : table.definition();
    }

    private List<TableDefinition> definitions(boolean ofForks) {
        return source.catalog().tables().stream()
                .map(Table::definition)
                .filter(table -> ForkName.isFork(table.name()) == ofForks)
                .toList();
    }

    @Override
    public void awaitPublished() {
        source.awaitPublished();
    }

    @Override
    public void publish() {
        source.publish();
    }

    /** Views and types are items, so a write of one has to change the catalog too. */
    void afterWrite(WriteRequest write) {
        Table table =
                SystemTable.extendsCatalog(write.table()) ? source.catalog().table(write.table()) : null;
        if (table != null) {
            CatalogChanges.afterChange(() -> {
                changes.make(new CatalogCommand.RenewTable(table.id()));
                publish();
                return table;
            });
        }
    }

    @Override
    public DatabaseHome homeOf(String table) {
        return source.homeOf(table);
    }
}
