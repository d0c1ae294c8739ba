package io.partita.pgwire.signin;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.session.SessionHost;
import io.partita.jdbc.open.ConnectionProperty;
import io.partita.jdbc.open.ConnectionUrl;
import io.partita.jdbc.open.SharedStores;
import io.partita.jdbc.open.StoreLease;
import java.net.InetSocketAddress;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * How a node reaches the other nodes as a client. During an upgrade, its port borrows their sessions, because only release 0.5.0 runs drafts then.
 *
 * @param addresses {@code host:port} of each node for clients, this one first
 * @param properties of the driver that such connections need
 */
public record OtherNodes(Supplier<List<String>> addresses, Map<String, String> properties) {

    public static final OtherNodes NONE = new OtherNodes(List::of, Map.of());

    /** Returns a share of the cluster under a client's key. Returns null if there is none to be had, or if her policies treat this node's address unlike her own. */
    @Nullable
    StoreLease lease(SessionHost host, String keyId, SessionHost.KeyHolder client) {
        List<String> all = addresses.get();
        if (all.size() < 2) {
            return null;
        }
        InetSocketAddress own =
                new InetSocketAddress(all.get(0).substring(0, all.get(0).lastIndexOf(':')), 0);
        SessionHost.KeyHolder fromHere = own.isUnresolved() ? null : host.find(keyId, own);
        if (fromHere == null || !fromHere.user().identity().equals(client.user().identity())) {
            return null;
        }
        Properties withKey = new Properties();
        withKey.putAll(properties);
        if (client.password() != null) {
            withKey.setProperty(ConnectionProperty.USER.propertyName(), keyId);
            withKey.setProperty(
                    ConnectionProperty.PASSWORD.propertyName(),
                    client.password().value());
        }
        try {
            return SharedStores.OF_THIS_JVM.lease(
                    ConnectionUrl.parse(ConnectionUrl.PREFIX + "//" + String.join(",", all), withKey)
                            .target());
        } catch (SQLException | StoreException unreachable) {
            // The client can do everything but drafts, whose refusal names the cure.
            return null;
        }
    }
}
