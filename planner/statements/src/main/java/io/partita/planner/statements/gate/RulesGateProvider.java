package io.partita.planner.statements.gate;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.gate.Gate;
import java.time.InstantSource;

/** Found by engines and servers that have the query layer beside them. */
public final class RulesGateProvider implements Gate.Provider {

    @Override
    public Gate before(ItemStore store, InstantSource clock) {
        return new RulesGate(store, clock);
    }
}
