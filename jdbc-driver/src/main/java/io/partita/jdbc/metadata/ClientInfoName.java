package io.partita.jdbc.metadata;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The client info properties that JDBC suggests; they are kept and told, and change nothing. */
public final class ClientInfoName {
    public static final List<String> ALL = List.of("ApplicationName", "ClientHostname", "ClientUser");

    /** What migration tools ask for before they drop all tables. It cannot be set. */
    public static final String MAY_DROP_ALL = "MayDropAll";

    /** Characters of a value. */
    public static final int MAX_LENGTH = 1_000;

    private ClientInfoName() {}

    public static boolean isKnown(@Nullable String name) {
        return name != null && ALL.contains(name);
    }
}
