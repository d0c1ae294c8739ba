package io.partita.tck.benchmark;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The parts of a run, in their order. */
enum BenchmarkSection {
    START,
    TESTING,
    SUITE,
    AMAZON,
    YARDSTICKS,
    PLANNING,
    REPORTS,
    PROTOCOL,
    APPLICATION,
    SYSBENCH,
    ANALYTICS,
    DASHBOARD,
    BULK,
    TENFOLD,
    REPLICATED,
    CLUSTER,
    SPLITS,
    REPLACEMENT,
    ONLINE,
    DEFINITIONS,
    VECTORS,
    CHANGES,
    CACHE,
    REGIONS,
    MIRROR,
    RELEASE,
    STATEMENTS;

    /** Returns the section of a name on the command line, or throws IllegalArgumentException with all names. */
    static BenchmarkSection named(String name) {
        return Stream.of(values())
                .filter(section -> section.name().equalsIgnoreCase(name))
                .findAny()
                .orElseThrow(() -> new IllegalArgumentException(
                        "there is no section " + name + "; give one of " + List.of(values())));
    }

    void run(Settings settings, Report report, Path directory) throws Exception {
        switch (this) {
            case START -> new ColdStart(settings, report).run();
            case TESTING -> TestServerStart.run(settings, report);
            case SUITE -> TestSuites.run(report);
            case AMAZON -> new AmazonRoundTrips(report).run();
            case YARDSTICKS -> new Yardsticks(settings, report, directory).run();
            case PLANNING -> new Planning(settings, report).run();
            case REPORTS -> new ReportQueries(report, directory).run();
            case PROTOCOL -> new Protocol(settings, report, directory).run();
            case APPLICATION ->
                ServerComparison.runInSessions(settings, report, directory.resolve("application"), new Shop(report));
            case SYSBENCH -> new SysbenchRates(settings, report, directory).run();
            case ANALYTICS -> new FirstReports(report, directory).run();
            case DASHBOARD -> new DashboardReports(report, directory).run();
            case BULK -> new BulkStatements(settings, report, directory).run();
            case TENFOLD -> new BulkGrowth(settings, report, directory).run();
            case REPLICATED -> new ReplicatedSql(settings, report, directory).run();
            case CLUSTER -> new ClusterRates(settings, report, directory).run();
            case SPLITS -> new Splits(report, directory.resolve("splits")).run();
            case REPLACEMENT -> new Replacement(report, directory.resolve("replacement")).run();
            case VECTORS -> new NearestImages(report, directory).run();
            case DEFINITIONS -> new DefinitionSteps(report, directory).run();
            case ONLINE -> new OnlineChanges(settings, report, directory).run();
            case CHANGES -> new Changes(settings, report, directory).run();
            case CACHE -> new CachedReads(settings, report, directory).run();
            case REGIONS -> new ReplicationLag(settings, report, directory).run();
            case MIRROR -> new MirrorRates(settings, report, directory).run();
            case RELEASE -> new BesideRelease(settings, report, directory).run();
            case STATEMENTS -> new Statements(settings, report, Contender.all(directory)).run();
        }
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
