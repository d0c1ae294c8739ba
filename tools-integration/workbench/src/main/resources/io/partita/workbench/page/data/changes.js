/** The changes of a table as they happen. */
import { Cursor } from "../common/api.js";
import { button, el, fill, message, reason } from "../common/dom.js";
import { cell, grid } from "../common/grid.js";
import { quotedName } from "../common/values.js";

const KEPT = 100;

/** @param {import("../common/catalog.js").Table} table */
export function changes(table) {
  const element = el("div", { className: "card", hidden: true });
  const toggle = button("Watch changes", () => (cursor ? stop() : follow()));
  /** @type {Cursor | null} */
  let cursor = null;

  async function follow() {
    const own = (cursor = new Cursor());
    const list = grid(["time", "kind", "keys", "old", "new"], []);
    const body = /** @type {HTMLElement} */ (list.querySelector("tbody"));
    fill(element, el("h2", {}, "Changes from now on"), list);
    toggle.textContent = "Stop watching";
    element.hidden = false;
    try {
      const sql = `SELECT "time", kind, keys, old, new FROM CHANGES(${quotedName(table.name)}) FOLLOW`;
      for (let page = await own.run(sql, 1); page.hasMore; page = await own.more(1)) {
        body.prepend(
          el(
            "tr",
            {},
            page.rows[0].map((value) => cell(value)),
          ),
        );
        body.children[KEPT]?.remove();
      }
      element.append(message("warning", "The stream has ended."));
    } catch (failure) {
      if (own === cursor) {
        fill(element, message("error", reason(failure)));
      }
    }
  }

  function stop() {
    cursor?.close();
    cursor = null;
    toggle.textContent = "Watch changes";
    element.hidden = true;
  }

  return { element, toggle, stop };
}
