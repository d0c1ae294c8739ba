/** What the view Data shows, as a fragment of the page's address. */
import { el } from "../common/dom.js";

/** @typedef {{column: string, operator: string, value: string}} Filter */
/** @typedef {{table: string, tab?: string, index?: string, filters?: Filter[], order?: string, isDescending?: boolean}} Place */

/** @param {Place} place */
export function fragmentOf({ table, tab, index, filters = [], order, isDescending }) {
  const given = Object.entries({ table, tab, index, [isDescending ? "descending" : "ascending"]: order }).flatMap(([name, value]) =>
    value ? [[name, value]] : [],
  );
  return `#data?${new URLSearchParams([...given, ...filters.flatMap(Object.entries)])}`;
}

/** @returns {Required<Place>} */
export function currentPlace() {
  const query = new URLSearchParams(location.hash.replace(/^[^?]*/, ""));
  return {
    table: query.get("table") ?? "",
    tab: query.get("tab") ?? "",
    index: query.get("index") ?? "",
    filters: query
      .getAll("column")
      .map((column, i) => ({ column, operator: query.getAll("operator")[i] ?? "=", value: query.getAll("value")[i] ?? "" })),
    order: query.get("descending") ?? query.get("ascending") ?? "",
    isDescending: query.has("descending"),
  };
}

/** @param {string} text @param {Place} place */
export function link(text, place) {
  return el("a", { href: fragmentOf(place) }, text);
}
