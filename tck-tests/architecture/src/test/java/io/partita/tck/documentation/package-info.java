/**
 * The pages of the manual are true: their examples run, their links lead somewhere, their tables have a row for everything, and
 * the names that they cite exist.
 *
 * <p>Blocks marked {@code sh} or {@code sql} run in the order of the page, and so do indented blocks that begin with a command.
 * A block marked {@code text} right below one of them is what it prints, where … stands for anything. A block is saved as a
 * file if the sentence before it ends with the name of that file and a colon.
 *
 * <p>Start at {@link io.partita.tck.documentation.Page}.
 */
@NullMarked
package io.partita.tck.documentation;

import org.jspecify.annotations.NullMarked;
