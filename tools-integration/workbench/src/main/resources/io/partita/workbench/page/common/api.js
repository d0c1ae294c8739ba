/** The routes of the workbench's server. */
import { plainDenial } from "./denials.js";
import { counted, el, fill } from "./dom.js";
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
/** @typedef {{session?: string, parameters?: Value[]}} Options */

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
  tabs.onmessage = ({ data }) => {
    const own = sessionStorage.getItem("token");
    if (own && !data) {
      tabs.postMessage(own);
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
    throw new Error(request.signal?.aborted ? "Stopped." : AWAY, { cause });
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

/** A statement whose rows are read page by page. */
export class Cursor {
  task = crypto.randomUUID();

  /** @param {string} sql @param {number} rows of the first page @param {Options & {fetchSize?: number}} options */
  run(sql, rows, { session, parameters, fetchSize } = {}) {
    opened.set(this.task, { task: this.task });
    const query = { task: this.task, rows: String(rows), ...(session ? { session } : { kind: "edit" }) };
    return this.#read(post("run", query, { body: JSON.stringify({ sql, parameters, fetchSize }) }));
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
