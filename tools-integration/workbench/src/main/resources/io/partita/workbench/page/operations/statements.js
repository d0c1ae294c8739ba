/** The shapes of statements that have taken the most time, each with a way to its plan. */
import { listing, openSession } from "../common/api.js";
import { button, dialog, el } from "../common/dom.js";
import { figure, grid } from "../common/grid.js";
import { explain, picture, verdict } from "../common/plan.js";

export const STATEMENTS = `SELECT query, dialect, MAX(example) AS example, SUM(calls) AS calls, ROUND(SUM(total_exec_time)) AS total_ms,
SUM("rows") AS row_count, SUM(items_read) AS items, ROUND(SUM(read_units + write_units)) AS units
FROM pg_catalog.pg_stat_statements WHERE datname = CURRENT_DATABASE() AND read_units + write_units > 0
GROUP BY query, dialect ORDER BY total_ms DESC, query LIMIT 10`;

/** @param {Record<string, string>} shape */
async function showPlan(shape) {
  const { session, close } = await openSession(`dialect:${shape.dialect}`);
  const plan = await explain(shape.example, { session }).finally(close);
  await dialog("Plan", [el("code", {}, shape.example), verdict(plan), picture(plan)]);
}

export async function statements() {
  const rows = (await listing(STATEMENTS)).map((shape) => [
    el("td", "action", shape.example && button("Plan", () => showPlan(shape))),
    el("td", { title: shape.query }, shape.query),
    ...[shape.calls, shape.total_ms, shape.row_count, shape.items, shape.units].map((value) => figure(value)),
  ]);
  return rows.length
    ? [grid(["Action", "Statement", "Calls", "Milliseconds", "Rows", "Items read", "Units"], rows)]
    : [el("p", "faint", "The statements that have taken the most time in a server appear here.")];
}
