package io.partita.engine.server.session;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.scope.Databases;
import io.partita.engine.api.session.CurrentUser;
import io.partita.engine.api.session.Handshake;
import io.partita.engine.api.session.InProcessEndpoint;
import io.partita.engine.api.session.SessionHost;
import io.partita.engine.api.session.SessionRules;
import io.partita.engine.api.session.SessionService;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.http.HttpCall;
import io.partita.engine.server.http.HttpService;
import io.partita.engine.server.http.InProcessCalls;
import io.partita.engine.server.http.Upgrades;
import io.partita.engine.server.protocol.Authentication;
import io.partita.engine.server.protocol.Observer;
import io.partita.engine.server.signature.AccessKey;
import io.partita.engine.server.table.TableStates;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The server's part of the {@link Handshake}. The policies of the admitted user apply to each call of the {@link SessionStore}.
 */
public final class SessionEntrance implements Upgrades, SessionHost, AutoCloseable {
    private static final int MAX_PREFIX_LENGTH = 255;

    private final SessionService service;
    private final InProcessEndpoint.StoreProvider stores;
    private final Endpoints endpoints;
    private final Tables tables;

    /** How the server finds its callers, its operations behind any other way to find them, and who is told of requests. */
    public record Endpoints(
            Authentication authentication, Function<Authentication, HttpService> behind, Observer observer) {}

    /** The tables of the server, before any policy. */
    public record Tables(ItemStore store, TableStates states, Resources resources) {}

    /** @param service as {@link #startService} gives it */
    public SessionEntrance(SessionService service, Endpoints endpoints, Tables tables) {
        this.service = service;
        this.stores = Objects.requireNonNull(find(InProcessEndpoint.StoreProvider.class));
        this.endpoints = endpoints;
        this.tables = tables;
    }

    /** Null if no session is allowed, or if the class path lacks their modules. */
    public static @Nullable SessionService startService(SessionRules rules) {
        SessionService.Provider services = find(SessionService.Provider.class);
        InProcessEndpoint.StoreProvider stores = find(InProcessEndpoint.StoreProvider.class);
        return rules.most() == 0 || services == null || stores == null ? null : services.start(rules);
    }

    private static <T> @Nullable T find(Class<T> type) {
        return ServiceLoader.load(type, SessionEntrance.class.getClassLoader())
                .findFirst()
                .orElse(null);
    }

    @Override
    public boolean isAskedFor(HttpCall call) {
        String protocol = call.header("Upgrade");
        return protocol != null
                && Handshake.TARGET.equals(call.header("X-Amz-Target"))
                && call.header("Origin") == null
                && service.speaks(protocol);
    }

    @Override
    public String challenge() {
        return UUID.randomUUID().toString();
    }

    @Override
    public SessionService.@Nullable Listener open(HttpCall call, String challenge, SessionService.Client client) {
        String prefix = Handshake.tablePrefix(call.body(), challenge);
        if (prefix == null || prefix.length() > MAX_PREFIX_LENGTH) {
            return null;
        }
        try {
            return service.open(
                    Objects.requireNonNull(call.header("Upgrade")),
                    new AdmittedUser(endpoints.authentication().admit(call), call.peer()),
                    prefix,
                    client);
        } catch (ServiceException refused) {
            // The client's next ordinary request gets the reason.
            return null;
        }
    }

    @Override
    public SessionService service() {
        return service;
    }

    @Override
    public boolean hasDatabase(String tablePrefix, String name) {
        return Databases.of(tables.store(), tablePrefix).exists(name);
    }

    @Override
    public @Nullable KeyHolder find(String keyId, InetSocketAddress peer) {
        try {
            Authentication.Claim claim = endpoints.authentication().claim(keyId, peer);
            return claim == null ? null : new KeyHolder(new AdmittedUser(claim.admission(), peer), claim.password());
        } catch (ServiceException outOfDate) {
            throw new StoreException(ErrorCode.UNAVAILABLE, String.valueOf(outOfDate.getMessage()), outOfDate);
        }
    }

    @Override
    public void close() {
        service.close();
    }

    private final class AdmittedUser implements SessionService.User {
        private final Authentication.Admission admission;
        private final SessionStore.Origin origin;

        AdmittedUser(Authentication.Admission admission, InetSocketAddress peer) {
            this.admission = admission;
            this.origin = new SessionStore.Origin(
                    admission,
                    peer,
                    endpoints.observer(),
                    new StandingRights(tables.store()),
                    new PermittedTables(tables));
        }

        @Override
        public Object identity() {
            return List.of(admission.identity(), admission.networks());
        }

        @Override
        public @Nullable String name() {
            return admission.identity() instanceof AccessKey key ? key.userName() : null;
        }

        @Override
        public InetSocketAddress peer() {
            return origin.peer();
        }

        @Override
        public boolean isValid() {
            try {
                Authentication.Caller unused = admission.caller().get();
                return true;
            } catch (ServiceException revoked) {
                return false;
            }
        }

        @Override
        public @Nullable Object policies() {
            try {
                return admission.caller().get().permission().ofUser();
            } catch (ServiceException revoked) {
                return revoked;
            }
        }

        @Override
        public ItemStore openStore(String tablePrefix) {
            Supplier<SessionStore.Origin> current =
                    () -> CurrentUser.get() instanceof AdmittedUser user ? user.origin : origin;
            InProcessCalls calls = new InProcessCalls(
                    endpoints
                            .behind()
                            .apply(call -> current.get().admission().caller().get()),
                    () -> current.get().peer());
            return new SessionStore(stores.open(calls, tablePrefix), tables, current, stores);
        }
    }
}
