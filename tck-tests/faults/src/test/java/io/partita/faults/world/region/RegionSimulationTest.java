package io.partita.faults.world.region;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.partitions.keyspace.Origin;
import io.partita.engine.partitions.routing.ItemState;
import io.partita.engine.regions.message.RegionRequest;
import io.partita.faults.world.SimulationTest;
import io.partita.tck.fixtures.Seeds;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Global tables in simulated clusters, and two defects that the checks must find. */
@Tag("ci")
final class RegionSimulationTest {

    @Test
    void theRegionsEndEqual() {
        Set<String> events = new TreeSet<>();
        Seeds.orElse(LongStream.rangeClosed(1, Math.max(2, SimulationTest.SEEDS / 20)))
                .parallel()
                .mapToObj(seed ->
                        RegionWorld.live(seed, request -> request).events().keySet())
                .forEachOrdered(events::addAll);
        assertThat(events).contains("cut between regions", "jump of a clock", "kill", "change of the map");
    }

    private static UnaryOperator<RegionRequest> changing(
            BiFunction<RegionRequest, Stream<ItemState>, Stream<ItemState>> change) {
        return request -> request.question() instanceof RegionRequest.Merge merge
                ? new RegionRequest(
                        request.from(),
                        request.to(),
                        request.id(),
                        new RegionRequest.Merge(
                                merge.incarnation(),
                                change.apply(request, merge.states().stream()).toList()))
                : request;
    }

    @Test
    @Tag("extended")
    void aDroppedTombstoneIsFound() {
        assertThatThrownBy(() -> RegionWorld.live(
                        1, changing((request, states) -> states.filter(state -> state.item() != null))))
                .hasMessageContaining("The regions differ");
    }

    /** A region that takes a change for its own sends it on. */
    @Test
    @Tag("extended")
    void anEchoIsFound() {
        assertThatThrownBy(() -> RegionWorld.live(
                        1,
                        changing((request, states) -> states.map(state -> new ItemState(
                                state.key(),
                                state.item(),
                                new Origin(state.origin().time(), request.to()))))))
                .hasMessageContaining("A change is sent back");
    }
}
