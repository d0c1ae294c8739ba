package io.partita.shell.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Logger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class LibraryLogsTest {
    private static final String NAME = "com.alipay.sofa.jraft.Example";
    private static final Logger LOG = Logger.getLogger(NAME);

    private final List<String> lines = new ArrayList<>();
    private final AtomicLong nanos = new AtomicLong();
    private final WarningLogger logger = new WarningLogger(NAME, nanos::get);

    @BeforeEach
    void listen() {
        LOG.setFilter(entry -> {
            lines.add(entry.getMessage());
            return false;
        });
    }

    @Test
    void warningsOfRaftReachTheLog() {
        LoggerFactory.getLogger(NAME).info("started");
        LoggerFactory.getLogger(NAME).warn("node {} is away", "b");
        LoggerFactory.getLogger(NAME).error("the log is damaged");
        assertThat(lines).containsExactly("node b is away", "the log is damaged");
        assertThat(LoggerFactory.getLogger("software.amazon.awssdk.request").isErrorEnabled())
                .isFalse();
    }

    @Test
    void theIntendedFailureToHandleSignalsIsNoWarning() {
        logger.error("Fail to add signal.", new IllegalStateException("signals are left to the JVM"));

        assertThat(lines).isEmpty();
    }

    @Test
    void aWarningIsRepeatedOnceAMinute() {
        for (int second = 0; second < 150; second++) {
            nanos.set(TimeUnit.SECONDS.toNanos(second));
            logger.warn("away for {} s", second);
        }
        assertThat(lines).containsExactly("away for 0 s", "away for 60 s", "away for 120 s");
    }

    @Test
    void warningsThatAllDifferDoNotFloodTheLog() {
        for (int i = 0; i < 1_000; i++) {
            logger.warn("attempt " + i);
        }
        assertThat(lines).hasSize(WarningLogger.MAX_KINDS);
    }
}
