package io.partita.examples.frameworks;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import com.zaxxer.hikari.HikariDataSource;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import org.camunda.bpm.engine.ProcessEngineConfiguration;
import org.flowable.engine.impl.cfg.StandaloneProcessEngineConfiguration;
import org.jobrunr.configuration.JobRunr;
import org.jobrunr.jobs.filters.ApplyStateFilter;
import org.jobrunr.jobs.lambdas.JobRequest;
import org.jobrunr.jobs.lambdas.JobRequestHandler;
import org.jobrunr.jobs.states.StateName;
import org.jobrunr.scheduling.JobRequestScheduler;
import org.jobrunr.storage.StorageProvider;
import org.jobrunr.storage.sql.common.SqlStorageProviderFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.jdbc.core.JdbcTemplate;

/** Libraries that choose their SQL by the database, and are told nothing but a URL with the dialect postgresql. */
@Timeout(300)
@Tag("older-mybatis")
public class PostgresqlLibrariesTest extends SharedDatabase {
    private static final String PROCESS = "approval.bpmn20.xml";

    private final HikariDataSource pool = new HikariDataSource();

    PostgresqlLibrariesTest() {
        pool.setJdbcUrl(POSTGRESQL_URL);
    }

    @AfterEach
    void close() {
        pool.close();
    }

    @Test
    @Tag("extended")
    void flowableContinuesAProcessAfterItsSecondStart() {
        var first = flowable();
        first.getRepositoryService()
                .createDeployment()
                .addClasspathResource(PROCESS)
                .deploy();
        first.getRuntimeService().startProcessInstanceByKey("approval", Map.of("amount", 12));
        first.close();

        var second = flowable();
        second.getTaskService()
                .complete(second.getTaskService()
                        .createTaskQuery()
                        .processVariableValueEquals("amount", 12)
                        .listPage(0, 5)
                        .get(0)
                        .getId());
        var jobs = second.getManagementService();
        jobs.executeJob(jobs.moveTimerToExecutableJob(
                        jobs.createTimerJobQuery().singleResult().getId())
                .getId());
        assertThat(second.getHistoryService()
                        .createHistoricProcessInstanceQuery()
                        .finished()
                        .count())
                .isOne();
        assertThat(jobs.getTableCount()).containsEntry("ACT_RU_TASK", 0L);
        second.close();
    }

    private org.flowable.engine.ProcessEngine flowable() {
        return new StandaloneProcessEngineConfiguration()
                .setDataSource(pool)
                .setDatabaseSchemaUpdate("true")
                .buildProcessEngine();
    }

    @Test
    @Tag("extended")
    void camundaContinuesAProcessAfterItsSecondStart() {
        var first = camunda();
        first.getRepositoryService()
                .createDeployment()
                .addClasspathResource(PROCESS)
                .deploy();
        first.getRuntimeService().startProcessInstanceByKey("approval", Map.of("amount", 12));
        first.close();

        var second = camunda();
        second.getTaskService()
                .complete(second.getTaskService()
                        .createTaskQuery()
                        .processVariableValueEquals("amount", 12)
                        .listPage(0, 5)
                        .get(0)
                        .getId());
        var jobs = second.getManagementService();
        jobs.executeJob(jobs.createJobQuery().singleResult().getId());
        assertThat(second.getHistoryService()
                        .createHistoricProcessInstanceQuery()
                        .finished()
                        .count())
                .isOne();
        assertThat(jobs.getTableCount()).containsEntry("ACT_RU_TASK", 0L);
        second.close();
    }

    private org.camunda.bpm.engine.ProcessEngine camunda() {
        return ProcessEngineConfiguration.createStandaloneProcessEngineConfiguration()
                .setDataSource(pool)
                .setDatabaseSchemaUpdate("true")
                .buildProcessEngine();
    }

