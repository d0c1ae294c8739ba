/** Finds the changes of a model that a database still needs, by trying them on a copy of its definitions. */
import { el } from "../common/dom.js";
import { mentions } from "../common/script.js";
import { openDraft } from "./draft.js";

/** @typedef {import("./script-files.js").Model} Model */

/** The definitions after some changes; null if one fails. @param {Model} present @param {string[]} changes */
async function outcome(present, changes) {
  const draft = await openDraft({ ...present, statements: [...present.statements, ...changes] }, el("div")).catch(() => null);
  try {
    return draft && new Set((await draft.state()).definitions);
  } finally {
    draft?.close();
  }
}

/**
 * Leaves out the first changes if the database has them already, as after a migration, and each change that a later one undoes.
 * If another client has changed the same tables, all changes stay, and the database judges them.
 *
 * @param {string[]} changes
 * @param {Model} present the definitions that the database has now
 * @param {string[]} wanted those of the model
 */
export async function withoutNeedless(changes, present, wanted) {
  /** The database may have types and views that the model does not know. @param {Set<string> | null} found */
  const extras = (found) => (found && wanted.every((sql) => found.has(sql)) ? found.size - wanted.length : Infinity);
  if (extras(await outcome(present, [])) === 0) {
    return [];
  }
  let needed = changes;
  let least = Infinity;
  for (let done = 0; done <= changes.length && least === Infinity; done++) {
    needed = changes.slice(done);
    least = extras(await outcome(present, needed));
  }
  if (least === Infinity) {
    return changes;
  }
  for (let undoing = 1; undoing < needed.length; undoing++) {
    const mayUndo = ["DROP", "RENAME"].some((word) => mentions(needed[undoing], word));
    for (let undone = mayUndo ? undoing - 1 : -1; undone >= 0; undone--) {
      const others = needed.filter((_, place) => place !== undone && place !== undoing);
      if (extras(await outcome(present, others)) <= least) {
        needed = others;
        undoing = Math.max(0, undoing - 2);
        break;
      }
    }
  }
  return needed;
}
