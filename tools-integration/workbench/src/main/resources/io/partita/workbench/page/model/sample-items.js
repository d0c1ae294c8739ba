/** The statements that give a table of a model its sample items. */
import { columnNamed } from "../common/catalog.js";
import { literal, plain, quotedName } from "../common/values.js";
import { operand } from "../edit/writes.js";
import { restart } from "./definitions.js";
import { insertion } from "./script-files.js";

/** @param {import("./draft.js").DraftTable} table @param {import("../common/values.js").Item} item */
function inserting(table, item) {
  const given = Object.entries(item).filter(([name]) => !columnNamed(table, name)?.isGenerated);
  if (!table.identity && !given.some(([name]) => columnNamed(table, name)?.stored === "JSON")) {
    return insertion(table.name, Object.fromEntries(given));
  }
  const columns = given.map(([name]) => quotedName(name)).join(", ");
  const values = given.map(([name, value]) => operand(table, name, value)).map(({ sql, value }) => sql.replace("?", () => literal(value)));
  return `INSERT INTO ${quotedName(table.name)} (${columns}) ${table.identity ? "OVERRIDING SYSTEM VALUE " : ""}VALUES (${values.join(", ")})`;
}

/** An identity column keeps its numbers, to which other items may refer, and goes on after them. @param {import("./draft.js").DraftTable} table */
export function sampleStatements(table) {
  const { name, identity, items } = table;
  const insertions = items.map((item) => inserting(table, item));
  if (!identity || items.length === 0) {
    return insertions;
  }
  const { column, start, increment } = identity;
  const taken = items
    .map((item) => (BigInt(plain(item[column]).split(".")[0]) - start + increment) / increment)
    .reduce((a, b) => (a > b ? a : b), 0n);
  return [...insertions, restart(name, column, start + taken * increment)];
}
