/**
 * Rewrites the text of views, so that each name in it means the same column after an ALTER TABLE as before. The binder
 * cannot do that: it knows one state of the tables, and keeps no positions.
 *
 * <p>Start at {@link io.partita.planner.binder.view.following.FollowingViews}.
 */
@NullMarked
package io.partita.planner.binder.view.following;

import org.jspecify.annotations.NullMarked;
