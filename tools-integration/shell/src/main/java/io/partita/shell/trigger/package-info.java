/**
 * {@code partita trigger}: gives the changes of a table to a command, a URL or a class.
 *
 * <p>Start at {@link io.partita.shell.trigger.Trigger}.
 */
@NullMarked
package io.partita.shell.trigger;

import org.jspecify.annotations.NullMarked;
