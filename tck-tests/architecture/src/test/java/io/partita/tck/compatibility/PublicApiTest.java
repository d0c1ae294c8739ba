package io.partita.tck.compatibility;

import static org.assertj.core.api.Assertions.assertThatCode;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.cmp.JarArchiveComparatorOptions.OverrideCompatibilityChange;
import japicmp.config.Options;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibilityChangeType;
import japicmp.model.JApiSemanticVersionLevel;
import japicmp.output.incompatible.IncompatibleErrorOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import javassist.ClassPool;
import javassist.NotFoundException;
import org.junit.jupiter.api.Test;

/** Programs that were compiled against a release compile and run against this one. */
class PublicApiTest {
    private static final String RELEASED = "api.jar";

    /** Programs call the interfaces; they do not implement them. */
    private static final List<JApiCompatibilityChangeType> FREE = List.of(
            JApiCompatibilityChangeType.METHOD_ADDED_TO_INTERFACE,
            JApiCompatibilityChangeType.METHOD_ABSTRACT_ADDED_IN_IMPLEMENTED_INTERFACE);

    @Test
    void keepsWhatWasReleased() throws Exception {
        byte[] present = present();
        assertThatCode(() -> compare(present)).as("""
            Programs that use these no longer compile or run. Keep the old method, constructor or constant beside the new \
            one: a record with another component keeps a constructor without it. docs/operations/compatibility.md says what is \
            public.\
            """).doesNotThrowAnyException();
        if (Released.RECORD) {
            Files.write(Released.file(RELEASED), present);
        }
    }

    private static byte[] present() throws IOException, NotFoundException {
        ClassPool pool = new ClassPool();
        pool.appendSystemPath();
        return PublicApi.archive(pool);
    }

    /** @throws japicmp.exception.JApiCmpException with what is incompatible */
    static void compare(byte[] present) throws IOException {
        byte[] released = Files.readAllBytes(Released.file(RELEASED));
        Options options = Options.newDefault();
        options.setErrorOnBinaryIncompatibility(true);
        options.setErrorOnSourceIncompatibility(true);
        options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
        JarArchiveComparatorOptions comparison = JarArchiveComparatorOptions.of(options);
        FREE.forEach(change -> comparison.addOverrideCompatibilityChange(
                new OverrideCompatibilityChange(change, true, true, JApiSemanticVersionLevel.MINOR)));
        JarArchiveComparator comparator = new JarArchiveComparator(comparison);
        List<JApiClass> classes = comparator.compare(
                new JApiCmpArchive(released, "released", "released"),
                new JApiCmpArchive(present, "present", "present"));
        new IncompatibleErrorOutput(options, classes, comparator).generate();
    }
}
