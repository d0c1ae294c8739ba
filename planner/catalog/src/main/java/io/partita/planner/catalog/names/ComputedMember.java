package io.partita.planner.catalog.names;

import io.partita.engine.api.expression.Path;
import io.partita.parser.syntax.Position;
import io.partita.planner.catalog.sample.TableSamples;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.session.SessionOptions;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A way into a map whose names only an execution knows, as in {@code p ->> ?}.
 *
 * @param map leads to that map
 */
public record ComputedMember(SqlTable table, Path map, Position written, Function<Arguments, List<String>> names) {
    /** The likely typos among the names of an execution. Such names may be data, as those in subscripts may. */
    public Stream<UnsampledName> slips(TableSamples samples, SessionOptions options, Arguments arguments) {
        List<Path.Step> steps = Stream.concat(
                        map.steps().stream(), names.apply(arguments).stream().map(Path.Name::new))
                .toList();
        MemberSlips slips = new MemberSlips(samples, options);
        slips.check(table, new Path(map.attribute(), steps), written, UnsampledName.Use.READ, true, name -> true);
        return slips.checked();
    }
}
