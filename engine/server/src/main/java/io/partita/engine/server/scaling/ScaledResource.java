package io.partita.engine.server.scaling;

import com.fasterxml.jackson.core.JsonGenerator;
import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.capacity.Direction;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.wire.Constraint;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Shapes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A dimension of a table, as Application Auto Scaling names it. */
record ScaledResource(String table, Dimension dimension) {
    static final Member<String> NAMESPACE =
            Member.of("ServiceNamespace", Shapes.TEXT).notNull().with(Constraint.oneOf("dynamodb"));
    static final Member<String> ANY_ID =
            Member.of("ResourceId", Shapes.TEXT).with(Constraint.minLength(1)).with(Constraint.maxLength(1600));
    static final Member<String> ANY_DIMENSION = Member.of("ScalableDimension", Shapes.TEXT)
            .with(Constraint.oneOf(
                    "dynamodb:table:ReadCapacityUnits",
                    "dynamodb:table:WriteCapacityUnits",
                    "dynamodb:index:ReadCapacityUnits",
                    "dynamodb:index:WriteCapacityUnits"));
    static final Member<String> ID = ANY_ID.notNull();
    static final Member<String> DIMENSION = ANY_DIMENSION.notNull();

    private static final Pattern FORM = Pattern.compile("table/([a-zA-Z0-9_.-]+)(?:/index/([a-zA-Z0-9_.-]+))?");

    /** @param request has {@link #ID} and {@link #DIMENSION} */
    static ScaledResource of(Parameters request) {
        Matcher id = FORM.matcher(request.require(ID));
        String dimension = request.require(DIMENSION);
        if (!id.matches() || (id.group(2) != null) != dimension.startsWith("dynamodb:index:")) {
            throw ServiceException.validation(
                    "Unsupported service namespace, resource type or scalable dimension: ResourceId is table/NAME with dynamodb:table:..., or table/NAME/index/NAME with dynamodb:index:...");
        }
        return new ScaledResource(
                id.group(1),
                new Dimension(
                        Objects.requireNonNullElse(id.group(2), Dimension.TABLE),
                        dimension.contains("Read") ? Direction.READ : Direction.WRITE));
    }

    private boolean isIndex() {
        return !dimension.index().equals(Dimension.TABLE);
    }

    String id() {
        return "table/" + table + (isIndex() ? "/index/" + dimension.index() : "");
    }

    String dimensionName() {
        return "dynamodb:" + (isIndex() ? "index" : "table") + ":"
                + dimension.direction().word() + "CapacityUnits";
    }

    /** The same for the same parts. */
    UUID uuid(Object... parts) {
        return UUID.nameUUIDFromBytes(
                (id() + dimensionName() + Arrays.toString(parts)).getBytes(StandardCharsets.UTF_8));
    }

    /** Whether it passes the filters {@link #ANY_DIMENSION} and some ids; no ids let all pass. */
    boolean matches(Parameters request, List<String> ids) {
        return (ids.isEmpty() || ids.contains(id()))
                && request.get(ANY_DIMENSION, dimensionName()).equals(dimensionName());
    }

    void write(JsonGenerator json) throws IOException {
        json.writeStringField(NAMESPACE.name(), "dynamodb");
        json.writeStringField(ID.name(), id());
        json.writeStringField(DIMENSION.name(), dimensionName());
    }

    @Override
    public String toString() {
        return "service namespace: dynamodb, resource ID: " + id() + ", scalable dimension: " + dimensionName();
    }
}
