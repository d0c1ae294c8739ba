package io.partita.planner.values.session;

import org.jspecify.annotations.Nullable;

/**
 * The arguments of SET_CONFIG.
 *
 * @param value null for the value with which the session began
 */
public record SettingCall(String name, @Nullable String value, boolean isLocal) {}
