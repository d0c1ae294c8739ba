/**
 * The sessions of a server: their statements, transactions and open results, and the bounds on all of them.
 *
 * <p>Start at {@link io.partita.session.service.Sessions}.
 */
@NullMarked
package io.partita.session.service;

import org.jspecify.annotations.NullMarked;
