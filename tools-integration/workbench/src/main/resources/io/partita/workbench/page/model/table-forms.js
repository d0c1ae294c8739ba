/** The dialogs that add tables, columns and indexes to a model. */
import { columnNamed } from "../common/catalog.js";
import { button, checkbox, choice, dialog, el, field, required } from "../common/dom.js";
import { quotedName } from "../common/values.js";

/** @typedef {import("./draft.js").Draft} Draft */
/** @typedef {import("../common/catalog.js").Table} Table */

const TYPES = [
  "TEXT",
  "INT",
  "BIGINT",
  "BIGSERIAL",
  "NUMERIC(12, 2)",
  "BOOLEAN",
  "DATE",
  "TIMESTAMPTZ",
  "UUID",
  "JSONB",
  "TEXT[]",
  "BINARY",
];

/** A field that suggests some texts, and takes any. @param {string} text @param {HTMLInputElement} input @param {string[]} suggestions */
function suggesting(text, input, suggestions) {
  const list = el(
    "datalist",
    { id: crypto.randomUUID() },
    suggestions.map((each) => new Option(each)),
  );
  const label = field(text, input);
  input.setAttribute("list", list.id);
  label.append(list);
  return label;
}

/** @param {HTMLInputElement} input with commas between names */
function nameList(input) {
  return required(input)
    .split(",")
    .map((name) => quotedName(name.trim()))
    .join(", ");
}

/** By the types of DynamoDB JSON. */
const KEY_TYPES = new Map([
  ["S", "STRING"],
  ["N", "NUMBER"],
  ["B", "BINARY"],
]);

/** @param {"Partition" | "Sort"} role @param {Table} [table] whose declared columns keep their types, and whose items suggest the others */
function keyField(role, table) {
  const name = el("input");
  const type = choice("", [...KEY_TYPES.values()]);
  const typeField = field(`Type of the ${role.toLowerCase()} key`, type);
  name.oninput = () => {
    const column = table && columnNamed(table, name.value.trim());
    typeField.hidden = column?.isDeclared === true;
    type.value = KEY_TYPES.get(column?.stored ?? "") ?? type.value;
  };
  return {
    element: el("div", "row", suggesting(`${role} key`, name, table?.columns.map((column) => column.name) ?? []), typeField),
    isGiven: () => name.value.trim() !== "",
    sql() {
      const seen = KEY_TYPES.get((table && columnNamed(table, name.value.trim()))?.stored ?? "");
      if (!typeField.hidden && seen !== undefined && seen !== type.value) {
        throw new Error(`The items have a ${seen} in ${name.value.trim()}; choose that type, or change the items first.`);
      }
      return `${quotedName(required(name))}${typeField.hidden ? "" : ` ${type.value}`} ${role.toUpperCase()} KEY`;
    },
  };
}

/** @param {Table} [table] */
function keyFields(table) {
  const [partition, sort] = [keyField("Partition", table), keyField("Sort", table)];
  return { partition, sort, sql: () => (sort.isGiven() ? `${partition.sql()}, ${sort.sql()}` : partition.sql()) };
}

/** @param {string} suffix tells the labels of several columns apart @param {Table[]} tables to which it may refer */
function columnFields(suffix, tables) {
  const [name, type, byDefault] = [el("input"), el("input", { placeholder: TYPES[0] }), el("input")];
  const parent = choice("", ["", ...tables.filter((table) => table.key.length === 1).map((table) => table.name)]);
  const isRequired = checkbox(`Required${suffix}`, false);
  return {
    name,
    element: el(
      "div",
      "row declaration",
      field(`Column${suffix}`, name),
      suggesting(`Type${suffix}`, type, TYPES),
      field(`Default${suffix}`, byDefault),
      field(`Refers to${suffix}`, parent),
      el("label", "inline", isRequired, "Required"),
    ),
    sql: () =>
      [
        quotedName(required(name)),
        type.value.trim() || TYPES[0],
        isRequired.checked && "NOT NULL",
        byDefault.value.trim() && `DEFAULT ${byDefault.value}`,
        parent.value && `REFERENCES ${quotedName(parent.value)}`,
      ]
        .filter(Boolean)
        .join(" "),
  };
}

