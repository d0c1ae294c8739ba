/** Questions to the registries of sessions, and their way between processes. */
@NullMarked
package io.partita.engine.api.activity;

import org.jspecify.annotations.NullMarked;
