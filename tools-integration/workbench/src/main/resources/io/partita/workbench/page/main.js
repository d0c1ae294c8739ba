/** Chooses the view and the theme. A view keeps its state while another one shows. */
import { post, shareToken, takeToken } from "./common/api.js";
import { attempt, find } from "./common/dom.js";
import { showDialect } from "./common/dialect.js";
import { rightsOn } from "./common/rights.js";
import { nestComments } from "./common/script.js";
import { dataView } from "./data/view.js";
import { modelView } from "./model/view.js";
import { operationsView } from "./operations/view.js";
import { sqlView } from "./sql/view.js";

/** @type {Map<string, () => import("./common/dom.js").View>} */
const MAKERS = new Map([
  ["#data", dataView],
  ["#sql", sqlView],
  ["#model", modelView],
  ["#operations", operationsView],
]);

/** @type {Map<string, import("./common/dom.js").View>} */
const views = new Map();

async function showDatabase() {
  const { url, nestsComments } = await post("about");
  nestComments(nestsComments);
  // If the database is away, the view reports that.
  await post("defaults").then(showDialect, () => {});
  const { user, mayWrite } = await rightsOn().catch(() => ({ user: "", mayWrite: true }));
  const text = [user, !mayWrite && "read-only"].filter(Boolean).join(" · ");
  Object.assign(find("#user"), { textContent: text, hidden: text === "" });
  find("#database").textContent = url;
}

async function show() {
  if (takeToken() && views.size > 0) {
    // Another workbench answers at this port now, and has none of the views' connections.
    location.reload();
    return;
  }
  if (!find("#database").textContent) {
    await showDatabase();
  }
  const name = [...MAKERS.keys()].find((each) => each === location.hash.split("?")[0]) ?? "#data";
  const view = views.get(name) ?? (MAKERS.get(name) ?? dataView)();
  if (!views.has(name)) {
    views.set(name, view);
    find("main").append(view.element);
  }
  views.forEach((each) => (each.element.hidden = each !== view));
  document.querySelectorAll("nav a").forEach((link) => (link.ariaCurrent = link.getAttribute("href") === name ? "page" : null));
  await view.show();
}

/** @param {string} theme */
function useTheme(theme) {
  document.documentElement.dataset.theme = theme;
  find("#theme").textContent = theme === "dark" ? "Light" : "Dark";
}

useTheme(localStorage.getItem("theme") ?? (matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light"));
find("#theme").addEventListener("click", () => {
  const theme = document.documentElement.dataset.theme === "dark" ? "light" : "dark";
  localStorage.setItem("theme", theme);
  useTheme(theme);
});
addEventListener("hashchange", () => attempt(show));
attempt(show);
shareToken(() => location.reload());
