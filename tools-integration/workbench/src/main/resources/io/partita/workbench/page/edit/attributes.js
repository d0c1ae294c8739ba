/** Fields for attributes that no column declares, with their names, types and nested values. */
import { button, choice, el, fill } from "../common/dom.js";
import { parts, typed } from "../common/values.js";

/** @typedef {import("../common/values.js").Value} Value */
/** @typedef {{element: HTMLElement, read: () => any}} Part */

/** @type {[string, string][]} */
const TYPES = [
  ["S", "string"],
  ["N", "number"],
  ["BOOL", "boolean"],
  ["NULL", "null"],
  ["B", "binary"],
  ["M", "map"],
  ["L", "list"],
  ["SS", "string set"],
  ["NS", "number set"],
  ["BS", "binary set"],
];

/** The first value of a type. @param {string} type */
function blank(type) {
  return typed(type, type === "M" ? {} : /^(L|.S)$/.test(type) ? [] : type === "BOOL" ? false : type === "NULL" || "");
}

/** Rows that can be added and removed. @param {Part[]} first @param {string} text of the button @param {() => Part} make @returns {Part} */
function rows(first, text, make) {
  const all = [...first];
  const add = button(
    text,
    () => {
      const row = make();
      all.push(row);
      add.before(row.element);
      row.element.querySelector("textarea")?.focus();
    },
    "small",
  );
  const element = el(
    "div",
    "attributes",
    all.map((row) => row.element),
    add,
  );
  return { element, read: () => all.filter((row) => row.element.parentNode).map((row) => row.read()) };
}

/** @param {[string, Value][]} entries @returns {Part} */
export function attributeList(entries) {
  const list = rows(
    entries.map(([name, value]) => member(name, value)),
    "Add attribute",
    () => member("", blank("S")),
  );
  return {
    element: list.element,
    read() {
      const read = list.read();
      const result = Object.fromEntries(read);
      if (Object.keys(result).length < read.length) {
        throw new Error("Two attributes have the same name; rename or remove one.");
      }
      return result;
    },
  };
}

/** A browser changes line breaks in a field, so text that was not edited is taken as it was. @param {string} name @param {string} text @returns {Part} */
function textField(name, text) {
  const element = el("textarea", { ariaLabel: name, value: text, rows: 1, spellcheck: false, className: "value" });
  const shown = element.value;
  return { element, read: () => (element.value === shown ? text : element.value) };
}

/** @param {string | null} name null in a list @param {Value} value @returns {Part} */
function member(name, value) {
  const label = name || "new";
  const nameField = textField(`Name of ${label}`, name ?? "");
  const type = Object.assign(choice(`Type of ${label}`, TYPES), { value: parts(value)[0] });
  const element = el("div", "attribute");
  const remove = button("Remove", () => element.remove(), "small");
  let content = contentOf(label, value);
  const lay = () => {
    const isNested = content.element.classList.contains("attributes");
    fill(
      element,
      name === null ? el("span", "faint", "element") : nameField.element,
      type,
      isNested ? el("span") : content.element,
      remove,
      isNested && el("div", "nested", content.element),
    );
  };
  // The arrow keys pass through other types, which must not lose what was there.
  const kind = () => type.value.replace(/^[SNB]$/, "text");
  const earlier = new Map([[kind(), content]]);
  type.onchange = () => {
    content = earlier.get(kind()) ?? contentOf(label, blank(type.value));
    earlier.set(kind(), content);
    lay();
    type.focus();
  };
  lay();
  const read = () => typed(type.value, type.value === "N" ? content.read().trim() : content.read());
  return { element, read: () => (name === null ? read() : [nameField.read(), read()]) };
}

/** @param {string} label @param {Value} value @returns {Part} */
function contentOf(label, value) {
  const [type, content] = parts(value);
  if (type === "M") {
    return attributeList(Object.entries(content));
  } else if (type === "L") {
    return rows(
      content.map((/** @type {Value} */ each) => member(null, each)),
      "Add element",
      () => member(null, blank("S")),
    );
  } else if (Array.isArray(content)) {
    return rows(content.map(setElement), "Add element", () => setElement(""));
  } else if (type === "BOOL") {
    const element = Object.assign(choice(`Value of ${label}`, ["true", "false"]), { value: String(content) });
    return { element, read: () => element.value === "true" };
  }
  return type === "NULL" ? { element: el("span"), read: () => true } : textField(`Value of ${label}`, content);
}

/** @param {string} text @returns {Part} */
function setElement(text) {
  const input = textField("Element", text);
  const element = el("div", "attribute element");
  fill(
    element,
    input.element,
    button("Remove", () => element.remove(), "small"),
  );
  return { element, read: input.read };
}
