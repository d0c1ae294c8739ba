package io.partita.engine.server.protocol;

import io.partita.engine.server.call.Permission;
import io.partita.engine.server.http.HttpCall;
import java.util.function.Supplier;

/** Finds out who calls. Safe for any number of threads. */
@FunctionalInterface
public interface Authentication {

    /** Nobody is asked, and everybody may do everything. */
    Authentication NONE = call -> new Caller("anonymous", Permission.EVERYTHING);

    /**
     * Who calls, and what they may do.
     *
     * @throws io.partita.engine.server.error.ServiceException if they are not who they say, or do not say it
     */
    Caller authenticate(HttpCall call);

    /** Authenticates the request that opens a session, and fails as {@link #authenticate} does. */
    default Admission admit(HttpCall call) {
        Caller caller = authenticate(call);
        return new Admission(caller, () -> caller);
    }

    /**
     * A caller who was authenticated once.
     *
     * @param identity equal only for callers who may do the same
     * @param caller with the permissions of this moment; it fails as {@link #authenticate} does once the key is no longer valid
     */
    record Admission(Object identity, Supplier<Caller> caller) {}

    /** Who calls. */
    record Caller(String name, Permission permission) {}
}
