/** The view Data: the list of tables and views, and the one that the address names. */
import { describe, kindOf, tables } from "../common/catalog.js";
import { button, counted, el, empty, entry, fileButton, fill, frame } from "../common/dom.js";
import { rightsOn } from "../common/rights.js";
import { addItem } from "../edit/dialogs.js";
import { currentPlace, fragmentOf } from "./address.js";
import { browser } from "./browser.js";
import { changes } from "./changes.js";
import { entities } from "./entities.js";
import { importFile } from "./import.js";
import { structure } from "./structure.js";

/** @typedef {import("../common/catalog.js").Listed} Listed */
/** @typedef {import("./address.js").Place} Place */

/** @returns {import("../common/dom.js").View} */
export function dataView() {
  const side = el("aside");
  const content = el("section", "content");
  /** The progress and the outcome of an import or export. */
  const status = el("div", "stack");
  /** @type {{place: Place, definition: string, close: () => void, refresh?: () => unknown} | undefined} */
  let shown;
  let turns = 0;

  /** @param {Place} place */
  function remember(place) {
    if (location.hash !== fragmentOf(place)) {
      history.pushState(null, "", fragmentOf(place));
    }
  }

  function clear() {
    shown?.close();
    shown = undefined;
    fill(content, status, el("progress", { ariaLabel: "Progress" }));
  }

  /** The progress of a transfer stays, because it has the button that stops it. */
  function forgetOutcome() {
    if (!status.querySelector("progress")) {
      fill(status);
    }
  }

  /** @param {Place} place */
  function go(place, keepsOutcome = false) {
    if (!keepsOutcome) {
      forgetOutcome();
    }
    remember(place);
    clear();
    return show();
  }

  /** @param {string} text @param {string} [table] or else a new one */
  const importButton = (text, table) =>
    fileButton(text, "", async (file) => {
      const filled = await importFile(file, table, status);
      if (filled && !element.hidden) {
        await go({ table: filled }, true);
      }
    });

  /** @param {Listed[]} all @param {Listed | undefined} chosen @param {string} tab @param {boolean} mayCreate */
  function showList(all, chosen, tab, mayCreate) {
    const [own, views, system] = ["TABLE", "VIEW", "SYSTEM TABLE"].map((kind) =>
      all.filter((each) => each.kind === kind).map((each) => entry(each.name, each === chosen, () => go({ table: each.name, tab }))),
    );
    const hadFocus = side.contains(document.activeElement);
    fill(
      side,
      el("h2", {}, "Tables"),
      own.length ? own : el("p", "faint", "None yet"),
      views.length > 0 && [el("h2", {}, "Views"), ...views],
      system.length > 0 && el("details", { open: chosen?.kind === "SYSTEM TABLE" }, el("summary", {}, "System tables"), system),
      mayCreate && el("div", "below", importButton("New table from a file")),
    );
    if (hadFocus) {
      [...own, ...views, ...system].find((each) => each.ariaPressed === "true")?.focus();
    }
  }

  /** @param {import("../common/catalog.js").Table} table @param {Required<Place>} place @param {import("../common/rights.js").Rights | null} rights null if it cannot be edited */
  async function showTable(table, place, rights) {
    const may = rights?.may ?? (() => false);
    const hasEntities = table.kind === "TABLE" && table.clauses.isDocumentTable;
    const proposed = hasEntities && place.tab === "entities" ? el("div", "stack", el("progress", { ariaLabel: "Progress" })) : null;
    const items = proposed || place.tab === "structure" ? null : browser(table, place, may, () => remember(place));
    const live = changes(table);
    const close = () => {
      items?.close();
      live.stop();
    };
    shown = { place, definition: table.definition, close, refresh: items?.refresh };
    const facts = [table.size > 0 && `about ${counted(table.size, "item")}`, kindOf(table)].filter(Boolean).join(" · ");
    const actions = items && [
      may("PutItem") && button("Add item", async () => (await addItem(table)) && items.first()),
      ...(may("PutItem") ? importButton("Import", table.name) : []),
      button("Export", () => items.exportItems(status)),
      rights && live.toggle,
    ];
    fill(
      content,
      el(
        "div",
        "row",
        el("h1", {}, table.name),
        el("span", "faint", facts),
        !rights?.mayWrite && el("span", "badge warning", rights?.refusal(`change ${table.name}`) ?? "read-only"),
        el("span", "spread"),
        el("span", "row", actions),
      ),
      table.comment !== "" && el("p", "faint", table.comment),
      el(
        "div",
        "tabs",
        entry("Items", items !== null, () => go({ ...place, tab: "" })),
        entry("Structure", !items && !proposed, () => go({ ...place, tab: "structure" })),
        hasEntities && entry("Entities", proposed !== null, () => go({ ...place, tab: "entities" })),
      ),
      status,
      live.element,
      items?.elements ?? proposed ?? structure(table),
    );
    await items?.first();
    if (proposed) {
      fill(proposed, await entities(table.name, may("PutItem"), (view) => go({ table: view })).finally(() => fill(proposed)));
    }
  }

  /** @param {string} wanted @param {boolean} mayCreate */
  function nothing(wanted, mayCreate) {
    if (wanted) {
      return empty(`There is no table ${wanted}`, "It may have been dropped or renamed. Choose a table from the list.");
    }
    const ways = [
      ...importButton("Import a file"),
      button("Design tables", () => (location.hash = "#model")),
      button("Write SQL", () => (location.hash = "#sql")),
    ];
    return empty(
      "This database has no tables",
      mayCreate ? "Start from a file, from a design, or with CREATE TABLE." : "",
      ...(mayCreate ? ways : []),
    );
  }

  /** A table that is open at the same place stays as it is, unless its definition has changed. */
  async function show() {
    const turn = ++turns;
    // The link of the navigation has no place, and leads back to the last one.
    if (shown && !location.hash.includes("?")) {
      history.replaceState(null, "", fragmentOf(shown.place));
    }
    const place = currentPlace();
    if (shown && shown.place.table !== place.table) {
      forgetOutcome();
    }
    if (!shown || fragmentOf(shown.place) !== fragmentOf(place)) {
      clear();
    }
    try {
      const [all, { may }] = await Promise.all([tables(), rightsOn()]);
      const listed = all.find((each) => (place.table ? each.name === place.table : each.kind !== "SYSTEM TABLE"));
      if (turn !== turns) {
        return;
      }
      showList(all, listed, place.tab, may("CreateTable"));
      const [table, rights] = await Promise.all([listed && describe(listed), listed?.kind === "TABLE" ? rightsOn(listed.name) : null]);
      if (turn !== turns) {
        return;
      } else if (table && table.definition === shown?.definition) {
        await shown.refresh?.();
        return;
      }
      clear();
      if (!table) {
        fill(content, status, nothing(place.table, may("CreateTable")));
        return;
      }
      place.table = table.name;
      if (/^(#data)?$/.test(location.hash)) {
        history.replaceState(null, "", fragmentOf(place));
      }
      await showTable(table, place, rights);
    } finally {
      if (turn === turns) {
        content.querySelector(":scope > progress")?.remove();
      }
    }
  }

  const element = frame("Tables", side, content);
  return { element, show };
}
