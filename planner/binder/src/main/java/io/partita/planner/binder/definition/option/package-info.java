/**
 * The options of tables and indexes.
 *
 * <p>Start at {@link io.partita.planner.binder.definition.option.TableOptions}.
 */
@NullMarked
package io.partita.planner.binder.definition.option;

import org.jspecify.annotations.NullMarked;
