/**
 * Tests features where they meet: every kind of statement on every kind of table, and longer cases. Both are text files
 * of {@linkplain Step steps}, and run embedded and through a server. Start at {@link MatrixTest}.
 */
@NullMarked
package io.partita.tck.sql.combination;

import org.jspecify.annotations.NullMarked;
