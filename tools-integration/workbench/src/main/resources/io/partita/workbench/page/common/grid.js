/** Rows as a table. */
import { el } from "./dom.js";
import { parts, plain } from "./values.js";

/** A cell shows no more; the editor shows all. */
const LONGEST = 300;

/** @param {import("./values.js").Value} value */
export function shortened(value) {
  const text = plain(value);
  return text.length > LONGEST ? `${text.slice(0, LONGEST)}…` : text;
}

/** @param {import("./values.js").Value | string | HTMLElement | null} value null for a missing attribute */
export function cell(value) {
  if (value instanceof HTMLButtonElement) {
    return el("td", "action", value);
  } else if (value === null || typeof value === "string" || value instanceof HTMLElement) {
    return el("td", { title: typeof value === "string" ? value : "" }, value);
  }
  const [type] = parts(value);
  const className = type === "N" ? "number" : type === "NULL" ? "absent" : type === "S" ? "" : "document";
  const text = shortened(value);
  return el("td", { className, title: text }, text);
}

/** @param {string[]} columns @param {Parameters<typeof cell>[0][][]} rows @param {string[]} keys the columns to mark */
export function grid(columns, rows, keys = []) {
  const head = columns.map((name) => el("th", { scope: "col", className: keys.includes(name) ? "key" : "" }, name));
  const body = rows.map((row) => el("tr", {}, row.map(cell)));
  return el("div", "grid", el("table", {}, el("thead", {}, el("tr", {}, head)), el("tbody", {}, body)));
}
