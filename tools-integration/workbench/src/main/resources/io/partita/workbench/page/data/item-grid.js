/** A page of items: headers that sort, cells that can be edited, links along foreign keys, and a selection. */
import { columnNamed } from "../common/catalog.js";
import { attempt, button, checkbox, counted, el, fill } from "../common/dom.js";
import { cell, cut, grid, showValue } from "../common/grid.js";
import { isJsonNull, toJson } from "../common/json.js";
import { attribute, plain } from "../common/values.js";
import { deleteItems, editItem } from "../edit/dialogs.js";
import { editCell } from "../edit/in-place.js";
import { isFixed, reread } from "../edit/writes.js";
import { link } from "./address.js";

/** @typedef {import("../common/values.js").Item} Item */
/**
 * @typedef {object} Context
 * @property {import("../common/catalog.js").Table} table
 * @property {import("./address.js").Place} place
 * @property {string[]} keys of the index that is read
 * @property {(action: string) => boolean} may
 * @property {(column: string) => unknown} onSort
 * @property {() => unknown} onStale when the query has to run again
 */

/** The rows of another table that have an item's values; null if one is NULL. @param {Item} item @param {string[]} own @param {string} table @param {string[]} columns */
function related(item, own, table, columns) {
  const values = own.map((name) => attribute(item, name) ?? { NULL: true });
  const filters = values.map(plain).map((value, i) => ({ column: columns[i], operator: value === "" ? "is empty text" : "=", value }));
  return values.some((value) => "NULL" in value) ? null : { table, filters };
}

/** Whether the items come from an index that leaves out attributes. @param {Context} context */
function arePartial({ table, place }) {
  return (table.paths.find((path) => path.name === place.index)?.listed?.projection ?? "all") !== "all";
}

/** A SQL table has all its columns in their order. Documents have their keys first, and then what the page has. @param {Item[]} items @param {Context} context */
function columnsOf(items, context) {
  const { table, keys } = context;
  const present = new Set(items.flatMap(Object.keys));
  const isSparse = table.clauses.isDocumentTable || arePartial(context);
  const known = table.columns.filter((column) => present.has(column.name) || (column.isDeclared && !isSparse));
  return [...new Set([...(isSparse ? keys : []), ...known.map((column) => column.name), ...present])];
}

/** @param {string} name @param {Context} context */
function header(name, { table, place, keys, onSort }) {
  const ariaSort = place.order !== name ? null : place.isDescending ? "descending" : "ascending";
  const className = [...keys, ...table.key].includes(name) ? "key" : "";
  const sort = Object.assign(
    button(name, () => onSort(name), "sort"),
    { ariaLabel: `Sort by ${name}` },
  );
  return el("th", { scope: "col", className, ariaSort, title: columnNamed(table, name)?.type ?? "" }, sort);
}

/** An item holds a number without zeros at its end, and NUMERIC(8, 2) shows two decimals. @param {import("../common/values.js").Value} value @param {string} type */
function withScale(value, type) {
  const scale = Number(/^(?:NUMERIC|DECIMAL)\(\d+, ?(\d+)\)$/i.exec(type)?.[1] ?? 0);
  const [whole, fraction = ""] = "N" in value ? value.N.split(".") : [];
  return whole && scale > 0 ? { N: `${whole}.${fraction.padEnd(scale, "0")}` } : value;
}

/** @param {Item} item @param {string} name @param {Context} context */
function valueCell(item, name, { table }) {
  const column = columnNamed(table, name);
  const value = attribute(item, name) ?? (column?.isDeclared && !table.clauses.isDocumentTable ? { NULL: true } : null);
  const element = cell(value && withScale(value, column?.type ?? ""), name);
  if (value && column?.stored === "JSON" && !("NULL" in value)) {
    element.textContent = element.title = isJsonNull(value) ? "null" : cut(toJson(value, null));
  }
  for (const key of table.parents.filter((each) => each.columns.at(-1) === name)) {
    const parent = related(item, key.columns, key.parent, key.referenced);
    if (parent) {
      element.append(
        Object.assign(link("→", parent), { className: "parent", title: `Open in ${key.parent}`, ariaLabel: `Open in ${key.parent}` }),
      );
    }
  }
  return element;
}

/** @param {Item} item @param {Context} context */
function childLinks(item, { table }) {
  const links = table.children.map((key) => {
    const children = related(item, key.referenced, key.table, key.columns);
    const hasTwin = table.children.some((other) => other !== key && other.table === key.table);
    return children && link(hasTwin ? `${key.table} (${key.columns.join(", ")})` : key.table, children);
  });
  return el("td", { className: "children", tabIndex: -1 }, links);
}

/** @param {Item[]} items an edited item is replaced in this list @param {Context} context */
export function itemGrid(items, context) {
  const { table, may, onStale } = context;
  const columns = columnsOf(items, context);
  const hasChildren = table.children.length > 0;
  const actions = el("span", "row");
  const all = checkbox("Select all", false);
  const boxes = items.map((_, i) => Object.assign(checkbox(`Select row ${i + 1}`, false), { onchange: showSelection }));

  function showSelection() {
    const chosen = () => items.filter((_, i) => boxes[i].checked);
    const count = chosen().length;
    all.checked = count === items.length;
    all.indeterminate = count > 0 && !all.checked;
    fill(
      actions,
      count > 0 && [
        button("Show as JSON", () => showValue(counted(count, "item"), { L: chosen().map(inOrder) })),
        may("DeleteItem") &&
          button(
            `Delete ${counted(count, "item")}`,
            async () => (await deleteItems(table, chosen(), arePartial(context))) && onStale(),
            "danger",
          ),
      ],
    );
  }

  /** @param {Item} item */
  function inOrder(item) {
    return { M: Object.fromEntries(columns.filter((name) => attribute(item, name)).map((name) => [name, item[name]])) };
  }

  /** The page and the scrolling stay, unless the item is gone or needs another column. @param {number} i @param {number} focused the cell */
  async function refresh(i, focused) {
    const item = await reread(table, items[i]);
    if (!item || Object.keys(item).some((name) => !columns.includes(name))) {
      await onStale();
      return;
    }
    items[i] = item;
    const next = cells(i);
    fill(element.querySelectorAll("tbody tr")[i], next);
    next[focused].focus();
  }

  /** @param {number} i @returns {HTMLTableCellElement[]} */
  function cells(i) {
    const item = items[i];
    const open = may("UpdateItem")
      ? button("Edit", async () => (await editItem(table, item, { mayDelete: may("DeleteItem") })) && refresh(i, 0), "small")
      : button("Show", () => showValue(`Item of ${table.name}`, inOrder(item)), "small");
    const values = columns.map((name, place) => {
      const shown = valueCell(item, name, context);
      if (may("UpdateItem") && !isFixed(table, name)) {
        shown.ondblclick = () => attempt(() => editCell(shown, table, item, name, () => refresh(i, place + 1)));
      }
      return shown;
    });
    return [
      el("td", { className: "action", tabIndex: -1 }, boxes[i], open),
      ...values,
      ...(hasChildren ? [childLinks(item, context)] : []),
    ];
  }

  all.onchange = () => {
    boxes.forEach((box) => (box.checked = all.checked));
    showSelection();
  };
  const element = grid(
    [
      el("th", "action", all),
      ...columns.map((name) => header(name, context)),
      ...(hasChildren ? [el("th", "faint", "Referenced by")] : []),
    ],
    items.map((_, i) => cells(i)),
  );
  return { element, actions };
}
