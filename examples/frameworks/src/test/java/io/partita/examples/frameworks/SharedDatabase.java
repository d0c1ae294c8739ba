package io.partita.examples.frameworks;

import java.net.URL;
import java.util.List;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The database of all tests, emptied before each. {@code -Dpartita.url} names another one, which loses all its tables. */
abstract class SharedDatabase {
    static final String URL = System.getProperty("partita.url", "jdbc:partita:mem:frameworks");
    static final String NUMERIC_URL = URL + (URL.contains("?") ? "&" : "?") + "numberType=numeric";
    static final String POSTGRESQL_URL = URL + (URL.contains("?") ? "&" : "?") + "dialect=postgresql";

    final JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(URL));

    @BeforeEach
    final void empty() {
        Flyway.configure()
                .dataSource(URL, null, null)
                .cleanDisabled(false)
                .load()
                .clean();
    }

    final List<String> column(String query) {
        return jdbc.query(query, (row, number) -> row.getString(1));
    }

    final List<String> tables() {
        return column("SHOW TABLES").stream()
                .filter(name -> !name.startsWith("partita_"))
                .toList();
    }
}
