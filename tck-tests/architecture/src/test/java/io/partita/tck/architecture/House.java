package io.partita.tck.architecture;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * A house: a root package and the modules below it.
 *
 * @param root {@code io.partita}, or the root of a house that is broken on purpose
 */
record House(String root) {

    /** The house that this repository is. */
    static final House PARTITA = new House("io.partita");

    /** A module, the folder it stands in, and its package below the root. */
    enum Module {
        PARSER("parser", "parser"),
        API("engine/api", "engine.api"),
        STORAGE("engine/storage", "engine.storage"),
        PARTITIONS("engine/partitions", "engine.partitions"),
        MESSAGING("engine/messaging", "engine.messaging"),
        CONSENSUS("engine/consensus", "engine.consensus"),
        CLUSTER("engine/cluster", "engine.cluster"),
        SERVER("engine/server", "engine.server"),
        REMOTE("engine/remote", "engine.remote"),
        S3("engine/s3", "engine.s3"),
        CACHE("engine/cache", "engine.cache"),
        VECTORS("engine/vectors", "engine.vectors"),
        ACCELERATOR("engine/accelerator", "engine.accelerator"),
        REGIONS("engine/regions", "engine.regions"),
        PLANNER("planner", "planner"),
        SESSIONS("planner/sessions", "session"),
        DRIVER("jdbc-driver", "jdbc"),
        PGWIRE("tools-integration/pgwire", "pgwire"),
        WORKBENCH("tools-integration/workbench", "workbench"),
        SHELL("tools-integration/shell", "shell"),
        TEST_SERVER("tools-integration/test", "test"),
        ADAPTERS("tools-integration", "tools"),
        EXAMPLES("examples", "examples");

        private final String folder;
        private final String subpackage;

        Module(String folder, String subpackage) {
            this.folder = folder;
            this.subpackage = subpackage;
        }

        String folder() {
            return folder;
        }

        /** The arrows of the house. */
        private Set<Module> visible() {
            return switch (this) {
                case API -> Set.of();
                case ADAPTERS -> Set.of(DRIVER);
                case PARSER, STORAGE, MESSAGING, SERVER, REMOTE, S3 -> Set.of(API);
                case ACCELERATOR -> Set.of(API, STORAGE, PARTITIONS, MESSAGING, CONSENSUS, CACHE);
                case CACHE, VECTORS -> Set.of(API, STORAGE);
                case PARTITIONS -> Set.of(API, STORAGE, VECTORS);
                case CONSENSUS -> Set.of(API, STORAGE, VECTORS, PARTITIONS);
                case REGIONS -> Set.of(API, STORAGE, PARTITIONS);
                case CLUSTER -> Set.of(API, STORAGE, PARTITIONS, MESSAGING, CONSENSUS);
                case PLANNER -> Set.of(PARSER, API);
                case SESSIONS -> Set.of(PLANNER, PARSER, API);
                case DRIVER -> Set.of(SESSIONS, PLANNER, CACHE, API);
                case PGWIRE -> Set.of(DRIVER, SESSIONS, PLANNER, PARSER, API);
                case WORKBENCH -> Set.of(DRIVER, API);
                case SHELL ->
                    Set.of(
                            DRIVER,
                            SESSIONS,
                            PGWIRE,
                            WORKBENCH,
                            PARSER,
                            SERVER,
                            CLUSTER,
                            CACHE,
                            ACCELERATOR,
                            REGIONS,
                            CONSENSUS,
                            MESSAGING,
                            PARTITIONS,
                            API);
                case TEST_SERVER -> Set.of(SERVER, PARTITIONS, API);
                case EXAMPLES -> Set.of(DRIVER, SHELL);
            };
        }

        List<Module> hidden() {
            return Arrays.stream(values())
                    .filter(other -> other != this && !visible().contains(other))
                    .toList();
        }
    }

    /** The package of a module and everything below it, as ArchUnit writes it. */
    String packages(Module module) {
        return root + "." + module.subpackage + "..";
    }

    /** The packages of some modules. */
    String[] packages(List<Module> modules) {
        return modules.stream().map(this::packages).toArray(String[]::new);
    }

    /** Classes of some modules. */
    DescribedPredicate<JavaClass> in(Module... modules) {
        return JavaClass.Predicates.resideInAnyPackage(packages(List.of(modules)));
    }

    /** Classes of no module at all, which should not be. */
    DescribedPredicate<JavaClass> homeless() {
        return DescribedPredicate.not(in(Module.values())).as("outside all modules");
    }
}
