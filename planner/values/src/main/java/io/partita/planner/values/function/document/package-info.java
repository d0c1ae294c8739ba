/**
 * The functions of documents, JSON, arrays and collections.
 *
 * <p>Start at {@link io.partita.planner.values.function.document.JsonFunctions}.
 */
@NullMarked
package io.partita.planner.values.function.document;

import org.jspecify.annotations.NullMarked;
