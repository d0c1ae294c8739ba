/** A model as a SQL script: its title in a comment, its tables and items, and then its access patterns, each under its name. */
import { parsed } from "../common/json.js";
import { ended, statementsOf } from "../common/script.js";
import { literal, quotedName } from "../common/values.js";

/** @typedef {{name: string, sql: string}} Pattern */
/**
 * @typedef {object} Model
 * @property {string} name
 * @property {string} description
 * @property {string[]} statements
 * @property {Pattern[]} patterns
 * @property {string[]} [unmigrated] the changes since it was loaded from a database or saved as a migration
 * @property {number} [version] of its next migration
 * @property {string[]} [unapplied] the changes that its database lacks
 * @property {string} [database] the URL from which it was loaded, or at which it was created
 */

const HEADING = "Access patterns";

/** The last line of a model that belongs to a database, or has a migration. */
const PENDING = /^-- Pending changes: (\{.*\})\s*$(?![^])/m;

/** @param {string} script @param {string} name for a script without a title @returns {Model} */
export function readScript(script, name) {
  const all = statementsOf(script);
  const heading = all.findIndex(({ comments }) => comments.includes(HEADING));
  const end = heading < 0 ? all.length : heading;
  const [title, ...description] = all[0]?.comments.filter((line) => line !== HEADING) ?? [];
  const { unmigrated, version, unapplied, database } = parsed(PENDING.exec(script)?.[1] ?? "{}");
  return {
    unmigrated,
    version,
    unapplied,
    database,
    name: title ?? name,
    description: description.join(" "),
    statements: all.slice(0, end).map(({ text }) => text),
    patterns: all.slice(end).map(({ text, comments }) => ({ name: comments.at(-1) ?? "", sql: text })),
  };
}

/** @param {string} text */
function comment(text) {
  return `-- ${text.replace(/\s+/g, " ")}\n`;
}

/** @param {Model} model */
export function writeScript({ name, description, statements, patterns, unmigrated, version, unapplied, database }) {
  const head = comment(name) + (description ? comment(description) : "");
  const tail = patterns.length
    ? `\n${comment(HEADING)}${patterns.map((pattern) => comment(pattern.name) + ended(pattern.sql)).join("")}`
    : "";
  const pending = unmigrated || unapplied ? `-- Pending changes: ${JSON.stringify({ unmigrated, version, unapplied, database })}\n` : "";
  return head + statements.map(ended).join("") + tail + pending;
}

/** @param {string} table @param {import("../common/values.js").Item} item */
export function insertion(table, item) {
  return `INSERT INTO ${quotedName(table)} VALUE ${literal({ M: item })}`;
}

/** The name of a file without its ending. @param {string} title */
export function stemOf(title) {
  return title.replace(/[^\p{L}\p{N}]+/gu, "_").toLowerCase();
}
