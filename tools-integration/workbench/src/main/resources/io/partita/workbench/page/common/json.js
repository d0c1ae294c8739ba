/** Values as JSON, with all digits of their numbers. The form for edits has PartiQL's marks for sets and binaries, which JSON lacks. */
import { reason } from "./dom.js";
import { literal, parts, typed } from "./values.js";

/** @typedef {import("./values.js").Value} Value */

/** How the dialect postgresql stores a column that is JSON's null. */
export const JSON_NULL = { B: btoa("null") };

const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|[Xx]'((?:[\da-fA-F]{2})*)'|<<|>>|-?\d[\d.eE+-]*/g;
const LONGEST_ON_ONE_LINE = 60;

/** @param {Value} value */
export function isJsonNull(value) {
  return "B" in value && value.B === JSON_NULL.B;
}

/** A binary becomes Base64, and a set a list. @param {Value} value @param {string | null} indent null for one line */
export function toJson(value, indent = "") {
  return written(value, indent, false);
}

/** JSON with `<<"a">>` for a set and `X'CAFE'` for a binary, which `fromJson` reads back. @param {Value} value */
export function toTypedJson(value) {
  return written(value, "", true);
}

/** @param {Value} value @param {string | null} indent @param {boolean} hasMarks @returns {string} */
function written(value, indent, hasMarks) {
  const [type, content] = parts(value);
  if (typeof content !== "object") {
    return type === "N" ? content : type === "NULL" ? "null" : type === "B" && hasMarks ? literal(value) : JSON.stringify(content);
  }
  const inner = indent === null ? null : `${indent}  `;
  const members = Object.entries(content).map(
    ([name, each]) =>
      (type === "M" ? `${JSON.stringify(name)}: ` : "") + written(/^[ML]$/.test(type) ? each : typed(type[0], each), inner, hasMarks),
  );
  const [open, close] = type === "M" ? "{}" : type !== "L" && hasMarks ? ["<<", ">>"] : "[]";
  const line = members.join(", ");
  return inner === null || line.length <= LONGEST_ON_ONE_LINE
    ? open + line + close
    : `${open}\n${inner}${members.join(`,\n${inner}`)}\n${indent}${close}`;
}

/** @param {string} text */
export function parsed(text) {
  try {
    return JSON.parse(text);
  } catch (cause) {
    throw new Error(`This is not valid JSON: ${reason(cause)}`, { cause });
  }
}

/** Reads JSON, with or without the marks of `toTypedJson`. @param {string} text */
export function fromJson(text) {
  // JSON of the same length has the same positions in its errors.
  parsed(text.replace(TOKEN, (token, digits) => (digits === undefined ? ({ "<<": "[ ", ">>": " ]" }[token] ?? token) : `"${digits} "`)));
  // JSON.parse would round numbers, so each scalar goes in as a string that begins with its type.
  return unmarked(parsed(text.replace(TOKEN, marked)));
}

/** @param {string} token @param {string | undefined} digits of a binary */
function marked(token, digits) {
  if (digits !== undefined) {
    return `"B${btoa(digits.replace(/../g, (byte) => String.fromCharCode(parseInt(byte, 16))))}"`;
  }
  return { "<<": '{"set":[', ">>": "]}" }[token] ?? (token[0] === '"' ? `"S${token.slice(1)}` : `"N${token}"`);
}

/** @param {any} value @returns {Value} */
function unmarked(value) {
  if (value === null || typeof value === "boolean") {
    return value === null ? { NULL: true } : { BOOL: value };
  } else if (typeof value === "string") {
    return typed(value[0], value.slice(1));
  } else if (Array.isArray(value)) {
    return { L: value.map(unmarked) };
  } else if (value.set) {
    return setOf(value.set.map(unmarked));
  }
  return { M: Object.fromEntries(Object.entries(value).map(([name, each]) => [name.slice(1), unmarked(each)])) };
}

/** @param {Value[]} elements */
export function setOf(elements) {
  const types = [...new Set(elements.map((each) => parts(each)[0]))].join();
  if (!/^[SNB]$/.test(types)) {
    throw new Error("A set has at least one element, and only texts, only numbers or only binaries.");
  }
  return typed(
    `${types}S`,
    elements.map((each) => parts(each)[1]),
  );
}
