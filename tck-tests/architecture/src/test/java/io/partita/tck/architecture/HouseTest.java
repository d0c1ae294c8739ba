package io.partita.tck.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.Source;
import io.partita.planner.values.session.SessionOptions.Dialect;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** The house keeps its own rules. */
@Tag("ci")
class HouseTest {
    private static JavaClasses house;

    @BeforeAll
    static void importClasses() {
        house = ProductClasses.IMPORTED;
    }

    @TestFactory
    Stream<DynamicTest> rules() {
        return new HouseRules(House.PARTITA)
                .all().stream().map(rule -> dynamicTest(rule.getDescription(), () -> rule.check(house)));
    }

    /** A rule about no classes at all would be kept by anybody. */
    @TestFactory
    Stream<DynamicTest> everyModuleIsSeen() {
        return Arrays.stream(House.Module.values())
                .map(module -> dynamicTest(
                        module.folder(),
                        () -> assertThat(house.that(House.PARTITA.in(module))).isNotEmpty()));
    }

    @Test
    void noPackageIsSplitBetweenModules() {
        Map<String, TreeSet<String>> locations = new TreeMap<>();
        for (JavaClass javaClass : house) {
            locations
                    .computeIfAbsent(javaClass.getPackageName(), name -> new TreeSet<>())
                    .add(location(javaClass));
        }
        assertThat(locations)
                .isNotEmpty()
                .allSatisfy((name, places) -> assertThat(places).as(name).hasSize(1));
    }

    private static String location(JavaClass javaClass) {
        String uri = javaClass.getSource().map(Source::getUri).orElseThrow().toString();
        String path = javaClass.getName().replace('.', '/') + ".class";
        return uri.substring(0, uri.length() - path.length());
    }

    /** The compiler chooses the binder, and views and stored expressions record their dialect. All other code asks for a meaning. */
    @Test
    void onlyTheCompilerAndStoredTextsNameADialect() {
        assertThat(house.get(Dialect.class).getFieldAccessesToSelf())
                .filteredOn(access -> !access.getName().equals(Dialect.SQL.name()))
                .map(access -> access.getOriginOwner())
                .filteredOn(type -> type.getPackageName().startsWith("io.partita.planner"))
                .filteredOn(
                        type -> !List.of("io.partita.planner.optimizer.compile", "io.partita.planner.values.session")
                                .contains(type.getPackageName()))
                .map(JavaClass::getSimpleName)
                .containsOnly("View", "StoredExpressions");
    }

    /** Other nested classes are known by the name of their outer class, but no reader sees that beside a private one. */
    @Test
    void noPrivateClassRepeatsTheNameOfATopLevelOne() {
        List<String> topLevel = house.stream()
                .filter(JavaClass::isTopLevelClass)
                .map(JavaClass::getSimpleName)
                .toList();
        assertThat(house)
                .filteredOn(type -> type.getModifiers().contains(JavaModifier.PRIVATE))
                .isNotEmpty()
                .filteredOn(type -> topLevel.contains(type.getSimpleName()))
                .isEmpty();
    }

    @Test
    void oneNameHasOneClass() {
        Map<String, List<JavaClass>> byName = house.stream()
                .filter(type -> type.isTopLevelClass() && !type.getSimpleName().equals("package-info"))
                .collect(Collectors.groupingBy(JavaClass::getSimpleName));

        assertThat(byName.values()).filteredOn(types -> types.size() > 1).isEmpty();
    }

    @Test
    void theDriverHasNoLongChainsOfSuperclasses() {
        assertThat(house.that(House.PARTITA.in(House.Module.DRIVER)))
                .filteredOn(type -> type.getClassHierarchy().stream()
                                .filter(each -> each.getName().startsWith("io.partita"))
                                .count()
                        > 3)
                .isEmpty();
    }
}
