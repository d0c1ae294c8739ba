/** The control for the value of one column. */
import { choice, el, reason } from "../common/dom.js";
import { JSON_NULL, fromJson, isJsonNull, setOf, toJson, toTypedJson } from "../common/json.js";
import { literal, parts, plain, typed } from "../common/values.js";

/** @typedef {import("../common/values.js").Value} Value */
/** @typedef {Pick<import("../common/catalog.js").Column, "name" | "stored" | "isText" | "labels">} Kind */

/** Whether its values are edited as JSON. @param {Kind} kind */
export function isDocument({ stored }) {
  return !["S", "N", "B", "BOOL"].includes(stored);
}

/** @param {Kind} kind @param {Value | null} value */
function textOf(kind, value) {
  if (!value || "NULL" in value) {
    return "";
  } else if (kind.stored === "JSON" && isJsonNull(value)) {
    return "null";
  }
  const isPlainJson = /^[SN]S$/.test(kind.stored) && kind.stored === parts(value)[0];
  return isPlainJson ? toJson(value) : isDocument(kind) || "BOOL" in value ? toTypedJson(value) : plain(value);
}

/** @param {Kind} kind @param {string} text @returns {Value | null} */
function valueOf(kind, text) {
  if (!kind.isText && text.trim() === "") {
    return null;
  } else if (kind.stored === "JSON") {
    return text.trim() === "null" ? JSON_NULL : fromJson(text);
  } else if (isDocument(kind) || kind.stored === "BOOL") {
    const value = fromJson(text);
    // The column says that a list stands for a set, and that text in it is Base64.
    const elements = /^.S$/.test(kind.stored) && "L" in value ? value.L : null;
    return elements ? setOf(elements.map((each) => (kind.stored === "BS" && "S" in each ? { B: each.S } : each))) : value;
  }
  return typed(kind.stored, kind.isText || kind.labels ? text : text.trim());
}

/** An undeclared attribute keeps the type of its value. @param {string} name @param {Value | null} value @param {string} sampled @returns {Kind} */
export function undeclaredKind(name, value, sampled) {
  const stored = value && !("NULL" in value) ? parts(value)[0] : sampled;
  return { name, stored, isText: stored === "S" };
}

/** @param {Kind} kind @param {Value | null} value null for a missing attribute @param {string} hint shows while the control is empty */
export function valueField(kind, value, hint = "") {
  const label = `Value of ${kind.name}`;
  const text = textOf(kind, value);
  const labels = kind.stored === "BOOL" ? ["true", "false"] : kind.labels;
  const element = labels
    ? choice(label, [["", hint], ...new Set([...labels, text].filter(Boolean))])
    : el("textarea", { ariaLabel: label, className: "value", rows: 1, spellcheck: false, placeholder: hint });
  element.value = text;
  // A browser changes the line breaks of a field, so a value that was not edited is taken as it was.
  const shown = element.value;
  return {
    element,
    read() {
      try {
        const edited = element.value === shown ? value : valueOf(kind, element.value);
        // It refuses a malformed number or binary.
        literal(edited ?? { NULL: true });
        return edited;
      } catch (cause) {
        element.focus();
        throw new Error(`${kind.name}: ${reason(cause)}`, { cause });
      }
    },
  };
}
