package io.partita.engine.server.item.extension;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.draft.DraftAnswer;
import io.partita.engine.api.draft.DraftRequest;
import io.partita.engine.api.draft.Publication;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.call.TagsAnswer;
import io.partita.engine.server.wire.Constraint;
import io.partita.engine.server.wire.ListShape;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Shapes;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Takes a {@link DraftRequest}, and answers in the shape of an answer to ListTagsOfResource. The protocol does not know it. */
public record StepDraft(ItemStore store, Resources resources) implements Operation {
    private static final Member<String> DRAFT = Member.of("Draft", Shapes.TEXT).notNull();

    /** A client in another process cannot do without a lease. */
    private static final Member<String> STEP =
            Member.of("Step", Shapes.TEXT).notNull().with(Constraint.oneOf("BEGIN", "RENEW", "FORK", "MERGE", "END"));

    private static final Member<String> SOURCE = table("Source");
    private static final Member<String> FORK = table("Fork");
    private static final Structure REQUEST = Structure.of("StepDraftInput", STEP, DRAFT, SOURCE, FORK);

    private static final Member<String> ORIGIN = table("Origin");
    private static final Member<String> NAME = table("Name").notNull();
    private static final Member<Long> VERSION = Member.of("SchemaVersion", Shapes.LONG);
    private static final Member<List<Parameters>> TABLES = Member.of(
                    "Tables", ListShape.of(Structure.element("Replacement", ORIGIN, VERSION, FORK, NAME)))
            .notNull();

    static final Structure PUBLICATION = Structure.of("Publication", DRAFT, TABLES);

    private static Member<String> table(String member) {
        return Member.of(member, Shapes.TEXT).with(Constraint.TABLE_CHARACTERS).with(Constraint.TABLE_LENGTH);
    }

    @Override
    public String name() {
        return "StepDraft";
    }

    /** Checks and reads the last step of a draft, which comes with its commit. */
    static Publication publication(Parameters unchecked) {
        Parameters given = PUBLICATION.checked(unchecked);
        return new Publication(
                given.require(DRAFT),
                given.require(TABLES).stream()
                        .map(table -> new Publication.Replacement(
                                table.get(ORIGIN), table.get(VERSION, 0L), table.get(FORK), table.require(NAME)))
                        .toList());
    }

    @Override
    public Answer answer(Call call) throws IOException {
        Parameters given = call.read(REQUEST);
        DraftRequest request = new DraftRequest(
                DraftRequest.Step.valueOf(given.require(STEP)),
                given.require(DRAFT),
                given.get(SOURCE),
                given.get(FORK));
        new DraftRights(store, resources, call.permission()).check(request);
        DraftAnswer answer = store.draft(request);
        return new TagsAnswer(
                Map.of("Done", String.valueOf(answer.isDone()), "Entries", String.valueOf(answer.entries())));
    }
}
