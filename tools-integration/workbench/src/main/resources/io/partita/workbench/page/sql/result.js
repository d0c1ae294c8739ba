/** The outcome of one statement: its count and cost, its rows, and their export. */
import { cost, withProgress } from "../common/api.js";
import { plainWarning } from "../common/denials.js";
import { button, counted, el, fill, message } from "../common/dom.js";
import { grid } from "../common/grid.js";
import { mentions } from "../common/script.js";
import { exportRows } from "../common/transfers.js";
import { plain } from "../common/values.js";

const PAGE = 200;

/** An export runs its query again, which must neither write nor go on for ever. @param {string} sql */
function isRepeatable(sql) {
  const effects = ["INSERT", "UPDATE", "DELETE", "INTO", "NEXTVAL", "SETVAL", "FOLLOW"];
  return (
    /^(\(|(SELECT|WITH|VALUES|TABLE|SHOW|DESCRIBE)\b)/i.test(sql) &&
    !effects.some((word) => mentions(sql, word)) &&
    !/NEXT\s+VALUE|_advisory_/i.test(sql)
  );
}

/** Plans and definitions are text whose lines and indentation matter. @param {string} sql @param {import("../common/api.js").Page} page */
function rowsOf(sql, { columns, rows }) {
  return /^(EXPLAIN|SHOW\s+CREATE)\b/i.test(sql)
    ? el("pre", { className: "text", tabIndex: 0 }, rows.map((row) => plain(row.at(-1) ?? { S: "" })).join("\n"))
    : grid(columns, rows);
}

/** Runs a statement. @param {string} sql @param {import("../common/api.js").Cursor} cursor @param {import("../common/api.js").Options} options @param {HTMLElement} progress */
export async function resultOf(sql, cursor, options, progress) {
  const begin = performance.now();
  const page = await withProgress(progress, cursor.task, cursor.run(sql, PAGE, options));
  const time = `${Math.round(performance.now() - begin)} ms`;
  const element = el("div", "stack");
  const status = el("div", "stack");

  async function more() {
    const next = await withProgress(progress, cursor.task, cursor.more(PAGE));
    Object.assign(page, next, { rows: page.rows.concat(next.rows), warnings: page.warnings.concat(next.warnings) });
    show();
  }

  const save = () =>
    exportRows(status, "result", [el("p", "faint", "The query runs again, and the file gets all its rows.")], () => ({
      sql,
      session: options.session,
    }));

  function show() {
    const hasRows = page.columns.length > 0;
    const outcome =
      hasRows || page.count < 0
        ? counted(page.rows.length, "row")
        : page.count || /^(INSERT|UPSERT|UPDATE|DELETE|MERGE|WITH)\b/i.test(sql)
          ? `${counted(page.count, "row")} written`
          : "OK";
    fill(
      element,
      el(
        "div",
        "row",
        el("strong", {}, outcome),
        el("span", "faint spread", `${cost(page)} · ${time}`),
        page.hasMore && button("More rows", more, "small"),
        hasRows && isRepeatable(sql) && button("Export", save, "small"),
      ),
      status,
      page.warnings.map((warning) => message("warning", plainWarning(warning))),
      hasRows && rowsOf(sql, page),
    );
  }

  show();
  return element;
}
