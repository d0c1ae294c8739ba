/** The sessions of all nodes. Those that block others come first, and then those that wait. */
import { listing } from "../common/api.js";
import { button, counted, dialog, el } from "../common/dom.js";
import { grid } from "../common/grid.js";
import { STATEMENTS } from "./statements.js";

/** @typedef {Record<string, string>} Session */

const SHOWN = 50;
const SESSIONS = `SELECT pid, node, usename, datname, application_name, state, xact_start, blocked_by, awaited, query
FROM pg_catalog.pg_stat_activity WHERE pid <> pg_backend_pid() ORDER BY xact_start NULLS LAST, pid`;

/** @param {Session} session @returns {string[]} */
const blockers = (session) => session.blocked_by.match(/\d+/g) ?? [];

/** @param {Session} session */
function stop(session) {
  const signal = (/** @type {string} */ name) => async () => {
    const [answer] = await listing(`SELECT ${name}(${Number(session.pid)}) AS found`);
    if (answer.found.toLowerCase() !== "true") {
      throw new Error("The session has ended already.");
    }
  };
  /** An idle session has no statement to cancel, and would keep its locks. @type {import("../common/dom.js").Action[]} */
  const cancelling = session.state === "active" ? [["Cancel its statement", signal("pg_cancel_backend")]] : [];
  return dialog(
    `Session ${session.pid}`,
    [
      el("code", {}, session.query),
      session.xact_start && el("p", {}, `Its transaction began at ${session.xact_start}.`),
      el("p", "faint", "Ending the session rolls its transaction back and frees its locks. Its client has to connect again."),
    ],
    ...cancelling,
    ["End the session", signal("pg_terminate_backend"), "danger"],
  );
}

/** @param {() => unknown} refresh */
export async function sessions(refresh) {
  // The other sections ask at the same moment, and their sessions would come and go.
  const all = (await listing(SESSIONS)).filter(
    (session) => session.state !== "active" || !(session.query === STATEMENTS || session.query.startsWith("SHOW ")),
  );
  const waits = all.flatMap(blockers);
  const rows = all
    .map((session) => ({ session, blocked: waits.filter((pid) => pid === session.pid).length }))
    .sort((a, b) => b.blocked - a.blocked || blockers(b.session).length - blockers(a.session).length)
    .slice(0, SHOWN)
    .map(({ session, blocked }) => [
      el(
        "td",
        "action",
        button("Stop", () => stop(session).then(refresh)),
      ),
      session.pid,
      session.node,
      [session.usename, session.datname, session.application_name].filter(Boolean).join(" · "),
      el(
        "td",
        { title: session.awaited },
        session.awaited ? `waits for ${blockers(session).join(", ") || "a lock"} ` : `${session.state} `,
        blocked > 0 && el("span", "badge error", `blocks ${counted(blocked, "session")}`),
      ),
      el("td", { title: session.query }, session.query),
    ]);
  return [
    rows.length
      ? grid(["Action", "Session", "Node", "Client", "State", "Last statement"], rows)
      : el("p", "faint", "Other sessions that run in a server appear here."),
    all.length > SHOWN && el("p", "faint", `SHOW SESSIONS lists all ${all.length}.`),
  ];
}
