package io.partita.shell.log;

import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.helpers.NOPLogger;
import org.slf4j.helpers.NOPMDCAdapter;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/**
 * Sends the warnings of JRaft and Netty to the log of the process. The other libraries stay silent, because their
 * failures reach the user as errors of statements. SLF4J finds this class as a service.
 */
public final class LibraryLogs implements SLF4JServiceProvider {
    private final IMarkerFactory markers = new BasicMarkerFactory();

    @Override
    public ILoggerFactory getLoggerFactory() {
        return name -> isHeard(name) ? new WarningLogger(name, System::nanoTime) : NOPLogger.NOP_LOGGER;
    }

    /** Netty's class SslUtils would warn at every start that nodes do not check each other's host names. */
    private static boolean isHeard(String name) {
        return name.startsWith("com.alipay.sofa.jraft.")
                || (name.startsWith("io.netty.") && !name.endsWith(".SslUtils"));
    }

    @Override
    public IMarkerFactory getMarkerFactory() {
        return markers;
    }

    @Override
    public MDCAdapter getMDCAdapter() {
        return new NOPMDCAdapter();
    }

    @Override
    public String getRequestedApiVersion() {
        return "2.0";
    }

    @Override
    public void initialize() {}
}
