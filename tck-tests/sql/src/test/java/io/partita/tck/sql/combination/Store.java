package io.partita.tck.sql.combination;

import io.partita.engine.api.StoreLocation;
import io.partita.tck.sql.golden.home.Home;
import io.partita.tck.sql.golden.home.MemoryHome;
import io.partita.tck.sql.golden.home.ServerHome;
import java.nio.file.Path;

/** How a client reaches its database. */
enum Store {
    EMBEDDED,
    SERVER,
    SESSION;

    Home inMemory() {
        return this != EMBEDDED ? served(new ServerHome()) : new MemoryHome();
    }

    private Home served(ServerHome server) {
        return this == SESSION ? server.withSessions() : server;
    }

    Home in(Path directory) {
        return this != EMBEDDED
                ? served(new ServerHome(new StoreLocation.Directory(directory)))
                : Home.at("jdbc:partita:file:" + directory);
    }
}
