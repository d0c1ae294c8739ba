package io.partita.engine.server.table;

import static io.partita.engine.server.table.TableMembers.TABLE_NAME;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.TimeToLive;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.wire.Constraint;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Shapes;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;

/** Lets the items of a table expire by an attribute, or no longer. */
final class UpdateTimeToLive implements Operation {
    private static final Member<Boolean> ENABLED =
            Member.of("Enabled", Shapes.FLAG).notNull();
    private static final Member<String> ATTRIBUTE = Member.of("AttributeName", Shapes.TEXT)
            .notNull()
            .with(Constraint.minLength(1))
            .with(Constraint.maxLength(255));
    private static final Member<Parameters> SPECIFICATION = Member.of(
                    "TimeToLiveSpecification", Structure.of("TimeToLiveSpecification", ENABLED, ATTRIBUTE))
            .notNull();
    private static final Structure REQUEST = Structure.of("UpdateTimeToLiveInput", TABLE_NAME, SPECIFICATION);

    private final ItemStore store;
    private final TableStates states;
    private final Resources resources;
    private final InstantSource clock;

    UpdateTimeToLive(ItemStore store, TableStates states, Resources resources, InstantSource clock) {
        this.store = store;
        this.states = states;
        this.resources = resources;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "UpdateTimeToLive";
    }

    @Override
    public Answer answer(Call call) throws IOException {
        Parameters request = call.read(REQUEST);
        String table = request.require(TABLE_NAME);
        String attribute = request.require(SPECIFICATION).require(ATTRIBUTE);
        boolean isEnabled = request.require(SPECIFICATION).require(ENABLED);
        call.permission().require(name(), resources.table(table));
        TimeToLive now = store.timeToLive(table);
        states.checkUsable(table);
        now.checkSwitch(attribute, isEnabled);
        Duration delay = states.delays().timeToLive();
        if (!delay.isZero() && now.changed().plus(delay).isAfter(clock.instant())) {
            throw ServiceException.validation("Time to live has been modified multiple times within a fixed interval");
        }
        store.updateTable(new TableUpdate.SwitchTimeToLive(table, attribute, isEnabled));
        return json -> {
            json.writeStartObject();
            json.writeObjectFieldStart(SPECIFICATION.name());
            json.writeStringField(ATTRIBUTE.name(), attribute);
            json.writeBooleanField(ENABLED.name(), isEnabled);
            json.writeEndObject();
            json.writeEndObject();
        };
    }
}