/** @param {Draft} draft @param {Table[]} tables */
export function addTable(draft, tables) {
  const name = el("input");
  const kind = choice("", [
    ["document", "Document table"],
    ["sql", "SQL table"],
  ]);
  const keys = keyFields();
  const primaryKey = el("input", { placeholder: "id, or several columns with commas" });
  const remark = el("p", "faint", "Items with one partition key form a collection, which one query reads in the order of the sort key.");
  const ofDocuments = el("div", "stack", keys.partition.element, keys.sort.element, remark);
  const ofRows = field("Primary key", primaryKey);
  const list = el("div", "stack");
  /** @type {ReturnType<typeof columnFields>[]} */
  const columns = [];

  function another() {
    const column = columnFields(` ${columns.length + 1}`, tables);
    columns.push(column);
    list.append(column.element);
    return column.name;
  }

  function lay() {
    [ofDocuments.hidden, ofRows.hidden] = [kind.value === "sql", kind.value !== "sql"];
    while (kind.value === "sql" && columns.length < 2) {
      another();
    }
  }

  function statement() {
    const declared = columns.filter((column) => column.name.value.trim()).map((column) => column.sql());
    const elements = kind.value === "sql" ? [...declared, `PRIMARY KEY (${nameList(primaryKey)})`] : [keys.sql(), ...declared];
    return `CREATE TABLE ${quotedName(required(name))} (\n    ${elements.join(",\n    ")}\n)`;
  }

  kind.value = tables.every((table) => table.clauses.isDocumentTable) ? "document" : "sql";
  kind.onchange = lay;
  lay();
  const more = el(
    "div",
    "row",
    button("Add column", () => another().focus(), "small"),
  );
  return dialog(
    "New table",
    [el("div", "row", field("Name", name), field("Kind", kind)), ofDocuments, list, more, ofRows],
    ["Add", () => draft.change(statement())],
  );
}

/** @param {Draft} draft @param {Table} table @param {Table[]} tables */
export function addColumn(draft, table, tables) {
  const column = columnFields("", tables);
  return dialog(
    `New column of ${table.name}`,
    [column.element],
    ["Add", () => draft.change(`ALTER TABLE ${quotedName(table.name)} ADD COLUMN ${column.sql()}`)],
  );
}

/** @param {Draft} draft @param {Table} table */
export function addSqlIndex(draft, table) {
  const name = el("input");
  const columns = el("input", { placeholder: "one or several, with commas" });
  const isUnique = checkbox("Unique", false);
  const statement = () =>
    `CREATE ${isUnique.checked ? "UNIQUE " : ""}INDEX ${quotedName(required(name))} ON ${quotedName(table.name)} (${nameList(columns)})`;
  const content = [
    field("Name", name),
    suggesting(
      "Columns",
      columns,
      table.columns.map((column) => column.name),
    ),
    el("label", "inline", isUnique, "Unique"),
  ];
  return dialog(`New index of ${table.name}`, content, ["Add", () => draft.change(statement())]);
}

/** @param {Draft} draft @param {Table} table @param {(element: string) => unknown} addLocal takes the index as an element of CREATE TABLE */
export function addDocumentIndex(draft, table, addLocal) {
  const name = el("input");
  const scope = choice("", ["Global", "Local"]);
  const keys = keyFields(table);
  const projection = choice("", [
    ["ALL", "All attributes"],
    ["KEYS_ONLY", "Keys only"],
    ["INCLUDE", "Keys and some attributes"],
  ]);
  const included = el("input", { placeholder: "one or several, with commas" });
  const includedField = Object.assign(field("Included attributes", included), { hidden: true });
  scope.onchange = () => (keys.partition.element.hidden = scope.value === "Local");
  projection.onchange = () => (includedField.hidden = projection.value !== "INCLUDE");

  function add() {
    const index = quotedName(required(name));
    const projected = `PROJECTION ${projection.value}${includedField.hidden ? "" : ` (${nameList(included)})`}`;
    return scope.value === "Local"
      ? addLocal(`LOCAL INDEX ${index} (${keys.sort.sql()}) ${projected}`)
      : draft.change(`CREATE GLOBAL INDEX ${index} ON ${quotedName(table.name)} (${keys.sql()}) ${projected}`);
  }

  const content = [
    el("div", "row", field("Name", name), field("Scope", scope)),
    keys.partition.element,
    keys.sort.element,
    field("Projection", projection),
    includedField,
  ];
  return dialog(`New index of ${table.name}`, content, ["Add", add]);
}
