/**
 * Random statements on items as applications store them, against a model on typed rows.
 *
 * <p>Start at {@link io.partita.tck.sql.untidy.UntidyItemsTest}.
 */
@NullMarked
package io.partita.tck.sql.untidy;

import org.jspecify.annotations.NullMarked;
