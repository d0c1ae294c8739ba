/** The controls for an index and for conditions. */
import { readablePaths } from "../common/catalog.js";
import { button, choice, el } from "../common/dom.js";
import { OPERATORS, TESTS } from "./query.js";

/** @typedef {import("./address.js").Filter} Filter */

/** @param {import("../common/catalog.js").Table} table @param {{index: string, filters: Filter[]}} first @param {() => void} onChange */
export function filterForm(table, first, onChange) {
  const paths = readablePaths(table);
  const path = choice(
    "Table or index",
    paths.map((each) => [each.name, each.name ? `Index ${each.name}` : "Table"]),
  );
  path.selectedIndex = Math.max(
    0,
    paths.findIndex((each) => each.name === first.index),
  );
  path.hidden = paths.length === 1;
  const list = el("div", "stack");
  /** @type {Map<Element, () => Filter>} */
  const rows = new Map();
  const keys = () => [...paths[path.selectedIndex].partition, ...paths[path.selectedIndex].sort];

  /** @param {Partial<Filter>} filter */
  function add({ column = table.columns[0]?.name ?? "", operator = "=", value = "" }) {
    const name = Object.assign(choice("Attribute", [...new Set([...table.columns.map((each) => each.name), column])]), { value: column });
    const test = Object.assign(choice("Operator", OPERATORS), { value: operator });
    const input = el("input", { ariaLabel: "Value", placeholder: "any value", value, hidden: TESTS.has(operator) });
    // The field drops the line breaks that the key of a link may have.
    const shown = input.value;
    const remove = () => {
      rows.delete(row);
      row.remove();
      onChange();
    };
    const row = el("div", "row filter", name, test, input, button("Remove", remove, "small"));
    test.oninput = () => (input.hidden = TESTS.has(test.value));
    rows.set(row, () => ({ column: name.value, operator: test.value, value: input.value === shown ? value : input.value }));
    list.append(row);
  }

  function offerKeys() {
    list.replaceChildren();
    rows.clear();
    keys().forEach((column) => add({ column }));
  }

  path.oninput = offerKeys;
  first.filters.forEach(add);
  if (rows.size === 0) {
    offerKeys();
  }
  return {
    path,
    list,
    keys,
    addButton: button("Add filter", () => add({})),
    /** A filter without a value is left out. */
    read: () => ({
      index: path.value,
      filters: [...rows.values()].map((read) => read()).filter(({ operator, value }) => value !== "" || TESTS.has(operator)),
    }),
  };
}
