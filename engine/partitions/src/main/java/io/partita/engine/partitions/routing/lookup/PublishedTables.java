package io.partita.engine.partitions.routing.lookup;

import io.partita.engine.api.table.DatabaseHome;
import io.partita.engine.partitions.catalog.Catalog;

/** A catalog as callers see it: without its hidden tables. */
public record PublishedTables(CatalogSource all) implements CatalogSource {
    @Override
    public Catalog catalog() {
        return all.catalog().visible();
    }

    @Override
    public Catalog refreshed() {
        return all.refreshed().visible();
    }

    @Override
    public void awaitPublished() {
        all.awaitPublished();
    }

    @Override
    public void publish() {
        all.publish();
    }

    @Override
    public boolean follow(int attempts) {
        return all.follow(attempts);
    }

    @Override
    public boolean awaitCommit(int attempts) {
        return all.awaitCommit(attempts);
    }

    @Override
    public DatabaseHome homeOf(String table) {
        return all.homeOf(table);
    }
}
