/**
 * Runs tests with the settings that the checklist for production asks for. Start at {@link io.partita.tck.sql.production.Production}.
 */
package io.partita.tck.sql.production;
