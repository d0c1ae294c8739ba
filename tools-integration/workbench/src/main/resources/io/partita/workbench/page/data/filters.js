/** The choice of an index and the conditions, as a query. */
import { valueType } from "../common/catalog.js";
import { button, choice, el } from "../common/dom.js";
import { selection } from "../common/rows.js";
import { literal, quotedName, quotedText, typed } from "../common/values.js";

/** @type {Map<string, (name: string, value: string) => string>} */
const OPERATORS = new Map([
  ...["=", "<>", "<", "<=", ">", ">="].map(
    (sign) => /** @type {const} */ ([sign, (/** @type {string} */ name, /** @type {string} */ value) => `${name} ${sign} ${value}`]),
  ),
  ["begins with", (name, value) => `begins_with(${name}, ${value})`],
  ["contains", (name, value) => `contains(${name}, ${value})`],
  ["exists", (name) => `${name} IS NOT MISSING`],
  ["is missing", (name) => `${name} IS MISSING`],
]);

/** @param {import("../common/catalog.js").Table} table @param {() => void} onChange */
export function filters(table, onChange) {
  const path = choice(
    "Table or index",
    table.paths.map((each) => [each.name, each.name ? `Index ${each.name}` : "Table"]),
  );
  const list = el("div", "stack");
  /** @type {Map<Element, () => string | false>} */
  const conditions = new Map();
  const keys = () => table.paths[path.selectedIndex];

  /** @param {string} first */
  function add(first) {
    const name = Object.assign(
      choice(
        "Attribute",
        table.columns.map((column) => column.name),
      ),
      { value: first },
    );
    const operator = choice("Operator", [...OPERATORS.keys()]);
    const value = el("input", { ariaLabel: "Value", placeholder: "any value", size: 36 });
    const row = el("div", "row", name, operator, value);
    row.append(
      button(
        "Remove",
        () => {
          row.remove();
          onChange();
        },
        "small",
      ),
    );
    conditions.set(row, () => {
      const type = valueType(table.columns[name.selectedIndex]);
      value.hidden = /exists|missing/.test(operator.value);
      // SQL reads a quoted literal as the type of the attribute.
      const operand = () =>
        /^[NB]S?$/.test(type) && !value.hidden ? literal(typed(type[0], value.value.trim())) : quotedText(value.value);
      return (value.hidden || value.value !== "") && (OPERATORS.get(operator.value)?.(quotedName(name.value), operand()) ?? false);
    });
    list.append(row);
  }

  function reset() {
    list.replaceChildren();
    conditions.clear();
    [...keys().partition, ...keys().sort].forEach(add);
  }

  path.addEventListener("input", reset);
  reset();
  return {
    path,
    list,
    addButton: button("Add filter", () => add(table.columns[0].name)),
    keys: () => [...keys().partition, ...keys().sort],
    /** Without a condition every item is a row, so a page costs what it shows, however large the table is. */
    query() {
      const where = [...list.children].map((row) => conditions.get(row)?.()).filter(Boolean);
      return {
        isWhole: where.length === 0,
        sql: `SELECT ${where.length ? "" : "/*+ SCAN(allow) SEGMENTS(1) */ "}${selection(table, path.value)}${where.length ? ` WHERE ${where.join(" AND ")}` : ""}`,
      };
    },
  };
}
