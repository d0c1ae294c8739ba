package io.partita.tck.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.List;

/** The compiled classes of the product, read once for all tests. */
public final class ProductClasses {
    static final JavaClasses IMPORTED = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .withImportOption(location -> !location.contains("/io/partita/tck/"))
            .importPackages(House.PARTITA.root());

    private ProductClasses() {}

    /** The named classes, loaded and not initialized. Adapters are left out: they load only beside their tools. */
    public static List<Class<?>> loaded() {
        return IMPORTED.stream()
                .filter(House.PARTITA.in(House.Module.ADAPTERS).negate())
                .filter(type ->
                        !type.isAnonymousClass() && !type.getSimpleName().equals("package-info"))
                .<Class<?>>map(JavaClass::reflect)
                .toList();
    }
}
