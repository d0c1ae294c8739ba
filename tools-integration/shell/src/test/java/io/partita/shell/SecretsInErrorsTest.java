package io.partita.shell;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A URL with a secret stands where the command line expects something else. */
class SecretsInErrorsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "sql mem: //host:1?user=a&password=hush",
                "sql mem: //a:hush@host:1",
                "sql -f //host:1?sessionToken=hush",
                "cluster status --at //host:1?password=hush",
                "//a:hush=@host:1"
            })
    void theErrorDoesNotRepeatIt(String line) {
        CommandRun run = CommandRun.of((Object[]) line.split(" ", -1));

        assertThat(run.code()).isNotZero();
        assertThat(run.errors()).contains("…").doesNotContain("hush");
    }
}
