/** A form for an item: one field for each column, or the whole item as JSON. */
import { button, checkbox, el, fill, message, reason } from "../common/dom.js";
import { fromJson, parsed, toTypedJson } from "../common/json.js";
import { attribute, literal } from "../common/values.js";
import { attributeList } from "./attributes.js";
import { isDocument, valueField } from "./fields.js";
import { isFixed } from "./writes.js";

/** @typedef {import("../common/catalog.js").Table} Table */
/** @typedef {import("../common/catalog.js").Column} Column */
/** @typedef {import("../common/values.js").Item} Item */
/** @typedef {{element: HTMLElement, read: () => Item, shown?: () => void}} Mode */

/** @type {[RegExp, string][]} */
const FORMATS = [
  [/^TIMESTAMP(TZ|.* WITH TIME ZONE)/, "YYYY-MM-DD hh:mm:ss+hh:mm"],
  [/^(TIMESTAMP|DATETIME)/, "YYYY-MM-DD hh:mm:ss"],
  [/^DATE$/, "YYYY-MM-DD"],
  [/^TIME\b/, "hh:mm:ss"],
];

/** @type {Record<string, string>} */
const NOTATIONS = {
  B: "Base64",
  JSON: "JSON",
  ANY: "JSON",
  M: "JSON object",
  L: "JSON list",
  SS: "JSON list",
  NS: "JSON list",
  BS: "JSON list",
};

/** What an empty field stands for, or how to fill it in. @param {Column} column @param {boolean} isNew */
function hintOf({ isGenerated, isIdentity, byDefault, stored, type }, isNew) {
  if (isNew && (isGenerated || isIdentity || byDefault)) {
    return isGenerated ? "computed" : isIdentity ? "next number" : `default ${byDefault}`;
  }
  return NOTATIONS[stored] ?? FORMATS.find(([pattern]) => pattern.test(type))?.[1] ?? "";
}

/** @param {Table} table @param {Column} column @param {Item} item @param {boolean} isNew */
function columnRow(table, column, item, isNew) {
  const value = attribute(item, column.name);
  const input = valueField(column, value, hintOf(column, isNew));
  const wasNull = value ? "NULL" in value : !isNew && !table.clauses.isDocumentTable;
  const isNull = checkbox(`${column.name} is NULL`, wasNull);
  input.element.id = crypto.randomUUID();
  input.element.disabled = isNew ? column.isGenerated : isFixed(table, column.name);
  input.element.oninput = () => (isNull.checked = false);
  input.element.onkeydown = (event) => {
    if (event.key === "Enter" && !event.shiftKey && !event.isComposing && !isDocument(column) && !input.element.value.includes("\n")) {
      event.preventDefault();
      /** @type {HTMLElement | null} */ (input.element.form?.querySelector("[type=submit]"))?.click();
    }
  };
  const role = table.key.includes(column.name) ? "key" : column.isGenerated ? "generated" : column.isRequired && "required";
  return {
    element: el(
      "div",
      "column",
      el(
        "label",
        { htmlFor: input.element.id, title: column.comment },
        el("strong", {}, column.name),
        [column.type, role].filter(Boolean).join(" · "),
      ),
      input.element,
      !column.isRequired && !input.element.disabled && el("label", "inline", isNull, "NULL"),
    ),
    read() {
      if (isNull.checked) {
        return wasNull ? value : { NULL: true };
      }
      return wasNull && column.isText && input.element.value === "" ? { S: "" } : input.read();
    },
  };
}

/** @param {Table} table @param {Item} item @param {boolean} isNew @returns {Mode} */
function fields(table, item, isNew) {
  const rows = new Map(
    table.columns.filter((column) => column.isDeclared).map((column) => [column.name, columnRow(table, column, item, isNew)]),
  );
  const undeclared = Object.entries(item).filter(([name]) => !rows.has(name));
  const others = attributeList(undeclared);
  others.element.hidden = undeclared.length === 0 && table.clauses.options.get("columns") === "closed";
  const first = [...rows.values()].map((row) => row.element);
  const element = el("div", "attributes", first, others.element);
  element.querySelector('[aria-label^="Value of"]:enabled:not([placeholder="next number"])')?.setAttribute("autofocus", "");
  return {
    element,
    read() {
      const added = others.read();
      const twice = Object.keys(added).find((name) => rows.has(name));
      if (twice) {
        throw new Error(`${twice} has a field of its own; remove the attribute of that name.`);
      }
      return { ...Object.fromEntries([...rows].map(([name, row]) => [name, row.read()]).filter(([, value]) => value)), ...added };
    },
  };
}

/** @param {string} text @param {(text: string) => import("../common/values.js").Value} parse @returns {Mode} */
function jsonEditor(text, parse) {
  const element = el("div", "json");
  const input = CodeMirror(element, {
    value: text,
    mode: "application/json",
    lineNumbers: true,
    screenReaderLabel: "Item as JSON",
    extraKeys: { Tab: false, "Shift-Tab": false },
  });
  return {
    element,
    shown() {
      input.refresh();
      input.focus();
    },
    read() {
      const value = parse(input.getValue());
      if (!("M" in value) || Array.isArray(value.M)) {
        throw new Error('An item is a JSON object, such as {"id": 1}.');
      }
      return value.M;
    },
  };
}

/** @param {Table} table @param {Item | null} stored null for a new item */
export function itemForm(table, stored) {
  /** @type {Record<string, (item: Item) => Mode>} */
  const modes = {
    Fields: (item) => fields(table, item, !stored),
    JSON: (item) => jsonEditor(toTypedJson({ M: item }), fromJson),
    "DynamoDB JSON": (item) => jsonEditor(JSON.stringify(item, null, 2), (text) => ({ M: parsed(text) })),
  };
  const element = el("div", "stack");
  const problem = el("div", "stack");
  /** @type {Mode} */
  let mode;

  function read() {
    const item = mode.read();
    // It refuses a malformed value.
    literal({ M: item });
    return item;
  }

  /** @param {string} chosen @param {() => Item} item */
  function show(chosen, item) {
    try {
      mode = modes[chosen](item());
    } catch (failure) {
      fill(problem, message("error", reason(failure)));
      return;
    }
    const tabs = Object.keys(modes).map((name) =>
      Object.assign(
        button(name, () => show(name, read)),
        { ariaPressed: String(name === chosen) },
      ),
    );
    fill(problem);
    fill(element, el("div", "tabs", tabs), problem, mode.element);
    mode.shown?.();
  }

  show("Fields", () => stored ?? {});
  return { element, read };
}
