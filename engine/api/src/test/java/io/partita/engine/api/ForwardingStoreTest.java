package io.partita.engine.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import org.junit.jupiter.api.Test;

class ForwardingStoreTest {
    @Test
    void overridesEveryMethodOfTheInterface() {
        assertThat(ForwardingStore.class.getMethods())
                .filteredOn(method -> method.getDeclaringClass().isInterface())
                .extracting(Method::getName)
                .isEmpty();
    }
}
