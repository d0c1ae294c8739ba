package io.partita.engine.api.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.objects.ObjectStore;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What every object store promises. */
public interface ObjectStoreContract {
    /** An empty store, the same one during a test. */
    ObjectStore objects();

    private List<String> keys(String prefix, String after) {
        return objects().all(prefix, after).map(ObjectStore.Listed::key).toList();
    }

    @Test
    default void anObjectIsWrittenOnce() {
        assertThat(objects().get("a/b c/ü", 9)).isNull();
        objects().put("a/b c/ü", new byte[] {1, 2});
        objects().put("a/b c/ü", new byte[] {1, 2});
        objects().put("empty", new byte[0]);

        for (byte[] other : List.of(new byte[] {1}, new byte[] {1, 3}, new byte[] {1, 2, 3})) {
            assertThat(catchThrowableOfType(
                                    StoreException.class, () -> objects().put("a/b c/ü", other))
                            .code())
                    .isEqualTo(ErrorCode.RESOURCE_IN_USE);
        }
        assertThat(objects().get("a/b c/ü", 9)).containsExactly(1, 2);
        assertThat(objects().list("", ""))
                .containsExactly(new ObjectStore.Listed("a/b c/ü", 2), new ObjectStore.Listed("empty", 0));
    }

    @Test
    default void aPrefixIsPlainTextAndKeysComeInTheirOrder() {
        List<String> all = List.of("a-1", "a.1", "a/1", "a/2/x", "a/3", "a0", "ab/1", "b");
        all.forEach(key -> objects().put(key, new byte[1]));

        assertThat(keys("", "")).isEqualTo(all);
        assertThat(keys("a/", "")).containsExactly("a/1", "a/2/x", "a/3");
        assertThat(keys("a", "a/2")).containsExactly("a/2/x", "a/3", "a0", "ab/1");
        assertThat(keys("ab", "a")).containsExactly("ab/1");
        assertThat(keys("a/", "a0")).isEmpty();
        assertThat(keys("c", "")).isEmpty();

        objects().deleteWhile("a", key -> key.compareTo("a0") < 0);
        objects().delete(List.of("b", "missing"));
        assertThat(keys("", "")).containsExactly("a0", "ab/1");
    }
}
