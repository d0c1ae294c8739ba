package io.partita.engine.cluster.replicaset;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.messaging.Messenger;
import io.partita.tck.fixtures.Futures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Members that do what a test says, and a clock that moves only when somebody pauses. */
final class ScriptedMembers implements Messenger, Waiting {
    private final Map<HostAndPort, Function<ReplicaSetRequest, ReplicaSetAnswer>> scripts = new HashMap<>();
    private final List<HostAndPort> asked = new ArrayList<>();
    private long now;

    static HostAndPort address(int number) {
        return new HostAndPort("member", number);
    }

    static CallerContext.Patience brief() {
        return new CallerContext.Patience(Duration.ofSeconds(10), Duration.ZERO, System::nanoTime, Waiting.THREAD);
    }

    /** @param script answers, or throws what a messenger fails with */
    void member(int number, Function<ReplicaSetRequest, ReplicaSetAnswer> script) {
        scripts.put(address(number), script);
    }

    /** A set of these members, all of zones of their own, seen by somebody who is none. */
    RemoteReplicaSet set() {
        List<ReplicaLocation> members = scripts.keySet().stream()
                .sorted((a, b) -> Integer.compare(a.port(), b.port()))
                .map(address -> new ReplicaLocation(address, "zone-" + address.port()))
                .toList();
        CallerContext.Patience patience =
                new CallerContext.Patience(Duration.ofSeconds(1), Duration.ofSeconds(3), () -> now, this);
        return new RemoteReplicaSet(
                1,
                () -> members,
                new CallerContext(
                        new ReplicaLocation(address(99), "elsewhere"), HostedReplicaSets.NONE, this, patience));
    }

    /** The numbers of those who were asked, in order. */
    List<Integer> asked() {
        return asked.stream().map(HostAndPort::port).toList();
    }

    Duration elapsed() {
        return Duration.ofNanos(now);
    }

    @Override
    public Pending<byte[]> send(HostAndPort to, byte[] request, Duration time) {
        asked.add(to);
        Function<ReplicaSetRequest, ReplicaSetAnswer> script = scripts.get(to);
        assertThat(script).as("a member at %s", to).isNotNull();
        try {
            return Pending.of(
                    script.apply(ReplicaSetRequestEncoding.decode(request)).encode());
        } catch (StoreException failure) {
            return Pending.failed(failure);
        }
    }

    @Override
    public void pause(Duration time) {
        now += time.toNanos();
    }

    @Override
    public <T extends @Nullable Object> T await(Pending<T> answer) {
        assertThat(Futures.of(answer)).isDone();
        return answer.get();
    }
}
