/**
 * JDBC's wrapper methods, which refuse every type that an object does not implement itself.
 *
 * <p>Start at {@link io.partita.jdbc.refusal.SelfWrapper}.
 */
@NullMarked
package io.partita.jdbc.refusal;

import org.jspecify.annotations.NullMarked;
