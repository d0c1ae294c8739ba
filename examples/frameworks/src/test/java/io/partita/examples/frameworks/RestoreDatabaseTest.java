package io.partita.examples.frameworks;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.partita.tools.spring.RestoreDatabase;
import javax.sql.DataSource;
import org.junit.jupiter.api.RepeatedTest;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** A repetition fails if it sees what the one before has committed. */
@RestoreDatabase
@SpringJUnitConfig(RestoreDatabaseTest.Application.class)
class RestoreDatabaseTest {
    static class Application {
        @Bean
        DataSource dataSource() {
            HikariDataSource pool = new HikariDataSource();
            pool.setJdbcUrl("jdbc:partita:mem:restored");
            new JdbcTemplate(pool)
                    .batchUpdate(
                            "CREATE TABLE members (id SERIAL PRIMARY KEY, mail TEXT UNIQUE)",
                            "INSERT INTO members (mail) VALUES ('a')");
            return pool;
        }
    }

    @RepeatedTest(3)
    void beginsWithTheMigratedDatabase(@Autowired DataSource pool) {
        JdbcTemplate jdbc = new JdbcTemplate(pool);
        jdbc.update("INSERT INTO members (mail) VALUES ('b')");
        assertThat(jdbc.queryForList("SELECT id FROM members ORDER BY id", Integer.class))
                .containsExactly(1, 2);
        jdbc.update("DELETE FROM members WHERE id = 1");
        jdbc.execute("CREATE VIEW mails AS SELECT mail FROM members");
    }
}
