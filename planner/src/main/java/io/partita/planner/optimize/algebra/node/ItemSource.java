package io.partita.planner.optimize.algebra.node;

import io.partita.parser.syntax.Position;
import io.partita.planner.bind.bound.BoundHints;
import io.partita.planner.model.catalog.SqlTable;
import org.jspecify.annotations.Nullable;

/**
 * A table as one statement names it.
 *
 * @param index that is named in place of the table, or null
 * @param position where it is named
 */
public record ItemSource(SqlTable table, @Nullable String index, BoundHints hints, Position position) {}
