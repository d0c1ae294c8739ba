package io.partita.session.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.session.SessionService;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class IdleWorkspacesTest {
    private final AtomicLong nanos = new AtomicLong();
    private final IdleWorkspaces idle = new IdleWorkspaces(nanos::get);
    private final LocalUser anna = new LocalUser("anna", new Object());

    private record LocalUser(String name, Object policies) implements SessionService.User {
        @Override
        public Object identity() {
            return name;
        }

        @Override
        public InetSocketAddress peer() {
            return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        }

        @Override
        public boolean isValid() {
            return true;
        }

        @Override
        public ItemStore openStore(String tablePrefix) {
            return new EmbeddedItemStoreProvider().open(new StoreLocation.Memory());
        }
    }

    private UserWorkspace leave(String prefix) {
        UserWorkspace workspace = new UserWorkspace(anna, prefix);
        workspace.engine();
        idle.add(prefix, workspace);
        return workspace;
    }

    @AfterEach
    void close() {
        idle.trim(0);
    }

    @Test
    void aWorkspaceExpires() {
        leave("early");
        nanos.incrementAndGet();
        UserWorkspace late = leave("late");

        nanos.set(IdleWorkspaces.LIFETIME.toNanos());
        idle.trim(IdleWorkspaces.MOST);

        assertThat(idle.take("early", anna)).isNull();
        assertThat(idle.take("late", anna)).isSameAs(late);
        assertThat(idle.isEmpty()).isTrue();
        late.close();
    }

    @Test
    void theOldestMakesRoomButNotForAnUnusedOne() {
        leave("first");
        UserWorkspace second = leave("second");
        idle.add("unused", new UserWorkspace(anna, "unused"));

        idle.trim(1);

        assertThat(idle.take("first", anna)).isNull();
        assertThat(idle.take("second", anna)).isSameAs(second);
        second.close();
    }

    @Test
    void otherPoliciesGetNoOldPlans() {
        leave("shop");

        assertThat(idle.take("shop", new LocalUser("anna", new Object()))).isNull();
    }
}
