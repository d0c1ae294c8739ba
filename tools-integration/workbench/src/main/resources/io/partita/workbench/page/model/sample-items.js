/** The statements that give a table of a model its sample items. */
import { literal, plain, quotedName } from "../common/values.js";
import { restart } from "./definitions.js";
import { insertion } from "./script-files.js";

/** An identity column keeps its numbers, to which other items may refer, and goes on after them. @param {import("./draft.js").DraftTable} table */
export function sampleStatements({ name, identity, items }) {
  if (!identity || items.length === 0) {
    return items.map((item) => insertion(name, item));
  }
  const { column, start, increment } = identity;
  const taken = items
    .map((item) => (BigInt(plain(item[column]).split(".")[0]) - start + increment) / increment)
    .reduce((a, b) => (a > b ? a : b), 0n);
  return [
    ...items.map((item) => {
      const columns = Object.keys(item).map(quotedName).join(", ");
      return `INSERT INTO ${quotedName(name)} (${columns}) OVERRIDING SYSTEM VALUE VALUES (${Object.values(item).map(literal).join(", ")})`;
    }),
    restart(name, column, start + taken * increment),
  ];
}
