package io.partita.examples.frameworks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quartz.Job;
import org.quartz.JobBuilder;
import org.quartz.JobExecutionContext;
import org.quartz.Scheduler;
import org.quartz.SchedulerException;
import org.quartz.TriggerBuilder;
import org.quartz.impl.SchedulerRepository;
import org.quartz.impl.StdSchedulerFactory;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

/** Two clustered schedulers, with the schema script of Quartz's jar. */
class QuartzTest extends SharedDatabase {
    private static final int JOBS = 100;
    private static final Queue<String> FIRED = new ConcurrentLinkedQueue<>();
    private static final CountDownLatch ALL_FIRED = new CountDownLatch(JOBS);

    /** Notes its name. Quartz needs a public class. */
    public static final class Noting implements Job {
        @Override
        public void execute(JobExecutionContext context) {
            FIRED.add(context.getJobDetail().getKey().getName());
            ALL_FIRED.countDown();
        }
    }

    private static Scheduler scheduler(String id) throws SchedulerException {
        Properties properties = new Properties();
        Map.of(
                        "scheduler.instanceName",
                        "shop",
                        "scheduler.instanceId",
                        id,
                        "scheduler.idleWaitTime",
                        "1000",
                        "threadPool.threadCount",
                        "4",
                        "jobStore.class",
                        "org.quartz.impl.jdbcjobstore.JobStoreTX",
                        "jobStore.isClustered",
                        "true",
                        "jobStore.dataSource",
                        id,
                        "dataSource." + id + ".provider",
                        "hikaricp",
                        "dataSource." + id + ".driver",
                        "io.partita.jdbc.PartitaDriver",
                        "dataSource." + id + ".URL",
                        URL)
                .forEach((name, value) -> properties.put("org.quartz." + name, value));
        Scheduler scheduler = new StdSchedulerFactory(properties).getScheduler();
        // Quartz keeps one scheduler of a name in each process.
        SchedulerRepository.getInstance().remove("shop");
        return scheduler;
    }

    @Test
    @Timeout(120)
    void noJobFiresTwice() throws Exception {
        new ResourceDatabasePopulator(new ClassPathResource("org/quartz/impl/jdbcjobstore/tables_h2.sql"))
                .execute(Objects.requireNonNull(jdbc.getDataSource()));
        List<Scheduler> schedulers = List.of(scheduler("first"), scheduler("second"));
        try {
            for (int i = 0; i < JOBS; i++) {
                schedulers
                        .get(i % 2)
                        .scheduleJob(
                                JobBuilder.newJob(Noting.class)
                                        .withIdentity("job" + i)
                                        .build(),
                                TriggerBuilder.newTrigger().startNow().build());
            }
            for (Scheduler scheduler : schedulers) {
                scheduler.start();
            }
            ALL_FIRED.await();
        } finally {
            for (Scheduler scheduler : schedulers) {
                scheduler.shutdown(true);
            }
        }
        assertThat(FIRED).hasSize(JOBS).doesNotHaveDuplicates();
        assertThat(column("SELECT TRIGGER_NAME FROM QRTZ_TRIGGERS UNION SELECT JOB_NAME FROM QRTZ_JOB_DETAILS"))
                .isEmpty();
    }
}
