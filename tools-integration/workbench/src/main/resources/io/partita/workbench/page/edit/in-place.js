/** Edits one value in its cell. A document or a long text gets a dialog instead. */
import { columnNamed } from "../common/catalog.js";
import { attempt, dialog, fill } from "../common/dom.js";
import { attribute, same } from "../common/values.js";
import { isDocument, undeclaredKind, valueField } from "./fields.js";
import { CONFLICT, reread, update } from "./writes.js";

const LONGEST_IN_CELL = 80;

/**
 * Enter saves, and Escape cancels. An edited cell stays open without the focus, so a click elsewhere neither writes nor loses anything.
 *
 * @param {HTMLElement} cell
 * @param {import("../common/catalog.js").Table} table
 * @param {import("../common/values.js").Item} item
 * @param {string} name
 * @param {() => unknown} onSaved
 */
export async function editCell(cell, table, item, name, onSaved) {
  const value = attribute(item, name);
  const column = columnNamed(table, name);
  const kind = column?.isDeclared ? column : undeclaredKind(name, value, column?.stored ?? "ANY");
  const { element, read } = valueField(kind, value);
  const text = element.value;

  /** @param {AbortSignal} signal */
  async function save(signal) {
    const edited = read();
    const before = await reread(table, item, { signal });
    if (!before || !same(attribute(before, name), value)) {
      throw new Error(CONFLICT);
    }
    const others = Object.entries(before).filter(([each]) => each !== name);
    await update(table, before, Object.fromEntries(edited ? [...others, [name, edited]] : others), { signal });
  }

  if (isDocument(kind) || text.length > LONGEST_IN_CELL || text.includes("\n")) {
    element.classList.add("large");
    if (await dialog(name, [element], ["Save", save])) {
      await onSaved();
    }
    return;
  }

  const content = [...cell.childNodes];
  const close = () => {
    element.onblur = null;
    fill(cell, content);
  };
  /** @type {AbortController | null} */
  let saving = null;
  element.onblur = () => element.value === text && close();
  element.ondblclick = (event) => event.stopPropagation();
  element.onkeydown = async (event) => {
    if (event.key === "Escape") {
      saving?.abort();
      close();
      await attempt(() => cell.focus());
    } else if (event.key === "Enter" && !event.shiftKey && !event.isComposing) {
      event.preventDefault();
      if (!saving) {
        const { signal } = (saving = new AbortController());
        element.onblur = null;
        await attempt(() => save(signal).then(onSaved));
        saving = null;
      }
    }
  };
  element.title = "Enter saves, Escape cancels";
  cell.append(element);
  element.focus();
  if (element instanceof HTMLTextAreaElement) {
    element.select();
  }
}
