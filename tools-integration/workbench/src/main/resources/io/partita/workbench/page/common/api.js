/** The routes of the workbench's server. */
import { plainDenial } from "./denials.js";
import { counted, el, fill, reason } from "./dom.js";
import { plain } from "./values.js";

/** @typedef {import("./values.js").Value} Value */
/**
 * @typedef {object} Page
 * @property {string[]} columns
 * @property {(Value | null)[][]} rows with null for a missing attribute
 * @property {boolean} hasMore
 * @property {number} count of written rows, or -1
 * @property {string[]} warnings
 * @property {number} readUnits of all pages so far, like the two that follow
 * @property {number} writeUnits
 * @property {number} requests
 */
/** @typedef {{session?: string, parameters?: Value[], signal?: AbortSignal}} Options whose signal cancels the statement */

const AWAY =
  "The workbench does not answer. Start partita workbench again, and open the address that it prints. A write under way may or may not have happened.";

/** A failure that the server has reported. */
export class Refusal extends Error {
  /** @param {string} text @param {string} state the SQLSTATE, or empty */
  constructor(text, state) {
    super(state ? `${text} (${state})` : text);
    this.state = state;
  }
}

/** The user never sees the statements that the page writes, so a position in one would mean nothing. @param {unknown} failure */
export function withoutPosition(failure) {
  return reason(failure).replace(/^line \d+, column \d+: /, "");
}

/** Gives null in place of a refusal. @template T @param {Promise<T>} answer */
export function unlessRefused(answer) {
  return answer.catch((failure) => (failure instanceof Refusal ? null : Promise.reject(failure)));
}

/** What has to end with the page, as queries of the route "close". @type {Map<string, Record<string, string>>} */
const opened = new Map();
addEventListener("pagehide", () => opened.forEach((query) => send("close", query, { keepalive: true })));

/** Moves the token out of the address, so that it stays out of bookmarks and screenshots. Returns whether there was one. */
export function takeToken() {
  const hasToken = location.hash.startsWith("#token=");
  if (hasToken) {
    sessionStorage.setItem("token", location.hash.slice("#token=".length));
    history.replaceState(null, "", "#data");
  }
  return hasToken;
}

/** A link that opens in a new tab has no token, and gets it from another tab of the same workbench. @param {() => void} onToken */
export function shareToken(onToken) {
  const tabs = new BroadcastChannel("token");
  tabs.onmessage = async ({ data }) => {
    const own = sessionStorage.getItem("token");
    if (own && !data) {
      // After a restart of the workbench, an open tab has a token that no longer works.
      await post("about").then(
        () => tabs.postMessage(own),
        () => {},
      );
    } else if (!own && data) {
      sessionStorage.setItem("token", data);
      onToken();
    }
  };
  tabs.postMessage(null);
}

/** @param {string} route @param {Record<string, string>} query @param {RequestInit} request */
export async function send(route, query, request = {}) {
  const headers = { "Partita-Token": sessionStorage.getItem("token") ?? "" };
  const response = await fetch(`api/${route}?${new URLSearchParams(query)}`, { ...request, method: "POST", headers }).catch((cause) => {
    throw new Error(AWAY, { cause });
  });
  if (!response.ok) {
    const failure = await response.json();
    throw new Refusal(plainDenial(failure.message), failure.state);
  }
  return response;
}

/** @param {string} route @param {Record<string, string>} query @param {RequestInit} request */
export async function post(route, query = {}, request = {}) {
  return (await send(route, query, request)).json();
}

/** Closing needs no answer: the server drops what pages have forgotten. @param {string} name */
function close(name) {
  const query = opened.get(name);
  opened.delete(name);
  return query && send("close", query).catch(() => null);
}

/** A connection that stays open between statements. @param {"sql" | "edit" | "partiql" | "model" | `dialect:${string}`} kind */
export async function openSession(kind) {
  const session = crypto.randomUUID();
  await post("open", { session, kind });
  opened.set(session, { session });
  return { session, close: () => close(session) };
}

/**
 * Tells the server to stop a task when a signal is given, and waits for the task's own answer, which says what has happened.
 * The word may overtake the task, so it is repeated.
 *
 * @template T
 * @param {string} task
 * @param {AbortSignal | undefined} signal
 * @param {() => Promise<T>} work
 */
export async function stoppable(task, signal, work) {
  if (signal?.aborted) {
    throw new Error("Stopped.");
  }
  const cancel = () => signal?.aborted && send("cancel", { task }).catch(() => null);
  const timer = signal && setInterval(cancel, 200);
  try {
    return await work();
  } finally {
    clearInterval(timer);
  }
}

/** How many statements of this page may have written. A view that shows rows compares it with the count when it has read them. */
export const writes = { count: 0 };

/** A statement whose rows are read page by page. */
export class Cursor {
  task = crypto.randomUUID();

  /** @param {string} sql @param {number} rows of the first page @param {Options & {fetchSize?: number}} options */
  run(sql, rows, { session, parameters, fetchSize, signal } = {}) {
    opened.set(this.task, { task: this.task });
    const query = { task: this.task, rows: String(rows), ...(session ? { session } : { kind: "edit" }) };
    return this.#read(stoppable(this.task, signal, () => post("run", query, { body: JSON.stringify({ sql, parameters, fetchSize }) })));
  }

  /** @param {number} rows */
  more(rows) {
    return this.#read(post("more", { task: this.task, rows: String(rows) }));
  }

  /** @param {Promise<Page>} answer */
  async #read(answer) {
    let page;
    try {
      page = await answer;
      writes.count += page.count >= 0 || page.writeUnits > 0 ? 1 : 0;
      return page;
    } finally {
      if (!page?.hasMore) {
        opened.delete(this.task);
      }
    }
  }

  cancel() {
    return post("cancel", { task: this.task });
  }

  close() {
    return close(this.task);
  }
}

/** Runs a statement, and returns all its rows. @param {string} sql @param {Options} options */
export async function run(sql, options = {}) {
  const cursor = new Cursor();
  const all = await cursor.run(sql, 1000, options);
  while (all.hasMore) {
    const page = await cursor.more(1000);
    Object.assign(all, page, { rows: all.rows.concat(page.rows) });
  }
  return all;
}

/** The rows of a listing as text by column; NULL is empty. @param {string} sql @param {Options} options */
export async function listing(sql, options = {}) {
  const { columns, rows } = await run(sql, options);
  return rows.map((row) => Object.fromEntries(row.map((value, i) => [columns[i], value && !("NULL" in value) ? plain(value) : ""])));
}

/**
 * Shows the progress of a task until its work has ended.
 *
 * @template T
 * @param {HTMLElement} place
 * @param {string} task
 * @param {Promise<T>} work
 */
export async function withProgress(place, task, work) {
  const bar = el("progress", { ariaLabel: "Progress" });
  const text = el("span", "faint");
  fill(place, bar, text);
  const timer = setInterval(async () => {
    const now = await post("progress", { task }).catch(() => ({ rows: 0 }));
    if (now.rows > 0) {
      text.textContent = counted(now.rows, "row");
      Object.assign(bar, now.fraction >= 0 && { value: now.fraction });
    }
  }, 400);
  try {
    return await work;
  } finally {
    clearInterval(timer);
    fill(place);
  }
}

/** @param {Page} page */
export function cost(page) {
  const units = [page.readUnits > 0 && counted(page.readUnits, "read unit"), page.writeUnits > 0 && counted(page.writeUnits, "write unit")];
  return [...units, counted(page.requests, "request")].filter(Boolean).join(" · ");
}
