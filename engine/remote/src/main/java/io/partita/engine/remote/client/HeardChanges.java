package io.partita.engine.remote.client;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Counts the changes of the catalog that answers reveal. A version falls when a server starts again with other data. Safe for many threads. */
final class HeardChanges {
    private final Map<String, Long> versionOfNode = new ConcurrentHashMap<>();
    private long lastCounted;
    private volatile long count;

    /** Notes the version in an answer, which is 0 if it names none. */
    void heard(String node, long version) {
        if (version != 0 && versionOfNode.getOrDefault(node, 0L) != version) {
            changed(node, version);
        }
    }

    private synchronized void changed(String node, long version) {
        if (version != lastCounted) {
            lastCounted = version;
            count++;
        }
        versionOfNode.put(node, version);
    }

    long count() {
        return count;
    }
}
