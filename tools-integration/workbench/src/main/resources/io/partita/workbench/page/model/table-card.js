/** One table of a model: its columns, its indexes and its sample items. */
import { readablePaths } from "../common/catalog.js";
import { button, counted, dialog, el, fill } from "../common/dom.js";
import { quotedName } from "../common/values.js";
import { addItem, editItem } from "../edit/dialogs.js";
import { collections } from "./collections.js";
import { addColumn, addDocumentIndex, addSqlIndex } from "./table-forms.js";

/** @typedef {import("./draft.js").DraftTable} DraftTable */
/**
 * @typedef {object} Context
 * @property {import("./draft.js").Draft} draft
 * @property {DraftTable[]} tables
 * @property {Map<string, string>} chosen the index that each table shows
 * @property {(change: () => unknown) => () => Promise<void>} changing makes an action that shows the model again
 * @property {(table: string, element: string) => unknown} addLocalIndex
 */

/** @param {DraftTable} table @param {Context} context */
export function tableCard(table, { draft, tables, chosen, changing, addLocalIndex }) {
  const card = el("div", "card");
  const name = quotedName(table.name);
  const paths = readablePaths(table);
  const action = (/** @type {string} */ text, /** @type {() => unknown} */ change) => button(text, changing(change), "small");
  const addIndex = () =>
    table.clauses.isDocumentTable
      ? addDocumentIndex(draft, table, (element) => addLocalIndex(table.name, element))
      : addSqlIndex(draft, table);

  /** @param {string} part @param {string} sql */
  const dropping = (part, sql) =>
    action(`Drop ${part}`, () => dialog(`Drop the ${part}?`, [el("pre", {}, sql)], ["Drop", () => draft.change(sql), "danger"]));

  /** @param {import("../common/catalog.js").Column} column */
  function chip(column) {
    const isKey = table.key.includes(column.name);
    const parent = table.parents.find((key) => key.columns.includes(column.name))?.parent;
    const drop = dropping("column", `ALTER TABLE ${name} DROP COLUMN ${quotedName(column.name)}`);
    Object.assign(drop, { textContent: "×", ariaLabel: `Drop ${column.name}`, title: "Drop column" });
    return el(
      "span",
      "chip",
      el("strong", isKey ? "query" : "", column.name),
      el("span", "faint", column.type, parent && ` → ${parent}`),
      !isKey && drop,
    );
  }

  function lay() {
    const position = Math.max(
      0,
      paths.findIndex((path) => path.name === chosen.get(table.name)),
    );
    const index = paths[position].name;
    const choose = (/** @type {number} */ i) => {
      chosen.set(table.name, paths[i].name);
      lay()[i].focus();
    };
    const tabs = paths.map((path, i) => button(path.name || "Table", () => choose(i), i === position ? "small primary" : "small"));
    const actions = [
      action("Add item", () => addItem(table, draft.session)),
      action("Add column", () => addColumn(draft, table, tables)),
      action("Add index", addIndex),
      index ? dropping("index", `DROP INDEX ${quotedName(index)} ON ${name}`) : dropping("table", `DROP TABLE ${name} CASCADE`),
    ];
    fill(
      card,
      el(
        "div",
        "row",
        el("h2", {}, table.name),
        el("span", "faint spread", counted(table.collections[position].length, "item")),
        el("span", "row", actions),
      ),
      el("div", "row", table.columns.filter((column) => column.isDeclared).map(chip)),
      tabs.length > 1 && el("div", "row", tabs),
      collections(table, position, (item) => changing(() => editItem(table, item, draft))()),
    );
    return tabs;
  }

  lay();
  return card;
}
