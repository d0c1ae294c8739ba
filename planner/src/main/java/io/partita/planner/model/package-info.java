/**
 * The vocabulary that binder, optimizer and executor share: types, expressions, tables and plans. It uses no other
 * part of the planner.
 *
 * <p>Start at {@link io.partita.planner.model.plan}.
 */
@NullMarked
package io.partita.planner.model;

import org.jspecify.annotations.NullMarked;
