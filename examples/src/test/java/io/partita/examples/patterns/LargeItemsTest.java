package io.partita.examples.patterns;

import static io.partita.examples.patterns.CostSheet.execute;
import static io.partita.examples.patterns.PatternsPage.assertShows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.net.http.HttpRequest;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Properties;
import org.gaul.s3proxy.BlobStores;
import org.gaul.s3proxy.S3Proxy;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The object store is S3Proxy, a server of the S3 protocol that runs in this JVM. */
@Tag("extended")
class LargeItemsTest {
    private static S3Proxy server;
    private static URI bucket;

    @BeforeAll
    static void start() throws Exception {
        server = S3Proxy.builder()
                .blobStore(BlobStores.create("transient", new Properties()))
                .endpoint(URI.create("http://127.0.0.1:0"))
                .stopTimeout(0)
                .build();
        server.start();
        bucket = URI.create("http://127.0.0.1:" + server.getPort() + "/logs");
        LargeItems.send(HttpRequest.newBuilder(bucket).PUT(HttpRequest.BodyPublishers.noBody()));
    }

    @AfterAll
    static void stop() throws Exception {
        server.stop();
    }

    @Test
    void costsWhatTheManualSays() throws Exception {
        assertShows(LargeItems.run(bucket));
    }

    @Test
    void aTextThatNoItemCanHoldComesBackWhole() throws Exception {
        String log = LargeItems.log(25_000);
        try (Connection connection = DriverManager.getConnection(CostSheet.DATABASE)) {
            LargeItems.create(connection);
            assertThatThrownBy(() -> execute(connection, "INSERT INTO logs (id, plain) VALUES ('plain', ?)", log))
                    .isInstanceOf(SQLException.class)
                    .hasMessageContaining("size");
            execute(connection, "INSERT INTO logs (id, gzip) VALUES ('gzip', ?)", LargeItems.compress(log));
            execute(connection, "INSERT INTO logs (id, object) VALUES ('object', ?)", LargeItems.upload(bucket, log));
            assertThat(LargeItems.read(connection, bucket, "gzip")).isEqualTo(log);
            assertThat(LargeItems.read(connection, bucket, "object")).isEqualTo(log);
        }
    }
}
