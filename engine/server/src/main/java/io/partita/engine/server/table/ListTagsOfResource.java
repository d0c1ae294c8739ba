package io.partita.engine.server.table;

import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.call.TagsAnswer;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Shapes;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;

/** The tags of a table or stream, all in one page. */
final class ListTagsOfResource implements Operation {
    private static final Member<String> NEXT = Member.of("NextToken", Shapes.TEXT);
    private static final Structure REQUEST = Structure.of("ListTagsOfResourceInput", TagResource.RESOURCE, NEXT);

    private final Tags tags;

    ListTagsOfResource(Tags tags) {
        this.tags = tags;
    }

    @Override
    public String name() {
        return "ListTagsOfResource";
    }

    @Override
    public Answer answer(Call call) throws IOException {
        Parameters request = call.read(REQUEST);
        String resource = request.require(TagResource.RESOURCE);
        if (request.has(NEXT)) {
            throw ServiceException.validation("NextToken is not valid: this endpoint lists all tags in one page");
        }
        call.permission().require(name(), resource);
        return new TagsAnswer(tags.of(resource));
    }
}
