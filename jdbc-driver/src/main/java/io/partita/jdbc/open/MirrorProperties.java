package io.partita.jdbc.open;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.MirrorSource;
import io.partita.engine.api.error.StoreException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The properties by which a database in this process keeps mirrors. */
final class MirrorProperties {

    private MirrorProperties() {}

    /**
     * The source that some settings name, or null.
     *
     * @throws StoreException VALIDATION if they do not go together
     */
    static @Nullable MirrorSource source(
            StoreTarget target, ConnectionSettings settings, Function<StoreTarget, ItemStore> opener) {
        String url = settings.text(ConnectionProperty.MIRROR);
        String tables = settings.text(ConnectionProperty.MIRROR_TABLES);
        long maxLag = settings.number(ConnectionProperty.MIRROR_MAX_LAG);
        long readRate = settings.number(ConnectionProperty.MIRROR_READ_RATE);
        if (url.isEmpty() && tables.isEmpty() && maxLag == MirrorSource.MAX_LAG_SECONDS && readRate == 0) {
            return null;
        } else if (url.isEmpty() || tables.isBlank()) {
            throw refused("a mirror needs both properties, such as mirror=dynamodb://eu-central-1&mirrorTables=app");
        } else if (target instanceof StoreTarget.Endpoint) {
            throw refused("the property mirror is for a database in this process; a server takes the option --mirror");
        } else if (target instanceof StoreTarget.Directory directory && directory.readOnly()) {
            throw refused("a mirror needs a directory that can be written");
        } else if (!settings.text(ConnectionProperty.DATABASE)
                        .equals(ConnectionSettings.DEFAULT.text(ConnectionProperty.DATABASE))
                || !settings.text(ConnectionProperty.TABLE_PREFIX).isEmpty()) {
            throw refused("mirrors lie in the default database; leave out the properties database and tablePrefix");
        }
        ConnectionUrl source = parsed(url);
        return new MirrorSource(
                source.address().substring(ConnectionUrl.PREFIX.length()),
                () -> opener.apply(source.target()),
                List.of(tables.strip().split("\\s*,\\s*", -1)),
                Duration.ofSeconds(maxLag),
                readRate,
                Map.of());
    }

    private static ConnectionUrl parsed(String url) {
        try {
            ConnectionUrl source =
                    ConnectionUrl.parse(ConnectionUrl.isOurs(url) ? url : ConnectionUrl.PREFIX + url, new Properties());
            ConnectionProperty idle = source.settings().beyondTheEndpoint();
            if (!(source.target() instanceof StoreTarget.Endpoint)) {
                throw refused(
                        "the property mirror names a server, such as //HOST:PORT, or Amazon, such as dynamodb://eu-central-1");
            } else if (idle != null) {
                throw refused("the property " + idle.propertyName()
                        + " has no effect in the URL of a source; leave it out there");
            }
            return source;
        } catch (SQLException wrong) {
            throw refused("the property mirror is wrong: " + wrong.getMessage());
        }
    }

    private static StoreException refused(String message) {
        return StoreException.validation(message);
    }
}
