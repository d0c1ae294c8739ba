/** The view Operations. It asks again every few seconds while it shows; a section that fails leaves the others as they are. */
import { listing } from "../common/api.js";
import { el, entry, fill, frame, message, reason } from "../common/dom.js";
import { figure, grid } from "../common/grid.js";
import { backups } from "./backups.js";
import { HeatMap } from "./heat.js";
import { nodes } from "./nodes.js";
import { sessions } from "./sessions.js";
import { statements } from "./statements.js";

const PAUSE = 3000;
const HOT_KEYS = 10;

/** @param {Record<string, string>} row */
const place = (row) => (row.index_name ? `${row.table_name}.${row.index_name}` : row.table_name);

/** @param {Record<string, string>} row */
const throttled = (row) =>
  Number(row.throttled) > 0 ? el("td", "number", el("span", "badge error", row.throttled)) : figure(row.throttled);

async function capacity() {
  const use = (/** @type {Record<string, string>} */ row) => {
    const most = Number(row.units || row.max_units || row.warm_units);
    return el(
      "span",
      {},
      el("meter", { max: most, high: most * 0.8, optimum: 0, value: Number(row.used_per_second), ariaLabel: "Use" }),
      row.used_per_second,
    );
  };
  const rows = (await listing("SHOW CAPACITY")).map((row) => [
    place(row),
    row.direction,
    row.units || "on demand",
    use(row),
    figure(row.peak_per_second),
    throttled(row),
  ]);
  return rows.length
    ? [grid(["Table or index", "Direction", "Provisioned", "Units a second, last minute", "Peak", "Throttled"], rows)]
    : [el("p", "faint", "There are no tables yet.")];
}

/** @param {HeatMap} heat */
async function partitions(heat) {
  const rows = await listing("SHOW PARTITIONS");
  heat.add(
    rows.map((row) => ({
      group: `${place(row)} ${row.direction}`,
      part: `partition ${row.partition_id}`,
      figure: Number(row.used_per_second),
    })),
  );
  return [heat.element("units a second") ?? el("p", "faint", "When tables are read or written, the use of each partition appears here.")];
}

async function hotKeys() {
  const rows = (await listing("SHOW HOT KEYS"))
    .sort((a, b) => Number(b.units) + Number(b.throttled) - Number(a.units) - Number(a.throttled))
    .slice(0, HOT_KEYS)
    .map((row) => [place(row), row.direction, row.partition_key, figure(row.units), throttled(row)]);
  return rows.length
    ? [grid(["Table or index", "Direction", "Partition key", "Units, last one to two minutes", "Throttled"], rows)]
    : [el("p", "faint", "The partition keys that are used most appear here.")];
}

async function regions() {
  const rows = (await listing("SHOW REPLICAS")).map((row) => [
    row.table_name,
    row.region,
    el("span", `badge ${row.state === "stalled" ? "error" : "done"}`, row.state),
    figure(row.lag_seconds),
    figure(row.conflicts),
    row.problem,
  ]);
  return [
    rows.length
      ? grid(["Table", "Region", "State", "Lag in seconds", "Conflicts", "Problem"], rows)
      : el("p", "faint", "No table has a replica in another region."),
  ];
}

async function mirrors() {
  const rows = (await listing("SHOW MIRRORS")).map((row) => [
    row.table_name,
    row.source,
    el("span", `badge ${row.state === "stale" || row.problem ? "error" : "done"}`, row.state),
    figure(row.age_seconds),
    figure(row.filled_items),
    figure(row.read_units),
    row.problem,
  ]);
  return [
    rows.length
      ? grid(["Table", "Source", "State", "Age in seconds", "Filled items", "Read units", "Problem"], rows)
      : el("p", "faint", "No table is a mirror."),
  ];
}

/** @param {string} title @param {() => Promise<import("../common/dom.js").Child[]>} read */
function section(title, read) {
  const body = el("div", "stack");
  let isReading = false;
  return {
    title,
    element: el("div", "card", el("h2", {}, title), body),
    async refresh() {
      if (isReading) {
        return;
      }
      isReading = true;
      const next = el("div", "stack", await read().catch((failure) => message("error", reason(failure))));
      isReading = false;
      // What has not changed stays, and so keeps the focus.
      if (!next.isEqualNode(body)) {
        fill(body, [...next.childNodes]);
      }
    },
  };
}

/** @returns {import("../common/dom.js").View} */
export function operationsView() {
  const heat = new HeatMap();
  const sections = [
    section("Sessions", () => sessions(refresh)),
    section("Statements", statements),
    section("Partitions over time", () => partitions(heat)),
    section("Hot keys", hotKeys),
    section("Capacity", capacity),
    section("Nodes", nodes),
    section("Backups", () => backups(refresh)),
    section("Regions", regions),
    section("Mirrors", mirrors),
  ];
  const side = el(
    "aside",
    {},
    el("h2", {}, "Sections"),
    sections.map((each) => entry(each.title, false, () => each.element.scrollIntoView())),
  );
  const element = frame(
    "Sections",
    side,
    el(
      "section",
      "content",
      sections.map((each) => each.element),
    ),
  );

  async function refresh() {
    await Promise.all(sections.map((each) => each.refresh()));
  }

  setInterval(() => element.hidden || document.hidden || refresh(), PAUSE);
  return { element, show: refresh };
}
