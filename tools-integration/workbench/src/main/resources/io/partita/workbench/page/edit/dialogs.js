/** The dialogs that add, change and delete items. Each returns whether it has written. */
import { counted, dialog, el } from "../common/dom.js";
import { effectsOfDeleting } from "./children.js";
import { itemForm } from "./item-form.js";
import { insert, remove, reread, update } from "./writes.js";

/** @typedef {import("../common/catalog.js").Table} Table */
/** @typedef {import("../common/values.js").Item} Item */

/** @param {Table} table @param {string} [session] */
export function addItem(table, session) {
  const form = itemForm(table, null);
  return dialog(`New item of ${table.name}`, [form.element], ["Save", () => insert(table, form.read(), session)]);
}

/** @param {Table} table @param {Item} shown @param {string} [session] */
async function existing(table, shown, session) {
  const item = await reread(table, shown, session);
  if (!item) {
    throw new Error("This item no longer exists; run the query again.");
  }
  return item;
}

/** @param {Table} table @param {Item} shown @param {{session?: string, mayDelete?: boolean}} options */
export async function editItem(table, shown, { session, mayDelete = true }) {
  const before = await existing(table, shown, session);
  const form = itemForm(table, before);

  async function deleteItem() {
    const effects = await effectsOfDeleting(table.name, [before], session);
    const write = () => remove(table, [before], session);
    return effects
      ? dialog(
          "Other rows refer to this item",
          [el("p", {}, `Deleting this item of ${table.name} also`), effects],
          ["Delete", write, "danger"],
        )
      : write();
  }

  /** @type {import("../common/dom.js").Action[]} */
  const deletion = mayDelete ? [["Delete item", deleteItem, "danger"]] : [];
  return dialog(`Item of ${table.name}`, [form.element], ...deletion, ["Save", () => update(table, before, form.read(), session)]);
}

/** @param {Table} table @param {Item[]} shown */
export async function deleteItems(table, shown) {
  const items = await Promise.all(shown.map((item) => existing(table, item)));
  const effects = await effectsOfDeleting(table.name, items);
  return dialog(
    `Delete ${counted(items.length, "item")} of ${table.name}?`,
    [el("p", {}, effects ? "This cannot be undone. It also" : "This cannot be undone."), effects],
    ["Delete", () => remove(table, items), "danger"],
  );
}
