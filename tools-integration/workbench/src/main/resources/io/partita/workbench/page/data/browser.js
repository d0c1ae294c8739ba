/** The tab Items: filters, the cost of their query, and the items page by page. */
import { Cursor, cost, withoutPosition, writes } from "../common/api.js";
import { attempt, button, choice, counted, el, empty, field, fill, message } from "../common/dom.js";
import { missingIndexes, pathBadge, steps, verdict } from "../common/plan.js";
import { itemOf } from "../common/rows.js";
import { exportRows } from "../common/transfers.js";
import { openInEditor } from "../sql/editor.js";
import { filterForm } from "./filters.js";
import { itemGrid } from "./item-grid.js";
import { optionalKeys, queryOf } from "./query.js";

const PAGE = 50;

/** @param {import("../common/api.js").Page} page */
const withItems = (page) => ({ ...page, items: page.rows.map(itemOf) });

/**
 * @param {import("../common/catalog.js").Table} table
 * @param {Required<import("./address.js").Place>} place changed in place, to that of the last query
 * @param {(action: string) => boolean} may
 * @param {() => void} onMove after the place has changed
 */
export function browser(table, place, may, onMove) {
  const plan = el("span", { className: "row", role: "status" });
  const result = el("div", "stack");
  const form = filterForm(table, place, showPlan);
  const typedQuery = () => queryOf(table, { ...place, ...form.read() });
  let cursor = new Cursor();
  let plans = 0;
  let seenWrites = writes.count;

  async function showPlan() {
    const own = ++plans;
    let shown;
    try {
      const { plan: found, isPaged } = await typedQuery().planned();
      shown = isPaged
        ? [pathBadge(steps(found)), el("span", "faint", "reads one page at a time")]
        : [verdict(found), ...missingIndexes(found).map((index) => el("code", "faint", index))];
    } catch (failure) {
      shown = [el("span", "error", withoutPosition(failure))];
    }
    if (own === plans) {
      fill(plan, shown);
    }
  }

  /** @param {Partial<typeof place>} change beside that of the filters */
  function move(change) {
    Object.assign(place, form.read(), change);
    onMove();
    showPlan();
    return first();
  }

  /** Ascending, descending, and then without an order. @param {string} column */
  async function onSort(column) {
    const isSorted = place.order === column;
    const scrolled = result.querySelector(".grid")?.scrollLeft ?? 0;
    await move({ order: isSorted && place.isDescending ? "" : column, isDescending: isSorted && !place.isDescending });
    result.querySelector(".grid")?.scrollTo(scrolled, 0);
    [...result.querySelectorAll("button")].find((each) => each.matches(".sort") && each.textContent === column)?.focus();
  }

  async function first() {
    seenWrites = writes.count;
    cursor.close();
    const own = (cursor = new Cursor());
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
      const { sql } = await queryOf(table, place).planned();
      if (own === cursor) {
        show(own, [withItems(await own.run(sql, PAGE, { fetchSize: PAGE + 1 }))], 0);
      }
    } catch (failure) {
      if (own === cursor) {
        fill(
          result,
          message("error", withoutPosition(failure)),
          place.order !== "" &&
            el(
              "div",
              "row",
              button("Remove the order", () => move({ order: "" })),
            ),
        );
      }
    }
  }

  function indexNotice() {
    const columns = optionalKeys(table, place);
    const readTable = () => {
      form.path.value = "";
      return move({});
    };
    return (
      columns.length > 0 &&
      el(
        "div",
        "row",
        message("warning", `This index may leave out items that have no value in ${columns.join(" or ")}.`),
        button("Read the table instead", readTable),
      )
    );
  }

  /** @param {Cursor} own @param {ReturnType<typeof withItems>[]} pages those that were read @param {number} number */
  function show(own, pages, number) {
    if (own !== cursor) {
      return;
    }
    const page = pages[number];
    const rows = itemGrid(page.items, { table, place, keys: form.keys(), may, onSort, onStale: first });
    const previous = Object.assign(
      button("Previous", () => show(own, pages, number - 1)),
      { disabled: number === 0 },
    );
    const next = button("Next", async () => {
      next.disabled = true;
      pages[number + 1] ??= withItems(await own.more(PAGE));
      show(own, pages, number + 1);
    });
    next.disabled = !page.hasMore;
    const hadFocus = result.contains(document.activeElement) || number > 0;
    const advice = place.filters.length > 0 ? "No item passes the filters." : may("PutItem") ? "Add an item, or import a file." : "";
    fill(
      result,
      el(
        "div",
        "row",
        el("span", "faint spread", `Page ${number + 1} · ${counted(page.items.length, "item")} · ${cost(page)}`),
        rows.actions,
        el("span", "row", previous, next),
      ),
      indexNotice(),
      page.warnings.map((warning) => message("warning", warning)),
      page.items.length ? rows.element : empty("No items", advice),
    );
    if (hadFocus) {
      (page.hasMore ? next : previous).focus();
    }
  }

  /** @param {HTMLElement} status */
  function exportItems(status) {
    const { filters, index } = form.read();
    const isNarrowed = filters.length > 0 || place.order !== "" || index !== "";
    const scope = choice("", [
      ["query", "All pages of this query"],
      ["table", `All of ${table.name}`],
    ]);
    const remark = el(
      "p",
      "faint",
      "An export may scan, whatever the scan policy says. CSV reads the items twice, and has no sets or binaries.",
    );
    return exportRows(status, table.name, [isNarrowed && field("Items", scope), remark], () => ({
      table: table.name,
      sql: isNarrowed && scope.value === "query" ? typedQuery().forExport : undefined,
    }));
  }

  const run = el("button", { type: "submit", className: "primary" }, "Run");
  const asSql = button("Open as SQL", () => openInEditor(typedQuery().text));
  const search = el("form", "card", form.list, el("div", "row", run, form.path, form.addButton, asSql, plan));
  search.oninput = showPlan;
  search.onsubmit = (event) => {
    event.preventDefault();
    attempt(() => move({}));
  };
  showPlan();
  return {
    elements: [search, result],
    first,
    /** Reads the items again if another view has written since. */
    refresh: () => (seenWrites === writes.count ? undefined : first()),
    exportItems,
    close() {
      cursor.close();
      cursor = new Cursor();
    },
  };
}
