package io.partita.shell.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DatabaseAddressTest {
    private static final Map<String, String> ENVIRONMENT =
            Map.of("AWS_ACCESS_KEY_ID", "id", "AWS_SECRET_ACCESS_KEY", "secret");

    @ParameterizedTest
    @CsvSource({
        "http://127.0.0.1:8000, //127.0.0.1:8000",
        "HTTP://localhost/, //localhost:80",
        "https://db.example, //db.example:443?tls=true",
        "https://[::1]:8000/?profile=a, //[::1]:8000?tls=true&profile=a",
        "localhost:8000, //localhost:8000",
        "'a:1,b:2?zone=x', '//a:1,b:2?zone=x'",
        "./localhost:8000, file:./localhost:8000",
        "shop.db, file:shop.db",
        "C:/data, file:C:/data",
        "copy-10:30:00, file:copy-10:30:00",
        "mem:1, mem:1"
    })
    void tellsServersFromDirectories(String written, String url) {
        assertThat(DatabaseAddress.of(written, Map.of()).url()).isEqualTo("jdbc:partita:" + url);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "localhost",
                "127.0.0.1",
                ":8000",
                "db:8000/shop",
                "http:/localhost:8000",
                "http://ann:secret@localhost:8000",
                "postgres://localhost/shop",
                "partita:mem:",
                ":memory:",
                "https://dynamodb.eu-west-1.amazonaws.com"
            })
    void refusesOtherAddresses(String written) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> DatabaseAddress.of(written, Map.of()))
                .withMessageContaining("dynamodb://")
                .withMessageNotContaining("secret");
    }

    @Test
    void onlyAServerWithoutOtherCredentialsTakesTheKeyOfTheEnvironment() {
        assertThat(DatabaseAddress.of("//127.0.0.1:8000", Map.of())
                        .withKeyOf(ENVIRONMENT)
                        .properties())
                .containsEntry("user", "id")
                .containsEntry("password", "secret");
        for (DatabaseAddress address : List.of(
                DatabaseAddress.of("mem:", Map.of()),
                DatabaseAddress.of("//127.0.0.1:8000?tls=true&profile=a", Map.of()),
                DatabaseAddress.of("//127.0.0.1:8000", Map.of("user", "other")))) {
            assertThat(address.withKeyOf(ENVIRONMENT)).isEqualTo(address);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:partita://KEY:secret@host:8000",
                "//KEY:a/secret@@host:8000?tls=true",
                "dynamodb://KEY:secret@eu-central-1",
                "//host:8000?password=secret@x",
                "//host:8000;user=a;password=secret",
                "//KEY:secret?x@host:8000",
                "//KEY:secret=@host:8000"
            })
    void showsNoSecret(String written) {
        assertThat(DatabaseAddress.of(written, Map.of()).toString())
                .startsWith("jdbc:partita:")
                .doesNotContain("secret");
    }
}
