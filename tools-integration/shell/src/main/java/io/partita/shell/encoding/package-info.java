/**
 * Text in and out of this process: UTF-8 whatever the locale says, unless a byte order mark or the user names another encoding.
 *
 * <p>Start at {@link io.partita.shell.encoding.EncodedText}.
 */
@NullMarked
package io.partita.shell.encoding;

import org.jspecify.annotations.NullMarked;
