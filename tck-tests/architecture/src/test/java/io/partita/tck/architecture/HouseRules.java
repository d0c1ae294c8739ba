package io.partita.tck.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.AndFullName.Predicates.fullNameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noCodeUnits;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMethods;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.properties.HasName;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import com.tngtech.archunit.lang.conditions.ArchConditions;
import io.partita.engine.api.error.RefusalReason;
import io.partita.tck.architecture.House.Module;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Every rule that the compiled classes of a house can be asked about. */
final class HouseRules {
    /** Where a store or a query engine and its threads, clocks and timers are put together. */
    private static final List<String> COMPOSITION_POINTS = List.of(
            // Its seed only keeps chosen keys from colliding, and no result depends on it.
            "engine\\.api\\.column\\.KeyTable",
            "engine\\.(partitions\\.embedded|cluster\\.environment)\\.\\w+",
            "engine\\.cluster\\.node\\.SecuredNetwork",
            "engine\\.cache\\.Cache",
            // It paces RocksDB's compactions, which run by the real time in any case, and change no entry.
            "engine\\.storage\\.rocks\\.SpaceReclaimer",
            // No result depends on the random bytes of its file.
            "engine\\.storage\\.rocks\\.DiskReserve",
            // Its threads build graphs, which are no part of the replicated state.
            "engine\\.vectors\\.DerivedGraphs",
            "planner\\.statements\\.(QueryEngine|WorkerThreads)");

    private static final String AMBIENT_TIME_AND_CHANCE = "java\\.lang\\.System\\.(currentTimeMillis|nanoTime)\\(\\)"
            + "|java\\.lang\\.Thread\\.sleep\\(.*\\)"
            + "|java\\.lang\\.Math\\.random\\(\\)"
            + "|java\\.util\\.UUID\\.randomUUID\\(\\)"
            + "|java\\.util\\.(Random|SplittableRandom)\\.<init>\\(.*\\)"
            + "|java\\.security\\.SecureRandom\\.<init>\\(.*\\)"
            + "|java\\.util\\.concurrent\\.ThreadLocalRandom\\.current\\(\\)"
            + "|java\\.time\\.Clock\\.system.*"
            + "|java\\.time\\.[A-Za-z]+\\.now\\(.*\\)"
            + "|java\\.util\\.Timer\\.<init>\\(.*\\)"
            + "|java\\.util\\.concurrent\\.Executors\\.new(Single|)(Thread|)Scheduled.*"
            + "|java\\.util\\.concurrent\\.ScheduledThreadPoolExecutor\\.<init>\\(.*\\)";

    private static final String TEXT_TESTS =
            "java\\.lang\\.String\\.(contains|startsWith|endsWith|matches|indexOf|lastIndexOf|toLowerCase)\\(.*"
                    + "|java\\.util\\.regex\\.Pattern\\.match.*";

    private final House house;

    HouseRules(House house) {
        this.house = house;
    }

    List<ArchRule> all() {
        List<ArchRule> rules = new ArrayList<>();
        rules.addAll(arrowsGoDown());
        rules.addAll(librariesAreConfined());
        rules.add(noPackageCycles());
        rules.addAll(namesSaySomething());
        rules.add(timeAndChanceAreHandedIn());
        rules.add(oneAsynchronousResult());
        rules.add(oneReaderOfErrorTexts());
        rules.add(everyClassHasAModule());
        rules.addAll(internalsStayInTheirModule());
        rules.add(everyPackageSaysWhatItIs());
        return rules;
    }

    List<ArchRule> arrowsGoDown() {
        List<ArchRule> rules = new ArrayList<>();
        for (Module module : Module.values()) {
            rules.add(noClasses()
                    .that(house.in(module))
                    .should()
                    .dependOnClassesThat(inPackages(house.packages(module.hidden())))
                    .because("arrows go down only")
                    .as("arrows: " + module));
        }
        return rules;
    }

    /** Matches each package once, because the classes have far more dependencies than packages. */
    private static DescribedPredicate<JavaClass> inPackages(String... patterns) {
        DescribedPredicate<JavaClass> resides = resideInAnyPackage(patterns);
        Map<String, Boolean> answers = new HashMap<>();
        return DescribedPredicate.describe(
                resides.getDescription(),
                type -> answers.computeIfAbsent(type.getPackageName(), name -> resides.test(type)));
    }

    List<ArchRule> librariesAreConfined() {
        return List.of(
                confined("Calcite", "org.apache.calcite..", house.root() + ".planner.optimizer.algebra.."),
                confined("ANTLR", "org.antlr..", house.root() + ".parser.internal.."),
                confined("RocksDB", "org.rocksdb..", house.root() + ".engine.storage.."),
                confined("JVector", "io.github.jbellis..", house.root() + ".engine.vectors.."),
                confined("JRaft", "com.alipay..", house.root() + ".engine.consensus.."),
                confined(
                        "Netty",
                        "io.netty..",
                        house.root() + ".engine.server.http..",
                        house.root() + ".engine.messaging..",
                        house.root() + ".engine.consensus",
                        house.root() + ".engine.consensus.transport"),
                confined(
                        "The AWS SDK",
                        "software.amazon.awssdk..",
                        house.packages(Module.REMOTE),
                        house.packages(Module.S3)),
                confined(
                        "java.sql",
                        "java.sql..",
                        house.packages(Module.DRIVER),
                        house.packages(Module.PGWIRE),
                        house.packages(Module.WORKBENCH),
                        house.packages(Module.SHELL),
                        house.packages(Module.ADAPTERS),
                        house.packages(Module.EXAMPLES)),
                confined(
                        "javax.sql",
                        "javax.sql..",
                        house.packages(Module.DRIVER),
                        house.packages(Module.SHELL),
                        house.packages(Module.ADAPTERS),
                        house.packages(Module.EXAMPLES)));
    }

