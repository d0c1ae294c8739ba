package io.partita.tck.architecture.broken.planner.execute.query;

import io.partita.tck.architecture.broken.planner.execute.SeesTheFacade;

public record SeesTheDispatch(SeesTheFacade dispatch) {}
