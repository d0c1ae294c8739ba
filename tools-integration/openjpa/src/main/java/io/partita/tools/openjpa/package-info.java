/**
 * The support for OpenJPA, which finds it among the services on its class path.
 *
 * <p>Start at {@link io.partita.tools.openjpa.DictionaryChoice}.
 */
@NullMarked
package io.partita.tools.openjpa;

import org.jspecify.annotations.NullMarked;
