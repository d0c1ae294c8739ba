package io.partita.tck.architecture.broken.planner.execute;

import io.partita.tck.architecture.broken.planner.SeesStorage;

public record SeesTheFacade(SeesStorage facade) {}
