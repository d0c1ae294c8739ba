package io.partita.engine.server;

import io.partita.engine.api.objects.Buckets;
import io.partita.engine.api.session.SessionRules;
import io.partita.engine.server.http.Certificates;
import io.partita.engine.server.http.HttpLimits;
import io.partita.engine.server.protocol.AllowedOrigins;
import io.partita.engine.server.protocol.Authentication;
import io.partita.engine.server.protocol.Observer;
import io.partita.engine.server.protocol.RouterAddress;
import io.partita.engine.server.table.TableStates.Delays;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * How a server behaves.
 *
 * @param address where it listens; port 0 for any that is free
 * @param certificates for TLS, or null for plain HTTP
 * @param region what resources say where they are, for instance {@code us-east-1}
 * @param account whose resources are, twelve digits
 * @param delays how long tables are on their way at least
 * @param routers who else answers clients of the same cluster, this process first; empty if there is no cluster. Must not
 *     wait for anything
 * @param origins the web pages that may call it
 * @param buckets of exports and imports; they stay the caller's
 */
public record ServerOptions(
        InetSocketAddress address,
        @Nullable Certificates certificates,
        HttpLimits limits,
        String region,
        String account,
        Authentication authentication,
        Observer observer,
        Delays delays,
        Supplier<List<RouterAddress>> routers,
        AllowedOrigins origins,
        Buckets buckets,
        SessionRules sessions) {
    public static final int MAX_SESSIONS = 2_000;

    /** Whose the resources of a server are if nothing else is said. */
    public static final String ACCOUNT = "000000000000";

    /** Returns the default options: plain HTTP at the address. */
    public static ServerOptions of(InetSocketAddress address, Authentication authentication) {
        return builder(address, authentication).build();
    }

    public static Builder builder(InetSocketAddress address, Authentication authentication) {
        return new Builder(address, authentication);
    }

    /** A server without authentication accepts only local web pages by default. */
    public static AllowedOrigins defaultOrigins(Authentication authentication) {
        return authentication == Authentication.NONE ? AllowedOrigins.LOCAL : AllowedOrigins.ALL;
    }

    /** Collects the options that differ from the defaults. */
    public static final class Builder {
        private final InetSocketAddress address;
        private final Authentication authentication;
        private @Nullable Certificates certificates;
        private HttpLimits limits = HttpLimits.DEFAULT;
        private String region = "us-east-1";
        private String account = ACCOUNT;
        private Observer observer = Observer.NONE;
        private Delays delays = Delays.NONE;
        private Supplier<List<RouterAddress>> routers = List::of;
        private AllowedOrigins origins;
        private Buckets buckets = Buckets.NONE;
        private SessionRules sessions = SessionRules.of(MAX_SESSIONS);

        private Builder(InetSocketAddress address, Authentication authentication) {
            this.address = address;
            this.authentication = authentication;
            this.origins = defaultOrigins(authentication);
        }

        public Builder certificates(@Nullable Certificates certificates) {
            this.certificates = certificates;
            return this;
        }

        public Builder limits(HttpLimits limits) {
            this.limits = limits;
            return this;
        }

        public Builder region(String region) {
            this.region = region;
            return this;
        }

        public Builder account(String account) {
            this.account = account;
            return this;
        }

        public Builder observer(Observer observer) {
            this.observer = observer;
            return this;
        }

        public Builder delays(Delays delays) {
            this.delays = delays;
            return this;
        }

        public Builder routers(Supplier<List<RouterAddress>> routers) {
            this.routers = routers;
            return this;
        }

        public Builder origins(AllowedOrigins origins) {
            this.origins = origins;
            return this;
        }

        public Builder buckets(Buckets buckets) {
            this.buckets = buckets;
            return this;
        }

        public Builder maxSessions(int maxSessions) {
            return sessions(SessionRules.of(maxSessions));
        }

        public Builder sessions(SessionRules rules) {
            this.sessions = rules;
            return this;
        }

        public ServerOptions build() {
            return new ServerOptions(
                    address,
                    certificates,
                    limits,
                    region,
                    account,
                    authentication,
                    observer,
                    delays,
                    routers,
                    origins,
                    buckets,
                    sessions);
        }
    }
}
