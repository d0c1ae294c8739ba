/** One table: its filters, the cost of their query, and its items page by page. */
import { Cursor, cost } from "../common/api.js";
import { attempt, button, counted, el, empty, fill, message, reason } from "../common/dom.js";
import { grid } from "../common/grid.js";
import { explain, missingIndexes, verdict } from "../common/plan.js";
import { itemOf } from "../common/rows.js";
import { attribute } from "../common/values.js";
import { changes } from "./changes.js";
import { addItem, editItem } from "../common/editing.js";
import { filters } from "./filters.js";
import { transfers } from "./transfers.js";

const PAGE = 50;

/** @param {import("../common/catalog.js").Table} table @param {Record<string, string>} listed its row of SHOW TABLES */
export function browser(table, listed) {
  const plan = el("span", { className: "row", role: "status" });
  const result = el("div", "stack");
  const form = filters(table, showPlan);
  const live = changes(table);
  const files = transfers(table.name, first);
  let cursor = new Cursor();
  let plans = 0;

  async function showPlan() {
    const own = ++plans;
    let shown;
    try {
      const { sql, isWhole } = form.query();
      const found = isWhole ? null : await explain(sql);
      shown = found
        ? [verdict(found), ...missingIndexes(found).map((index) => el("code", "faint", index))]
        : [el("span", "badge scan", "scan"), el("span", "faint", "reads one page at a time")];
    } catch (failure) {
      shown = [el("span", "error", reason(failure))];
    }
    if (own === plans) {
      fill(plan, shown);
    }
  }

  async function first() {
    cursor.close();
    const own = (cursor = new Cursor());
    const { sql } = form.query();
    fill(
      result,
      el(
        "div",
        "row",
        el("progress", { ariaLabel: "Progress" }),
        button("Stop", () => own.cancel()),
      ),
    );
    try {
      const page = await own.run(sql, PAGE, { fetchSize: PAGE });
      show(own, [page], 0);
    } catch (failure) {
      if (own === cursor) {
        fill(result, message("error", reason(failure)));
      }
    }
  }

  /** @param {Cursor} own @param {import("../common/api.js").Page[]} pages those that were read @param {number} number */
  function show(own, pages, number) {
    if (own !== cursor) {
      return;
    }
    const page = pages[number];
    const items = page.rows.map(itemOf);
    const keys = [...new Set([...form.keys(), ...table.key])];
    const present = new Set(items.flatMap(Object.keys));
    const columns = [...new Set([...keys, ...table.columns.map((column) => column.name), ...present])].filter((name) => present.has(name));
    const rows = items.map((item) => [
      button("Edit", async () => (await editItem(table, item)) && first(), "small"),
      ...columns.map((name) => attribute(item, name)),
    ]);
    const previous = Object.assign(
      button("Previous", () => show(own, pages, number - 1)),
      { disabled: number === 0 },
    );
    const next = button("Next", async () => {
      next.disabled = true;
      pages[number + 1] ??= await own.more(PAGE);
      show(own, pages, number + 1);
    });
    next.disabled = !page.hasMore;
    const hadFocus = result.contains(document.activeElement) || number > 0;
    fill(
      result,
      el("div", "row", el("span", "faint spread", `Page ${number + 1} · ${counted(items.length, "item")} · ${cost(page)}`), previous, next),
      page.warnings.map((warning) => message("warning", warning)),
      items.length ? grid(["", ...columns], rows, keys) : empty("No items", "Change the filters, add an item, or import a file."),
    );
    if (hadFocus) {
      (page.hasMore ? next : previous).focus();
    }
  }

  const search = el(
    "form",
    "card",
    form.list,
    el("div", "row", el("button", { type: "submit", className: "primary" }, "Run"), form.path, form.addButton, plan),
  );
  search.oninput = showPlan;
  search.onsubmit = (event) => {
    event.preventDefault();
    attempt(first);
  };
  showPlan();
  const size = Number(listed.items) > 0 ? `about ${counted(Number(listed.items), "item")}` : "";
  const head = el(
    "div",
    "row",
    el("h1", {}, table.name),
    el("span", "faint spread", size),
    button("Add item", async () => (await addItem(table)) && first()),
    files.buttons,
    live.toggle,
  );
  return {
    elements: [head, files.status, live.element, search, result],
    first,
    close() {
      cursor.close();
      cursor = new Cursor();
      live.stop();
    },
  };
}
