/**
 * The workbench: a page for one database, and the routes through which it runs SQL on the driver. The page itself is among the resources.
 *
 * <p>Start at {@link io.partita.workbench.Workbench}.
 */
@NullMarked
package io.partita.workbench;

import org.jspecify.annotations.NullMarked;
