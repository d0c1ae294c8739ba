/**
 * Questions to the registries of sessions, and their way between processes.
 *
 * <p>Start at {@link io.partita.engine.api.activity.ActivityRequest}.
 */
@NullMarked
package io.partita.engine.api.activity;

import org.jspecify.annotations.NullMarked;
