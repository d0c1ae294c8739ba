package io.partita.tck.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.storage.OrderedStore;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A wrapper that inherits a default method hides what its target does better, and no result shows that. */
@Tag("ci")
class WrappersTest {
    /** These offer less on purpose. A prefix has no part in its process, and the shortcuts of a store know nothing of uncommitted work. */
    private static final Map<String, String> WITHHELD = Map.of(
            "PrefixedStore",
            "archive mirrors shareActivity",
            "DraftStore",
            "archive mirrors shareActivity begin direct readOptimistically count definition knownDefinition describeKeys children draft settle renew ping",
            "StatementStore",
            "archive mirrors shareActivity begin direct readOptimistically knownDefinition describeKeys children draft settle renew ping"
                    + " lock commit transactWrite transactGet openSnapshot release catalogWatch attachments rights databaseSettings visibleViews statistics activity backups capacity regions");

    @ParameterizedTest
    @ValueSource(classes = {OrderedStore.class, OrderedStore.State.class, ItemStore.class})
    void noWrapperInheritsADefaultThatATargetOverrides(Class<?> kind) {
        assertThat(hidden(kind, ProductClasses.loaded()))
                .hasSameElementsAs(kind == ItemStore.class ? withheld() : List.of());
    }

    @Test
    void aForgetfulWrapperIsFound() {
        assertThat(hidden(Iterable.class, List.of(Forgetful.class, ArrayList.class)))
                .containsExactlyInAnyOrder("Forgetful.forEach", "Forgetful.spliterator");
    }

    private record Forgetful(Iterable<String> target) implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return target.iterator();
        }
    }

    private static List<String> withheld() {
        return WITHHELD.keySet().stream()
                .flatMap(wrapper ->
                        Stream.of(WITHHELD.get(wrapper).split(" ", -1)).map(method -> wrapper + "." + method))
                .toList();
    }

    private static List<String> hidden(Class<?> kind, List<Class<?>> classes) {
        List<Class<?>> stores = classes.stream()
                .filter(type -> kind.isAssignableFrom(type) && !type.isInterface())
                .toList();
        return stores.stream()
                .filter(type ->
                        Stream.of(type.getDeclaredFields()).map(Field::getType).anyMatch(kind::isAssignableFrom))
                .flatMap(wrapper -> Stream.of(kind.getMethods())
                        .filter(method -> method.isDefault()
                                && inherits(wrapper, method)
                                && stores.stream().anyMatch(target -> !inherits(target, method)))
                        .map(method -> wrapper.getSimpleName() + "." + method.getName()))
                .toList();
    }

    private static boolean inherits(Class<?> type, Method method) {
        return List.of(type.getMethods()).contains(method);
    }
}
