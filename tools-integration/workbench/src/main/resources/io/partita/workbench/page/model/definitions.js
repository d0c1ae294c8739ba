/** The statements that define the tables of a model, made of what SHOW CREATE TABLE prints. */
import { outerWords, statementsOf, unquoted } from "../common/script.js";
import { quotedName, quotedText } from "../common/values.js";

/** @typedef {import("./schema.js").DefinedTable} DefinedTable */

// Both also match quoted text, so that they find nothing within it.
const IDENTITY = /'[^']*'|"[^"]*"|( AS IDENTITY)/g;
const FOREIGN_KEY = /'[^']*'|"[^"]*"|,\n +(CONSTRAINT (?:"[^"]*"|[^" ])+ FOREIGN KEY (?:"[^"]*"|[^"\n])*?)(?=,?\n)/g;

/** @param {string} sql @param {DefinedTable} parent */
function refersTo(sql, parent) {
  return [parent.name, quotedName(parent.name)].some((name) => sql.includes(`REFERENCES ${name} `));
}

/** @param {string} table @param {string} column @param {bigint} next */
export function restart(table, column, next) {
  return `ALTER TABLE ${quotedName(table)} ALTER COLUMN ${quotedName(column)} RESTART WITH ${next}`;
}

/** Adds the start and the increment of the identity column. AUTO_INCREMENT has no place for them. @param {DefinedTable} table */
function withNumbering({ name, definition, identity }) {
  if (!identity || (identity.start === 1n && identity.increment === 1n)) {
    return definition;
  }
  const numbering = `(START WITH ${identity.start} INCREMENT BY ${identity.increment})`;
  const numbered = definition.replace(IDENTITY, (text, clause) => (clause ? `${clause} ${numbering}` : text));
  return numbered === definition ? `${definition};${restart(name, identity.column, identity.start)}` : numbered;
}

/** @param {DefinedTable} table */
function commentsOf({ name, comment, columns }) {
  return [
    [`TABLE ${quotedName(name)}`, comment],
    ...columns.map((column) => [`COLUMN ${quotedName(name)}.${quotedName(column.name)}`, column.comment]),
  ]
    .filter(([, text]) => text !== "")
    .map(([subject, text]) => `COMMENT ON ${subject} IS ${quotedText(text)}`);
}

/**
 * A foreign key to its own table or a later one is among `lateKeys`, which must run after all tables and items are there.
 *
 * @param {DefinedTable[]} tables
 */
export function definitionsOf(tables) {
  /** @type {string[]} */
  const lateKeys = [];
  const creations = tables.flatMap((table, place) => {
    const script = withNumbering(table).replace(FOREIGN_KEY, (text, key) => {
      if (!key || !tables.slice(place).some((parent) => refersTo(key, parent))) {
        return text;
      }
      lateKeys.push(`ALTER TABLE ${quotedName(table.name)} ADD ${key}`);
      return "";
    });
    return [...statementsOf(script).map(({ text }) => text), ...commentsOf(table)];
  });
  return { creations, lateKeys };
}

/**
 * A copy of a model in which a table has one more local index. Only CREATE TABLE can make one, so that statement changes.
 *
 * @param {import("./script-files.js").Model} model
 * @param {string} table
 * @param {string} index as an element of CREATE TABLE
 */
export function withLocalIndex(model, table, index) {
  const creates = (/** @type {string} */ sql) => {
    const name = /^CREATE\s+TABLE\b/i.test(sql) && outerWords(sql)[2];
    return name && unquoted(sql.slice(name.start, name.end)) === table;
  };
  const extended = (/** @type {string[]} */ statements) => {
    const place = statements.findLastIndex(creates);
    if (place < 0) {
      throw new Error(
        `A local index can only be created with its table, and ${table} is in the database or in a migration already. Add a global index.`,
      );
    }
    const sql = statements[place];
    const end = outerWords(sql).find(({ word }) => word === ")")?.start;
    return statements.with(place, `${sql.slice(0, end).trimEnd()},\n    ${index}\n${sql.slice(end)}`);
  };
  const { statements, unmigrated, unapplied } = model;
  return {
    ...model,
    statements: extended(statements),
    unmigrated: unmigrated && extended(unmigrated),
    unapplied: unapplied && extended(unapplied),
  };
}
