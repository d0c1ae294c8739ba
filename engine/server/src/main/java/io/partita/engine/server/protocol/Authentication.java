package io.partita.engine.server.protocol;

import io.partita.engine.api.endpoint.Secret;
import io.partita.engine.server.call.Permission;
import io.partita.engine.server.http.HttpCall;
import java.net.InetSocketAddress;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Finds out who calls. Safe for any number of threads. */
@FunctionalInterface
public interface Authentication {

    Caller ANONYMOUS = new Caller("anonymous", Permission.EVERYTHING);

    /** Nobody is asked, and everybody may do everything. */
    Authentication NONE = call -> ANONYMOUS;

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

    /** The admission that an access key would get, or null if there is no such key. The caller checks the password. */
    default @Nullable Claim claim(String keyId, InetSocketAddress peer) {
        return this == NONE ? new Claim(new Admission(ANONYMOUS, () -> ANONYMOUS), null) : null;
    }

    /** An admission, and the password that earns it; null if none is needed. */
    record Claim(Admission admission, @Nullable Secret password) {}

    /**
     * A caller who was authenticated once.
     *
     * @param identity equal only for callers who may do the same from the same address
     * @param networks the address ranges that policies name, and that contain the address of the caller
     * @param caller with the permissions of this moment; it fails as {@link #authenticate} does once the key is no longer valid
     */
    record Admission(Object identity, Set<String> networks, Supplier<Caller> caller) {
        public Admission(Object identity, Supplier<Caller> caller) {
            this(identity, Set.of(), caller);
        }
    }

    /** Who calls. */
    record Caller(String name, Permission permission) {}
}
