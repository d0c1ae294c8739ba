package io.partita.tck.sealed;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.architecture.ProductClasses;
import io.partita.tck.architecture.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every case of a sealed type has its handler, which the compiler of Java 17 does not check. */
@Tag("ci")
class SealedTypesTest {
    private static final String LIST = "tck-tests/architecture/src/test/resources/sealed-types.txt";

    @Test
    void everyCaseOfTheProductIsHandled() throws IOException {
        assertThat(HandlerList.faults(
                        ProductClasses.loaded(),
                        Files.readString(Repository.root().resolve(LIST))))
                .as("Add the branch to the handler, or update %s", LIST)
                .isEmpty();
    }

    /** {@link Figure} tests for circles. It only creates squares, which does not handle them. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'' | Figure is sealed and has no line",
                "Figure: Figure | Figure does not handle Square of Figure",
                "Figure: Figure -Square -Circle | Figure needs no -Circle for Figure",
                "Figure: Figure + Gone -Square | Gone is listed and does not exist",
                "Figure: methods | Figure has no abstract method"
            })
    void theCheckCanFail(String line, String fault) {
        assertThat(HandlerList.faults(List.of(Figure.class), line)).containsExactly(fault);
    }
}
