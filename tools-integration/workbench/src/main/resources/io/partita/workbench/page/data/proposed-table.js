/** Proposes the columns of a SQL table for the first records of a file, and lets the user change types and key. */
import { checkbox, choice, el } from "../common/dom.js";
import { grid } from "../common/grid.js";
import { attribute, parts, plain, quotedName } from "../common/values.js";

/** @typedef {import("../common/values.js").Value} Value */

const DAY = String.raw`\d{4}-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])`;
const TIME = String.raw`[T ]\d\d:\d\d(:\d\d(\.\d+)?)?`;

/** A column gets the first type that fits all its values: by their types of DynamoDB JSON, and by their text. @type {[string, string[], RegExp?][]} */
const TYPES = [
  ["BIGINT", ["N"], /^-?\d{1,18}$/],
  ["NUMERIC", ["N"]],
  ["DATE", ["S"], new RegExp(`^${DAY}$`)],
  ["TIMESTAMP", ["S"], new RegExp(`^${DAY}${TIME}$`)],
  ["TIMESTAMPTZ", ["S"], new RegExp(`^${DAY}${TIME}(Z|[+-]\\d\\d(:\\d\\d)?)$`)],
  ["TEXT", ["S"]],
  ["BOOLEAN", ["BOOL"]],
  ["BINARY", ["B"]],
  ["MAP", ["M"]],
  ["LIST", ["L"]],
  ["STRING SET", ["SS"]],
  ["NUMBER SET", ["NS"]],
  ["BINARY SET", ["BS"]],
  ["JSONB", ["M", "L"]],
];

/** Whole numbers are BIGINT only if all records were seen, because a later one may have a fraction. @param {Value[]} values @param {boolean} isWhole */
function typeOf(values, isWhole) {
  const fitting = TYPES.find(
    ([name, types, text]) =>
      (isWhole || name !== "BIGINT") && values.every((value) => types.includes(parts(value)[0]) && (text?.test(plain(value)) ?? true)),
  );
  return values.length === 0 ? "TEXT" : (fitting?.[0] ?? "ANY");
}

/** @param {import("./import.js").Preview} preview */
export function proposedTable({ columns: names, items, isWhole }) {
  const columns = names.map((name) => {
    const values = items.map((item) => attribute(item, name) ?? { NULL: true }).filter((value) => !("NULL" in value));
    const isUnique = new Set(values.map(plain)).size === items.length;
    const type = Object.assign(choice(`Type of ${name}`, [...TYPES.map(([each]) => each), "ANY"]), { value: typeOf(values, isWhole) });
    const remark = isUnique ? "all different" : values.length < items.length ? "some are empty" : "some repeat";
    return { name, type, remark, isKey: checkbox(`${name} is in the key`, isUnique && name.toLowerCase() === "id") };
  });
  return {
    elements: [
      el("h3", {}, "Columns"),
      grid(
        ["Name", "Type", "Primary key", "Values"],
        columns.map(({ name, type, isKey, remark }) => [name, type, isKey, remark]),
      ),
      el("p", "faint", "Without a primary key, the table keeps every record."),
    ],
    /** @param {string} table */
    statement(table) {
      const key = columns.filter(({ isKey }) => isKey.checked).map(({ name }) => quotedName(name));
      const elements = columns.map(({ name, type }) => `${quotedName(name)} ${type.value}`);
      if (key.length > 0) {
        elements.push(`PRIMARY KEY (${key.join(", ")})`);
      } else if (names.some((name) => name.toLowerCase() === "id")) {
        // CREATE TABLE would take the column id for the key.
        elements.push("import_id UUID DEFAULT GEN_RANDOM_UUID() PRIMARY KEY");
      }
      return `CREATE TABLE ${quotedName(table)} (${elements.join(", ")})`;
    },
  };
}
