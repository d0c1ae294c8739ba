package io.partita.engine.api.lock;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The owners of locks that run in the process of their engine. Both end together, so these locks need no lease. Safe for any number of threads. */
public final class LivingOwners {
    private static final Set<String> OWNERS = ConcurrentHashMap.newKeySet();

    private LivingOwners() {}

    public static void add(String owner) {
        OWNERS.add(owner);
    }

    public static void remove(String owner) {
        OWNERS.remove(owner);
    }

    public static boolean contains(String owner) {
        return OWNERS.contains(owner);
    }
}
