/** What the planner says of a statement: in one line, and as a picture. */
import { listing } from "./api.js";
import { counted, el } from "./dom.js";

/** @typedef {{readUnits?: number, writeUnits?: number, roundTrips?: number, rows?: number, guesses?: string[]}} Figures */
/** @typedef {{step: string, inputs?: Step[], advice?: string[], estimate?: Figures, total?: Figures, "scan policy"?: string[]}} Step */

/** @type {["rows" | "readUnits" | "writeUnits" | "roundTrips", string][]} */
const NOUNS = [
  ["rows", "row"],
  ["readUnits", "read unit"],
  ["writeUnits", "write unit"],
  ["roundTrips", "round trip"],
];

/** From the cheapest to the dearest: the first word of a step, its name for people, and its class. @type {[RegExp, string, string][]} */
const PATHS = [
  [/^Nothing/, "no request", "lookup"],
  [/^(KeyLookup|(Update|Delete|Insert|Upsert) (?!each))/, "key lookup", "lookup"],
  [/^BatchKeyLookup/, "batch lookup", "lookup"],
  [/^UniqueLookup/, "unique lookup", "lookup"],
  [/^KeyQuery/, "key query", "query"],
  [/^IndexQuery/, "index query", "query"],
  [/^KeyRange/, "key range", "query"],
  [/^IndexRange/, "index range", "query"],
  [/^FanOut/, "fan-out", "fan-out"],
  [/^SegmentedScan/, "scan", "scan"],
];

/** @param {string} sql @param {import("./api.js").Options} options @returns {Promise<Step>} */
export async function explain(sql, options = {}) {
  const [row] = await listing(`EXPLAIN (FORMAT JSON)\n${sql}`, options);
  return JSON.parse(row.plan);
}

/** @param {Step} plan @returns {Step[]} */
export function steps(plan) {
  return [plan, ...(plan.inputs ?? []).flatMap(steps)];
}

/** The dearest access path of some steps. @param {Step[]} some */
export function pathBadge(some) {
  const path = PATHS.findLast(([pattern]) => some.some((each) => pattern.test(each.step)));
  const index = /^Index\w+ (\S+)/.exec(some.find((each) => path?.[0].test(each.step))?.step ?? "")?.[1];
  return path && el("span", `badge ${path[2]}`, path[1], index && ` on ${index}`);
}

/** @param {Figures} figures */
function about(figures) {
  const texts = NOUNS.flatMap(([name, noun]) => {
    const value = figures[name];
    return value === undefined ? [] : counted(value, noun) + (figures.guesses?.includes(name) ? " (a guess)" : "");
  });
  return `about ${texts.join(" · ")}`;
}

/** @param {Step} plan */
export function verdict(plan) {
  const isRefused = plan["scan policy"]?.some((line) => line.startsWith("refused"));
  return el(
    "span",
    "row verdict",
    pathBadge(steps(plan)),
    plan.total && el("span", "faint", about(plan.total)),
    isRefused && el("span", "warning", "the scan policy refuses it"),
  );
}

/** The statements that create or order the indexes which would avoid its scans. @param {Step} plan */
export function missingIndexes(plan) {
  return steps(plan)
    .flatMap((step) => step.advice ?? [])
    .filter((advice) => /^(CREATE|ALTER) /.test(advice));
}

/** @param {Step} plan @returns {HTMLElement} */
export function picture(plan) {
  const { step, inputs, estimate, total, ...others } = plan;
  const lines = Object.entries(others).flatMap(([name, value]) =>
    [value].flat().map((line) => el("div", {}, el("span", "faint", `${name}: `), typeof line === "string" ? line : JSON.stringify(line))),
  );

  const box = el(
    "div",
    "card step",
    el("div", "row", pathBadge([plan]), el("strong", {}, step)),
    estimate && el("div", {}, about(estimate)),
    total && el("div", {}, el("span", "faint", "total: "), about(total)),
    lines,
  );
  return el("div", "branch", box, inputs && el("div", "inputs", inputs.map(picture)));
}
