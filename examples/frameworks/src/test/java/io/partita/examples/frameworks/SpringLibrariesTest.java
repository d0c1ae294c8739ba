package io.partita.examples.frameworks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.batch.core.BatchStatus;
import org.springframework.batch.core.Job;
import org.springframework.batch.core.JobParameters;
import org.springframework.batch.core.JobParametersBuilder;
import org.springframework.batch.core.job.builder.JobBuilder;
import org.springframework.batch.core.launch.support.TaskExecutorJobLauncher;
import org.springframework.batch.core.repository.JobInstanceAlreadyCompleteException;
import org.springframework.batch.core.repository.JobRepository;
import org.springframework.batch.core.repository.support.JobRepositoryFactoryBean;
import org.springframework.batch.core.step.builder.StepBuilder;
import org.springframework.batch.item.database.builder.JdbcCursorItemReaderBuilder;
import org.springframework.core.io.ClassPathResource;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.jdbc.JdbcDaoImpl;
import org.springframework.security.provisioning.JdbcUserDetailsManager;
import org.springframework.session.Session;
import org.springframework.session.SessionRepository;
import org.springframework.session.jdbc.JdbcIndexedSessionRepository;
import org.springframework.transaction.support.TransactionTemplate;

/** Spring Batch, Session and Security, with the schema scripts of their own jars. */
class SpringLibrariesTest extends SharedDatabase {
    private final HikariDataSource pool = pool();
    private final JdbcTransactionManager transactions = new JdbcTransactionManager(pool);

    private static HikariDataSource pool() {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(URL);
        return pool;
    }

    @AfterEach
    void close() {
        pool.close();
    }

    private void create(String script) {
        new ResourceDatabasePopulator(new ClassPathResource(script)).execute(pool);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBatchJobContinuesAfterItsLastChunk(boolean isPostgresql) throws Exception {
        pool.setJdbcUrl(isPostgresql ? POSTGRESQL_URL : URL);
        create("org/springframework/batch/core/schema-postgresql.sql");
        jdbc.execute("CREATE TABLE source (n INT PRIMARY KEY)");
        jdbc.execute("CREATE TABLE target (n INT PRIMARY KEY)");
        jdbc.batchUpdate(
                "INSERT INTO source VALUES (?)",
                IntStream.range(0, 3500).mapToObj(n -> new Object[] {n}).toList());
        JobRepository repository = repository(isPostgresql);
        TaskExecutorJobLauncher launcher = new TaskExecutorJobLauncher();
        launcher.setJobRepository(repository);
        launcher.afterPropertiesSet();
        Job job = copying(repository, pool);
        JobParameters day =
                new JobParametersBuilder().addString("day", "Monday").toJobParameters();

        assertThat(launcher.run(job, day).getStatus()).isEqualTo(BatchStatus.FAILED);
        assertThat(column("SELECT COUNT(*) FROM target")).containsExactly("2000");
        launcher.setJobRepository(repository(isPostgresql));
        assertThat(launcher.run(job, day).getStatus()).isEqualTo(BatchStatus.COMPLETED);
        assertThat(column("SELECT COUNT(*) FROM target")).containsExactly("3500");
        assertThatThrownBy(() -> launcher.run(job, day)).isInstanceOf(JobInstanceAlreadyCompleteException.class);
    }

    private JobRepository repository(boolean findsDatabaseType) throws Exception {
        JobRepositoryFactoryBean factory = new JobRepositoryFactoryBean();
        factory.setDataSource(pool);
        factory.setTransactionManager(transactions);
        if (!findsDatabaseType) {
            factory.setDatabaseType("POSTGRES");
        }
        factory.afterPropertiesSet();
        return factory.getObject();
    }

    /** Fails once, after it has written its third chunk. */
    private Job copying(JobRepository repository, DataSource database) {
        AtomicBoolean hasFailed = new AtomicBoolean();
        return new JobBuilder("copy", repository)
                .start(new StepBuilder("rows", repository)
                        .<Integer, Integer>chunk(1000, transactions)
                        .reader(new JdbcCursorItemReaderBuilder<Integer>()
                                .name("source")
                                .dataSource(database)
                                .sql("SELECT n FROM source ORDER BY n")
                                .rowMapper((row, number) -> row.getInt(1))
                                .build())
                        .writer(chunk -> {
                            new JdbcTemplate(database)
                                    .batchUpdate(
                                            "INSERT INTO target VALUES (?)",
                                            chunk.getItems().stream()
                                                    .map(n -> new Object[] {n})
                                                    .toList());
                            if (chunk.getItems().contains(2500) && !hasFailed.getAndSet(true)) {
                                throw new IllegalStateException("the planned failure");
                            }
                        })
                        .build())
                .build();
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgresql", "h2", "mysql"})
    void theScriptsOfOtherDatabasesCreateAndDrop(String database) {
        for (String folder : List.of("org/springframework/batch/core/", "org/springframework/session/jdbc/")) {
            create(folder + "schema-" + database + ".sql");
            assertThat(tables()).isNotEmpty();
            create(folder + "schema-drop-" + database + ".sql");
            assertThat(tables()).isEmpty();
        }
    }

    @Test
    void expiredSessionsGoWithTheirAttributes() {
        create("org/springframework/session/jdbc/schema-postgresql.sql");
        JdbcIndexedSessionRepository sessions =
                new JdbcIndexedSessionRepository(new JdbcTemplate(pool), new TransactionTemplate(transactions));
        for (int i = 0; i < 1000; i++) {
            save(sessions, Instant.now().minus(Duration.ofDays(1)));
        }
        String id = save(sessions, Instant.now());

        sessions.cleanUpExpiredSessions();

        Session found = sessions.findById(id);
        assertThat(found.<String>getAttribute("cart")).isEqualTo("tea");
        assertThat(column(
                        "SELECT COUNT(*) FROM SPRING_SESSION UNION ALL SELECT COUNT(*) FROM SPRING_SESSION_ATTRIBUTES"))
                .containsExactly("1", "1");
    }

    private static <S extends Session> String save(SessionRepository<S> sessions, Instant used) {
        S session = sessions.createSession();
        session.setLastAccessedTime(used);
        session.setAttribute("cart", "tea");
        sessions.save(session);
        return session.getId();
    }

    @Test
    void aUserHasTwoRoles() {
        create(JdbcDaoImpl.DEFAULT_USER_SCHEMA_DDL_LOCATION);
        JdbcUserDetailsManager users = new JdbcUserDetailsManager(pool);
        users.createUser(User.withUsername("Ada")
                .password("{noop}x")
                .roles("USER", "ADMIN")
                .build());

        assertThat(users.loadUserByUsername("ada").getAuthorities())
                .extracting(GrantedAuthority::getAuthority)
                .containsExactly("ROLE_ADMIN", "ROLE_USER");
        assertThatThrownBy(() -> users.createUser(User.withUsername("ADA")
                        .password("{noop}y")
                        .roles("USER")
                        .build()))
                .isInstanceOf(DuplicateKeyException.class);
        users.deleteUser("Ada");
        assertThat(column("SELECT username FROM authorities")).isEmpty();
    }
}