    private ArchRule confined(String library, String packages, String... homes) {
        return noClasses()
                .that(DescribedPredicate.not(resideInAnyPackage(homes)))
                .should()
                .dependOnClassesThat(inPackages(packages))
                .because("a library has one home")
                .as(library + " is confined");
    }

    ArchRule noPackageCycles() {
        return slices().matching(house.root() + ".(**)")
                .should()
                .beFreeOfCycles()
                .as("no package cycles");
    }

    List<ArchRule> namesSaySomething() {
        List<ArchRule> rules = new ArrayList<>();
        for (String suffix : List.of("Util", "Utils", "Helper", "Helpers", "Manager", "Impl", "Common")) {
            rules.add(noClasses()
                    .should()
                    .haveSimpleNameEndingWith(suffix)
                    .because("it says nothing")
                    .as("no names that end in " + suffix));
        }
        rules.add(noClasses()
                .should()
                .resideInAnyPackage("..util..", "..utils..", "..common..", "..helper..", "..helpers..", "..misc..")
                .because("it says nothing")
                .as("no packages without a subject"));
        return rules;
    }

    ArchRule timeAndChanceAreHandedIn() {
        String composed =
                house.root().replace(".", "\\.") + "\\.(" + String.join("|", COMPOSITION_POINTS) + ")(\\$.*)?";
        DescribedPredicate<HasName.AndFullName> isAmbient = fullNameMatching(AMBIENT_TIME_AND_CHANCE);
        return noClasses()
                .that(house.in(
                        Module.PARSER,
                        Module.API,
                        Module.STORAGE,
                        Module.PARTITIONS,
                        Module.MESSAGING,
                        Module.CONSENSUS,
                        Module.CLUSTER,
                        Module.CACHE,
                        Module.REGIONS,
                        Module.PLANNER))
                .and(DescribedPredicate.not(fullNameMatching(composed)))
                .should()
                .accessTargetWhere(DescribedPredicate.describe(
                        "reach for the time, for chance or for a timer", access -> isAmbient.test(access.getTarget())))
                .because("they are constructor arguments below the driver, so that everything runs from a seed")
                .as("time and chance are handed in");
    }

    ArchRule oneAsynchronousResult() {
        return noMethods()
                .that()
                .arePublic()
                .should()
                .haveRawReturnType(assignableTo(CompletionStage.class))
                .because("packages hand each other a Pending")
                .as("one asynchronous result");
    }

    /** A method may pass the message of a store's error on, but it examines no text after it has taken the message. */
    ArchRule oneReaderOfErrorTexts() {
        return noCodeUnits()
                .that()
                .areNotDeclaredIn(RefusalReason.class)
                .should(ArchConditions.be(DescribedPredicate.describe(
                        "examining the text of a store's error", HouseRules::examinesErrorText)))
                .because("the text has names and values of the user; ask for its RefusalReason")
                .as("one class reads the text of a store's error");
    }

    /** Many methods compare names, so {@code equals} counts only in the line of the message. */
    private static boolean examinesErrorText(JavaCodeUnit unit) {
        List<Integer> messages = linesCalling(unit, ".*\\.StoreException\\.getMessage\\(\\)");
        return !messages.isEmpty()
                && (linesCalling(unit, TEXT_TESTS).stream().anyMatch(line -> line >= Collections.min(messages))
                        || !Collections.disjoint(messages, linesCalling(unit, ".*\\.equals\\w*\\(.*")));
    }

    private static List<Integer> linesCalling(JavaCodeUnit unit, String methods) {
        Predicate<String> isCalled = Pattern.compile(methods).asMatchPredicate();
        return unit.getMethodCallsFromSelf().stream()
                .filter(call -> isCalled.test(call.getTarget().getFullName()))
                .map(JavaAccess::getLineNumber)
                .toList();
    }

    ArchRule everyClassHasAModule() {
        return noClasses().should(ArchConditions.be(house.homeless())).as("every class belongs to a module");
    }

    List<ArchRule> internalsStayInTheirModule() {
        List<ArchRule> rules = new ArrayList<>();
        for (Module module : Module.values()) {
            rules.add(noClasses()
                    .that(DescribedPredicate.not(house.in(module)))
                    .should()
                    .dependOnClassesThat(inPackages(house.packages(module) + "internal.."))
                    .because("what is internal is internal to its module")
                    .as("internals of " + module));
        }
        return rules;
    }

    ArchRule everyPackageSaysWhatItIs() {
        return classes().should(new ArchCondition<JavaClass>("be in a package with a null-marked package-info") {
            @Override
            public void check(JavaClass javaClass, ConditionEvents events) {
                boolean documented = javaClass
                        .getPackage()
                        .tryGetPackageInfo()
                        .map(info -> info.isAnnotatedWith("org.jspecify.annotations.NullMarked"))
                        .orElse(false);
                events.add(new SimpleConditionEvent(
                        javaClass, documented, "package " + javaClass.getPackageName() + " of " + javaClass.getName()));
            }
        });
    }
}
