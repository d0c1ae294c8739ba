package io.partita.tck.sql.online;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.tck.fixtures.Seeds;
import io.partita.tck.sql.estimates.Client;
import io.partita.tck.sql.golden.home.ClusterHome;
import io.partita.tck.sql.golden.home.ServerHome;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No statement or transaction fails beside the online changes, and the rules and indexes are whole afterwards. */
@Timeout(600)
class BusyShopTest {

    private static final int ROWS = 1_500;

    @ParameterizedTest
    @Tag("ci")
    @ValueSource(strings = {"dialect=postgresql", "tablePrefix=shop_"})
    void embedded(String properties) throws Exception {
        migrate("jdbc:partita:mem:busy-" + UUID.randomUUID(), properties);
    }

    @ParameterizedTest
    @Tag("extended")
    @ValueSource(strings = {"driver", "server"})
    void onAServer(String execution) throws Exception {
        ServerHome home = new ServerHome();
        try {
            migrate(home.open().replace("execution=driver", "execution=" + execution), "dialect=postgresql");
        } finally {
            home.close();
        }
    }

    @Test
    @Tag("extended")
    void inACluster(@TempDir Path directory) throws Exception {
        ClusterHome home = new ClusterHome(directory, 4);
        try {
            migrate(home.open(), "dialect=postgresql");
        } finally {
            home.stop();
        }
    }

    private static void migrate(String database, String properties) throws Exception {
        String url = database + (database.contains("?") ? "&" : "?") + properties;
        try (Client migrator = new Client(url);
                BusyShop shop = new BusyShop(() -> DriverManager.getConnection(url), ROWS)) {
            shop.start(Seeds.one(), 3);
            for (String change : BusyShop.CHANGES) {
                migrator.run(change);
                System.out.println(shop.takeWaits() + " " + change);
            }
            shop.finish();
            migrator.run("ALTER TABLE orders RENAME id TO num");
            List<String> codes = migrator.run("SELECT code FROM orders WHERE MOD(num, 10) = 0 LIMIT 150");
            for (String code : codes) {
                assertThat(migrator.run(
                                "SELECT code FROM orders WHERE LOWER(code) = '" + code.toLowerCase(Locale.ROOT) + "'"))
                        .containsExactly(code);
                assertThatThrownBy(() -> migrator.run("INSERT INTO orders (num, code) VALUES (0, '" + code + "')"))
                        .hasMessageContaining("by_code");
            }
            assertThatThrownBy(() -> migrator.run("DELETE FROM buyers WHERE id = 7"))
                    .hasMessageContaining("of_buyer");
        }
    }
}
