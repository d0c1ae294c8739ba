/**
 * What all operations on items share: the members of a request, the rights that it needs, and its consumed capacity.
 *
 * <p>Start at {@link io.partita.engine.server.item.request.ItemMembers}.
 */
@NullMarked
package io.partita.engine.server.item.request;

import org.jspecify.annotations.NullMarked;
