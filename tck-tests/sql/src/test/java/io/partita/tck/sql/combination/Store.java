package io.partita.tck.sql.combination;

import io.partita.engine.api.StoreLocation;
import io.partita.tck.sql.golden.Home;
import io.partita.tck.sql.golden.MemoryHome;
import io.partita.tck.sql.golden.ServerHome;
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
