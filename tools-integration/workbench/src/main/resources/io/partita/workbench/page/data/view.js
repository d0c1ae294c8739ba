/** The view Data: the list of tables, and the chosen one. */
import { describe, tables } from "../common/catalog.js";
import { button, el, empty, entry, fill } from "../common/dom.js";
import { browser } from "./browser.js";

/** @returns {import("../common/dom.js").View} */
export function dataView() {
  const side = el("aside");
  const content = el("section", "content");
  let chosen = "";
  /** @type {ReturnType<typeof browser> | undefined} */
  let shown;

  /** @param {string} name @param {boolean} keeps whether a table that is open stays as it is */
  async function show(name, keeps) {
    const all = await tables();
    const listed = all.find((row) => row.table_name === name) ?? all[0];
    const entries = all.map((row) => entry(row.table_name, row === listed, () => show(row.table_name, false)));
    const hadFocus = side.contains(document.activeElement);
    fill(side, el("h2", {}, "Tables"), entries, !listed && el("p", "faint", "None yet"));
    if (hadFocus) {
      entries[all.indexOf(listed)]?.focus();
    }
    if (keeps && listed?.table_name === chosen) {
      return;
    }
    const table = listed && (await describe(listed));
    shown?.close();
    chosen = table?.name;
    shown = table && browser(table, listed);
    fill(
      content,
      shown?.elements ??
        empty(
          "This database has no tables",
          "Start from a sample or a design of your own, or write CREATE TABLE.",
          button("Design tables", () => (location.hash = "#model"), "primary"),
          button("Write SQL", () => (location.hash = "#sql")),
        ),
    );
    await shown?.first();
  }

  return { element: el("div", "view", side, content), show: () => show(chosen, true) };
}
