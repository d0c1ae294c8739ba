/**
 * The server itself. It runs in the class loader of its libraries, which does not see the application.
 *
 * <p>Start at {@link io.partita.test.internal.InMemoryServer}.
 */
@NullMarked
package io.partita.test.internal;

import org.jspecify.annotations.NullMarked;
