/** Rows as a table. The arrow keys move between cells, and Enter or a double click opens one. */
import { attempt, dialog, el } from "./dom.js";
import { toJson } from "./json.js";
import { literal, parts, plain } from "./values.js";

/** @typedef {import("./values.js").Value} Value */

/** A cell shows no more; its viewer shows all. */
const LONGEST = 300;

/** Text that would pass for another value, or for none, without its quotes. */
const MISLEADING = /^$|^\s|\s$|^([+-]?\d+(\.\d+)?|true|false|null|'.*'|\[.*\]|\{.*\})$/is;

/** @type {Record<string, number[]>} */
const MOVES = { ArrowUp: [-1, 0], ArrowDown: [1, 0], ArrowLeft: [0, -1], ArrowRight: [0, 1] };

/** @param {string} text */
export function cut(text) {
  return text.length > LONGEST ? `${text.slice(0, LONGEST)}…` : text;
}

/** @param {Value} value */
export function shortened(value) {
  return cut("S" in value && MISLEADING.test(value.S) ? literal(value) : plain(value));
}

/** Shows a whole value. @param {string} title @param {Value} value */
export function showValue(title, value) {
  const text = typeof parts(value)[1] === "object" ? toJson(value) : plain(value);
  return dialog(title, [el("pre", { className: "wrapped", tabIndex: 0 }, text)], ["Copy", () => navigator.clipboard.writeText(text)]);
}

/** @param {Value | string | HTMLElement | null} value null for a missing attribute @param {string} column */
export function cell(value, column = "Value") {
  if (value instanceof HTMLTableCellElement) {
    return value;
  } else if (value === null || value instanceof HTMLElement) {
    return el("td", { className: value instanceof HTMLButtonElement ? "action" : "", tabIndex: -1 }, value);
  }
  const whole = typeof value === "string" ? { S: value } : value;
  const [type] = parts(whole);
  const className = type === "N" ? "number" : type === "NULL" ? "absent" : type === "S" ? "" : "document";
  const text = typeof value === "string" ? cut(value) : shortened(value);
  return el("td", { className, title: text, tabIndex: -1, ondblclick: () => attempt(() => showValue(column, whole)) }, text);
}

/** A figure of a listing, for a cell. @param {string} text @returns {Value | null} */
export function figure(text) {
  return text === "" ? null : { N: text };
}

/** @param {KeyboardEvent} event */
function onKey(event) {
  const table = /** @type {HTMLTableElement} */ (event.currentTarget);
  const from = event.target;
  const move = MOVES[event.key];
  if (from === table && move) {
    table.querySelector("td")?.focus();
  } else if (from instanceof HTMLTableCellElement && move) {
    table.rows[(from.closest("tr")?.rowIndex ?? 0) + move[0]]?.cells[from.cellIndex + move[1]]?.focus();
  } else if (from instanceof HTMLTableCellElement && event.key === "Enter") {
    from.dispatchEvent(new MouseEvent("dblclick"));
  } else {
    return;
  }
  event.preventDefault();
}

/** @param {(string | HTMLTableCellElement)[]} columns @param {Parameters<typeof cell>[0][][]} rows */
export function grid(columns, rows) {
  const head = columns.map((column) => (typeof column === "string" ? el("th", { scope: "col" }, column) : column));
  const body = rows.map((row) =>
    el(
      "tr",
      {},
      row.map((value, i) => cell(value, head[i].textContent)),
    ),
  );
  head.forEach((header, i) =>
    header.classList.toggle(
      "number",
      body.some((row) => row.cells[i].matches(".number")),
    ),
  );
  return el("div", "grid", el("table", { tabIndex: 0, onkeydown: onKey }, el("thead", {}, el("tr", {}, head)), el("tbody", {}, body)));
}
