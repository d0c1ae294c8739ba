package io.partita.examples.frameworks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLEncoder;
import java.sql.Connection;
import java.sql.DriverManager;
import org.h2.server.web.WebServer;
import org.h2.tools.Server;
import org.junit.jupiter.api.Test;

/** H2's console, a generic JDBC tool, as a browser uses it. */
class H2ConsoleTest extends SharedDatabase {

    @Test
    void showsTheTreeAndEditsARow() throws Exception {
        jdbc.execute("CREATE TABLE members (id INT PRIMARY KEY, surname VARCHAR(20))");
        jdbc.execute("CREATE INDEX by_name ON members (surname)");
        jdbc.execute("CREATE VIEW everyone AS SELECT id FROM members");
        jdbc.execute("INSERT INTO members VALUES (1, 'Lovelace')");
        System.setProperty("h2.bindAddress", "127.0.0.1");
        WebServer web = new WebServer();
        Server server = new Server(web, "-webPort", "0", "-properties", "null").start();
        try (Connection connection = DriverManager.getConnection(URL)) {
            String session = "http://127.0.0.1:" + server.getPort() + "/PAGE.do?"
                    + URI.create(web.addSession(connection)).getQuery();
            assertThat(get(session, "tables", ""))
                    .contains("'members'", "'surname'", "'by_name'", "'everyone'")
                    .doesNotContain("Exception");
            assertThat(get(session, "query", "&sql=" + URLEncoder.encode("@edit SELECT * FROM public.members", UTF_8)))
                    .contains("Lovelace");
            assertThat(get(session, "editResult", "&op=1&row=1&r1c1=1&r1c2=Byron"))
                    .doesNotContain("Exception");
            assertThat(column("SELECT surname FROM members")).containsExactly("Byron");
        } finally {
            server.stop();
        }
    }

    private static String get(String session, String page, String parameters) throws IOException {
        try (InputStream body = URI.create(session.replace("PAGE", page) + parameters)
                .toURL()
                .openConnection(Proxy.NO_PROXY)
                .getInputStream()) {
            return new String(body.readAllBytes(), UTF_8);
        }
    }
}
