package io.partita.tck.sql.combination;

import io.partita.engine.api.StoreLocation;
import io.partita.tck.sql.golden.Home;
import io.partita.tck.sql.golden.ServerHome;
import java.nio.file.Path;
import java.util.UUID;

/** How a client reaches its database. */
enum Store {
    EMBEDDED,
    SERVER;

    Home inMemory() {
        return this == SERVER ? new ServerHome() : Home.at("jdbc:partita:mem:" + UUID.randomUUID());
    }

    Home in(Path directory) {
        return this == SERVER
                ? new ServerHome(new StoreLocation.Directory(directory))
                : Home.at("jdbc:partita:file:" + directory);
    }
}
