package io.partita.engine.api.scope;

import io.partita.engine.api.table.CatalogWatch;
import io.partita.engine.api.table.DatabaseHome;
import io.partita.engine.api.table.TableDefinition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A watch that takes the names of tables without their prefix. */
record PrefixedWatch(CatalogWatch watch, TablePrefix prefix) implements CatalogWatch {
    @Override
    public long version() {
        return watch.version();
    }

    @Override
    public Object stateOf(String table) {
        return watch.stateOf(prefix.stored(table));
    }

    @Override
    public boolean indexesAnswerForGuards() {
        return watch.indexesAnswerForGuards();
    }

    @Override
    public boolean isInProcess() {
        return watch.isInProcess();
    }

    @Override
    public List<TableDefinition> tables() {
        return watch.tables();
    }

    @Override
    public List<TableDefinition> forks() {
        return watch.forks();
    }

    @Override
    public @Nullable TableDefinition definitionOf(String table) {
        return watch.definitionOf(prefix.stored(table));
    }

    @Override
    public void awaitPublished() {
        watch.awaitPublished();
    }

    @Override
    public void publish() {
        watch.publish();
    }

    @Override
    public DatabaseHome homeOf(String table) {
        return watch.homeOf(prefix.text() + table);
    }
}
