package io.partita.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.jdbc.open.ConnectionUrl;
import io.partita.jdbc.open.ForeignProperties;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The properties that programs hand to any driver. */
class ForeignPropertiesTest {
    private static final String URL = "jdbc:partita:mem:";

    private static Properties one(String name, String value) {
        Properties properties = new Properties();
        properties.setProperty(name, value);
        return properties;
    }

    @ParameterizedTest
    @CsvSource({
        "schema-version, V1",
        "sslmode, require",
        "ssl, true",
        "currentSchema, public",
        "socketTimeout, 10",
        "loginTimeout, 10",
        "role, guest",
        "remarksReporting, true",
        "sslpassword, hidden"
    })
    void anUnknownNameWarnsExceptInTheUrl(String name, String value) throws SQLException {
        try (Connection connection = DriverManager.getConnection(URL, one(name, value))) {
            assertThat((Throwable) connection.getWarnings())
                    .hasMessageContaining(name)
                    .hasMessageNotContaining(value);
        }
        assertThat(new PartitaDriver().getPropertyInfo(URL, one(name, value))).isNotEmpty();
        assertThatThrownBy(() -> DriverManager.getConnection(URL + "?" + name + "=" + value))
                .hasMessageContaining(name);
    }

    @ParameterizedTest
    @CsvSource({
        "read_only, true, readOnly",
        "READONLY, true, readOnly",
        "dialet, sql, dialect",
        "tsl, true, tls",
        "currentSchema, acme, tablePrefix",
        "databaseName, acme, database",
        "CIPHER, AES, file system"
    })
    void aNearMissOrAHarmfulNameIsRefused(String name, String value, String cure) {
        assertThatThrownBy(() -> DriverManager.getConnection(URL, one(name, value)))
                .hasMessageContaining(cure)
                .hasFieldOrPropertyWithValue("SQLState", "22023");
    }

    @Test
    void theNameOfTheApplicationIsKept() throws SQLException {
        try (Connection connection = DriverManager.getConnection(URL, one("ApplicationName", "club"))) {
            assertThat(connection.getClientInfo("ApplicationName")).isEqualTo("club");
            assertThat((Throwable) connection.getWarnings()).isNull();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "sslmode, require, tls=false, tls=true",
        "useSSL, true, tls=false, tls=true",
        "encrypt, strict, tls=false, tls=true",
        "ssl, '', tls=false, tls=true",
        "sslmode, verify-full, tls=true&verifyHostname=false, verifyHostname=true",
        "sslrootcert, ca.pem, tls=true, trustStore",
        "sslmode, verify-full, tls=true,",
        "sslmode, prefer, tls=false,"
    })
    void aDemandForProtectionIsMetOrRefused(String name, String value, String settings, String cure)
            throws SQLException {
        ConnectionUrl url = ConnectionUrl.parse("jdbc:partita://127.0.0.1:1?" + settings, new Properties());
        ForeignProperties properties = new ForeignProperties(one(name, value));
        if (cure == null) {
            assertThat(properties.warnings(url)).hasSize(1);
        } else {
            assertThatThrownBy(() -> properties.warnings(url)).hasMessageContaining(cure);
        }
    }
}
