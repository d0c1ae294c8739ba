/** The dialogs that add, change and delete items. Each returns whether it has written. */
import { counted, dialog, el } from "../common/dom.js";
import { attribute, same } from "../common/values.js";
import { effectsOfDeleting } from "./children.js";
import { itemForm } from "./item-form.js";
import { CONFLICT, insert, remove, reread, update } from "./writes.js";

/** @typedef {import("../common/catalog.js").Table} Table */
/** @typedef {import("../common/values.js").Item} Item */

/** @param {Table} table @param {string} [session] */
export function addItem(table, session) {
  const form = itemForm(table, null);
  return dialog(`New item of ${table.name}`, [form.element], ["Save", (signal) => insert(table, form.read(), { session, signal })]);
}

/** @param {Table} table @param {Item} shown @param {string} [session] */
async function existing(table, shown, session) {
  const item = await reread(table, shown, { session });
  if (!item) {
    throw new Error("This item no longer exists; run the query again.");
  }
  return item;
}

/** @param {Table} table @param {Item} shown @param {{session?: string, mayDelete?: boolean}} options */
export async function editItem(table, shown, { session, mayDelete = true }) {
  const before = await existing(table, shown, session);
  const form = itemForm(table, before);

  const deleteItem = () => askAndDelete(table, [before], session);

  /** @type {import("../common/dom.js").Action[]} */
  const deletion = mayDelete ? [["Delete item", deleteItem, "danger"]] : [];
  return dialog(`Item of ${table.name}`, [form.element], ...deletion, [
    "Save",
    (signal) => update(table, before, form.read(), { session, signal }),
  ]);
}

/** @param {Table} table @param {Item[]} shown @param {boolean} arePartial whether they come from an index that leaves out attributes */
export async function deleteItems(table, shown, arePartial) {
  const items = await Promise.all(shown.map((item) => existing(table, item)));
  const isAsShown = (/** @type {Item} */ item, /** @type {number} */ i) =>
    Object.keys(arePartial ? shown[i] : { ...shown[i], ...item }).every((name) => same(attribute(item, name), attribute(shown[i], name)));
  if (!items.every(isAsShown)) {
    throw new Error(CONFLICT);
  }
  return askAndDelete(table, items);
}

/** @param {Table} table @param {Item[]} items @param {string} [session] */
async function askAndDelete(table, items, session) {
  const effects = await effectsOfDeleting(table.name, items, session);
  return dialog(
    `Delete ${counted(items.length, "item")} of ${table.name}?`,
    [el("p", {}, effects ? "This cannot be undone. It also" : "This cannot be undone."), effects],
    ["Delete", (signal) => remove(table, items, { session, signal }), "danger"],
  );
}