    /** A job. JobRunr needs it and its handler to be public. */
    public record Greeting(String name) implements JobRequest {
        @Override
        public Class<Greeter> getJobRequestHandler() {
            return Greeter.class;
        }
    }

    /** Fails unless the job has kept its argument. */
    public static final class Greeter implements JobRequestHandler<Greeting> {
        @Override
        public void run(Greeting greeting) {
            assertThat(greeting.name()).isEqualTo("Ada");
        }
    }

    @Test
    @Tag("extended")
    void jobRunrRunsAJobAfterItsSecondStart() throws InterruptedException {
        JobRequestScheduler scheduler = JobRunr.configure()
                .useStorageProvider(SqlStorageProviderFactory.using(pool))
                .initialize()
                .getJobRequestScheduler();
        scheduler.enqueue(new Greeting("Ada"));
        scheduler.scheduleRecurrently(Duration.ofDays(1), new Greeting("Grace"));
        JobRunr.destroy();

        BlockingQueue<StateName> states = new LinkedBlockingQueue<>();
        ApplyStateFilter observer = (job, before, after) -> states.add(after.getName());
        StorageProvider storage = SqlStorageProviderFactory.using(pool);
        try {
            JobRunr.configure()
                    .useStorageProvider(storage)
                    .withJobFilter(observer)
                    .useBackgroundJobServer(1)
                    .initialize();
            assertThat(List.of(states.take(), states.take()))
                    .containsExactly(StateName.PROCESSING, StateName.SUCCEEDED);
            assertThat(storage.getJobStats().getSucceeded()).isOne();
            assertThat(storage.getJobStats().getRecurringJobs()).isOne();
        } finally {
            JobRunr.destroy();
        }
    }

    @Test
    void shedLockTakesTheTimeOfTheDatabase() {
        JdbcTemplate database = new JdbcTemplate(pool);
        database.execute(
                "CREATE TABLE shedlock (name VARCHAR(64) PRIMARY KEY, lock_until TIMESTAMP NOT NULL, locked_at TIMESTAMP NOT NULL, locked_by VARCHAR(255) NOT NULL)");
        LockProvider locks = new JdbcTemplateLockProvider(JdbcTemplateLockProvider.Configuration.builder()
                .withJdbcTemplate(database)
                .usingDbTime()
                .build());
        LockConfiguration report = new LockConfiguration(Instant.now(), "report", Duration.ofHours(1), Duration.ZERO);

        SimpleLock held = locks.lock(report).orElseThrow();
        assertThat(locks.lock(report)).isEmpty();
        held.unlock();
        assertThat(locks.lock(report)).isPresent();
    }

    @Test
    void dbSchedulerLocksAndFetchesATask() throws InterruptedException {
        new JdbcTemplate(pool).execute("""
                CREATE TABLE scheduled_tasks (
                    task_name TEXT, task_instance TEXT, task_data BYTEA, execution_time TIMESTAMPTZ NOT NULL, picked BOOLEAN NOT NULL,
                    picked_by TEXT, last_success TIMESTAMPTZ, last_failure TIMESTAMPTZ, consecutive_failures INT, last_heartbeat TIMESTAMPTZ,
                    version BIGINT NOT NULL, priority SMALLINT, PRIMARY KEY (task_name, task_instance))""");
        BlockingQueue<String> greeted = new LinkedBlockingQueue<>();
        OneTimeTask<String> greet =
                Tasks.oneTime("greet", String.class).execute((task, context) -> greeted.add(task.getData()));
        Scheduler scheduler =
                Scheduler.create(pool, greet).pollUsingLockAndFetch(0.5, 1).build();
        scheduler.scheduleIfNotExists(greet.instance("1", "Ada"), Instant.EPOCH);

        scheduler.start();
        try {
            assertThat(greeted.take()).isEqualTo("Ada");
        } finally {
            scheduler.stop();
        }
        assertThat(column("SELECT task_name FROM scheduled_tasks")).isEmpty();
    }
}
