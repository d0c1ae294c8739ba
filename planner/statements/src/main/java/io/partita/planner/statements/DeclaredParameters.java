package io.partita.planner.statements;

import io.partita.parser.syntax.DeclaredParameter;
import java.util.List;

/** The variables of a block, which one of its statements takes as parameters. */
public record DeclaredParameters(List<DeclaredParameter> all) {
    public static final DeclaredParameters NONE = new DeclaredParameters(List.of());
}
