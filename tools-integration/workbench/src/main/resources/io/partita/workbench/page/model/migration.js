/** Saves a model as a migration for Flyway: all of it at first, and later only its changes. */
import { choice, counted, dialog, download, el, field } from "../common/dom.js";
import { stemOf, writeScript } from "./script-files.js";

/** @param {import("./script-files.js").Model} model @param {string[]} definitions */
export function saveMigration(model, definitions) {
  const changes = model.unmigrated;
  const version = el("input", { value: String(model.version ?? 1), inputMode: "numeric", size: 8 });
  const name = el("input", { value: model.name });
  const scope = choice("", [
    ["changes", `Only what is new (${counted(changes?.length ?? 0, "change")})`],
    ["all", "All definitions"],
  ]);
  const statements = () => (changes && scope.value === "changes" ? changes : definitions);
  const text = () => writeScript({ name: name.value, description: model.description, statements: statements(), patterns: [] });
  const preview = el("pre", { tabIndex: 0 }, text());
  const fields = el("div", "row", field("Version", version), field("Name", name), changes && field("Content", scope));
  fields.oninput = () => (preview.textContent = text());

  function save() {
    if (!/^\d+(\.\d+)*$/.test(version.value)) {
      throw new Error("The version is a number, such as 2 or 2.1.");
    } else if (statements().length === 0) {
      throw new Error("The model has not changed since it was loaded or last saved as a migration. Change it, or choose all definitions.");
    }
    download(`V${version.value}__${stemOf(name.value)}.sql`, new Blob([text()]));
    Object.assign(model, { unmigrated: [], version: parseInt(version.value) + 1 });
  }

  return dialog("Save as migration", [fields, preview], ["Save", save]);
}
