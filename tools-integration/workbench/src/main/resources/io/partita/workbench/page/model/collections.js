/** The item collections of a table or index, coloured by entity. */
import { readablePaths } from "../common/catalog.js";
import { button, el } from "../common/dom.js";
import { shortened } from "../common/grid.js";
import { addressOf } from "../common/rows.js";
import { attribute, plain } from "../common/values.js";

/** @typedef {import("../common/values.js").Item} Item */
/** @typedef {import("./draft.js").DraftTable} DraftTable */

const ENTITY = /^(_*(entity|entity_?type|type|typename|et|kind))$/i;
const HUES = [222, 145, 38, 325, 185, 275, 8, 85];

/** The attribute that names its type, or else the prefixes of its keys. @param {DraftTable} table @param {Item} item */
function entityOf(table, item) {
  const named = Object.keys(item).find((name) => ENTITY.test(name));
  const prefixes = table.key.map((name) => /^(\p{L}[\p{L}\p{N}]*)[#|:]/u.exec(plain(item[name]))?.[1]);
  return named ? shortened(item[named]) : [...new Set(prefixes)].filter(Boolean).join(" · ") || table.name;
}

/** @param {DraftTable} table @param {number} position of the path @param {(item: Item) => unknown} onEdit */
export function collections(table, position, onEdit) {
  const { partition, sort, parts } = readablePaths(table)[position];
  const text = (/** @type {Item} */ item, /** @type {string[]} */ names) =>
    names.map((name) => shortened(attribute(item, name) ?? { NULL: true })).join(", ");
  const identity = (/** @type {Item} */ item) => JSON.stringify(addressOf(table, item).parameters);
  // An index may lack the attribute that names the entity.
  const entities = new Map(table.items.map((item) => [identity(item), entityOf(table, item)]));
  const kinds = [...new Set(entities.values())];

  /** @param {HTMLElement} element @param {string} entity */
  function coloured(element, entity) {
    element.classList.add("entity");
    element.style.setProperty("--hue", String(HUES[kinds.indexOf(entity) % HUES.length]));
    return element;
  }

  const others = (/** @type {Item} */ item) => Object.keys(item).filter((name) => ![...partition, ...sort].includes(name));
  const width = Math.max(1, ...table.collections[position].map((item) => others(item).length));

  /** @param {Item} item @param {number} place in its collection @param {Item[]} all */
  function row(item, place, all) {
    const names = others(item);
    const cells = [
      ...(sort.length ? [el("td", {}, el("strong", {}, text(item, sort)))] : []),
      ...Array.from({ length: width }, (_, i) => el("td", {}, i < names.length && [el("small", {}, names[i]), shortened(item[names[i]])])),
    ];
    return el(
      "tr",
      {},
      place === 0 && el("th", { rowSpan: all.length, scope: "rowgroup" }, text(item, partition)),
      cells.map((cell) => coloured(cell, entities.get(identity(item)) ?? "")),
      el(
        "td",
        "action",
        button("Edit", () => onEdit(item), "small"),
      ),
    );
  }

  const groups = Map.groupBy(table.collections[position], (item) => text(item, partition));
  const head = el(
    "tr",
    {},
    el("th", "key", parts.length ? `${partition.join(", ") || parts[0]} (partition key)` : "No key"),
    sort.length > 0 && el("th", "key", `${sort.join(", ")} (sort key)`),
    el("th", { colSpan: width + 1 }, "Attributes"),
  );
  return [
    el(
      "div",
      "row",
      kinds.filter((entity) => kinds.length > 1 || entity !== table.name).map((entity) => coloured(el("span", "badge", entity), entity)),
    ),
    el(
      "div",
      "grid",
      el(
        "table",
        {},
        el("thead", {}, head),
        [...groups.values()].map((items) => el("tbody", {}, items.map(row))),
      ),
    ),
  ];
}
