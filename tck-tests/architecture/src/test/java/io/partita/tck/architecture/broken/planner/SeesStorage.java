package io.partita.tck.architecture.broken.planner;

import io.partita.tck.architecture.broken.engine.storage.internal.Disk;

public record SeesStorage(Disk disk) {}
