/** What the planner says of a statement: in one line, and as a picture. */
import { listing } from "./api.js";
import { counted, el } from "./dom.js";

/** @typedef {{step: string, inputs?: Step[], advice?: string[], estimate?: {readUnits: number, roundTrips: number, rows: number}}} Step */

/** From the cheapest to the dearest: the first word of a step, its name for people, and its class. @type {[RegExp, string, string][]} */
const PATHS = [
  [/^Nothing/, "no request", "lookup"],
  [/^(KeyLookup|(Update|Delete|Insert|Upsert) (?!each))/, "key lookup", "lookup"],
  [/^BatchKeyLookup/, "batch lookup", "lookup"],
  [/^KeyQuery/, "key query", "query"],
  [/^IndexQuery/, "index query", "query"],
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
function badge(some) {
  const path = PATHS.findLast(([pattern]) => some.some((each) => pattern.test(each.step)));
  return path && el("span", `badge ${path[2]}`, path[1]);
}

/** A step with an estimate includes those of its inputs. @param {Step} plan @returns {number} */
function readUnits(plan) {
  return plan.estimate?.readUnits ?? (plan.inputs ?? []).reduce((sum, input) => sum + readUnits(input), 0);
}

/** @param {Step} plan */
export function verdict(plan) {
  const units = readUnits(plan);
  return el("span", "row verdict", badge(steps(plan)), units > 0 && el("span", "faint", `about ${counted(units, "read unit")}`));
}

/** The statements that create the indexes which would avoid its scans. @param {Step} plan */
export function missingIndexes(plan) {
  return steps(plan)
    .flatMap((step) => step.advice ?? [])
    .filter((advice) => advice.startsWith("CREATE "));
}

/** @param {Step} plan @returns {HTMLElement} */
export function picture(plan) {
  const { step, inputs, estimate, ...others } = plan;
  const lines = Object.entries(others).flatMap(([name, value]) =>
    [value].flat().map((line) => el("div", {}, el("span", "faint", `${name}: `), typeof line === "string" ? line : JSON.stringify(line))),
  );
  const figures = estimate && [
    counted(estimate.rows, "row"),
    counted(estimate.readUnits, "read unit"),
    counted(estimate.roundTrips, "request"),
  ];
  const box = el(
    "div",
    "card step",
    el("div", "row", badge([plan]), el("strong", {}, step)),
    figures && el("div", {}, `about ${figures.join(" · ")}`),
    lines,
  );
  return el("div", "branch", box, inputs && el("div", "inputs", inputs.map(picture)));
}
