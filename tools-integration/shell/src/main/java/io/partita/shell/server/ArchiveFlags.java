package io.partita.shell.server;

import io.partita.engine.api.objects.Buckets;
import io.partita.engine.api.objects.ObjectStores;
import io.partita.engine.partitions.backup.ArchiveOptions;
import io.partita.shell.options.BytesOption;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of a server or node for backups, exports and imports. */
final class ArchiveFlags {
    private static final Duration LEAST_PAUSE = Duration.ofMillis(100);

    @Option(
            names = "--archive",
            paramLabel = "PLACE",
            description =
                    "Where backups are kept: a directory, or s3://BUCKET/PREFIX?endpoint=URL. All nodes of a cluster"
                            + " need the same place. Default: with the data, which does not survive their loss.")
    private @Nullable String archive;

    @Option(
            names = "--archive-every",
            paramLabel = "DURATION",
            converter = DurationConverter.class,
            defaultValue = "PT10S",
            description = "How often changes go to the archive. Default: ${DEFAULT-VALUE}")
    private Duration every = ArchiveOptions.DEFAULT.every();

    @Option(
            names = "--archive-backlog",
            paramLabel = "SIZE",
            converter = BytesOption.class,
            defaultValue = "10GB",
            description =
                    "How many changes may wait while the archive is away. Above it, histories get a gap. Default: ${DEFAULT-VALUE}")
    private long backlog;

    @Option(
            names = "--buckets",
            paramLabel = "DIR",
            description =
                    "For exports and imports: a directory whose folders are the buckets, or s3://?endpoint=URL. Default: none.")
    private @Nullable String buckets;

    /** What is wrong with the options, or null. */
    @Nullable
    String fault() {
        if (every.compareTo(LEAST_PAUSE) < 0 || every.toHours() >= 24) {
            return "--archive-every must be at least PT0.1S, and less than a day";
        }
        return backlog < 1 ? "--archive-backlog must be above 0" : null;
    }

    ArchiveOptions openArchive() {
        return new ArchiveOptions(archive == null ? null : ObjectStores.at(archive), every, backlog);
    }

    Buckets openBuckets() {
        return buckets == null ? Buckets.NONE : ObjectStores.buckets(buckets);
    }
}
