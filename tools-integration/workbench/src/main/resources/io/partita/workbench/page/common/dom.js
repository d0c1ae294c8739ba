/** Elements, messages and dialogs. Text only ever becomes a text node, so no name or value is read as markup. */

/** @typedef {Node | string | null | undefined | false} Child */
/** @typedef {[string, (signal: AbortSignal) => unknown, "danger"?]} Action of a dialog, which Cancel stops by the signal; "danger" marks one that destroys data */
/** @typedef {{element: HTMLElement, show: () => Promise<void>}} View */

const PATIENCE_MILLIS = 1_000;
const WAITING = "Waiting for the database. Another transaction may hold these rows; Operations lists its session. Cancel ends the wait.";

/**
 * @template {keyof HTMLElementTagNameMap} T
 * @param {T} tag
 * @param {string | Partial<HTMLElementTagNameMap[T]>} properties or only its classes
 * @param {(Child | Child[])[]} children
 * @returns {HTMLElementTagNameMap[T]}
 */
export function el(tag, properties = {}, ...children) {
  const element = Object.assign(document.createElement(tag), typeof properties === "string" ? { className: properties } : properties);
  fill(element, ...children);
  return element;
}

/** @param {Element} parent @param {(Child | Child[])[]} children */
export function fill(parent, ...children) {
  parent.replaceChildren(...children.flat().filter((child) => child !== null && child !== undefined && child !== false));
}

/** @param {string} selector */
export function find(selector) {
  return /** @type {HTMLElement} */ (document.querySelector(selector));
}

/** @param {"error" | "warning" | "done"} kind @param {string} text */
export function message(kind, text) {
  return el("div", { className: `message ${kind}`, role: kind === "error" ? "alert" : "status" }, text);
}

/** @param {unknown} failure */
export function reason(failure) {
  return failure instanceof Error ? failure.message : String(failure);
}

/** Does some work, and shows its failure at the top of the page. @param {() => unknown} work */
export async function attempt(work) {
  const problem = find("#problem");
  problem.hidden = true;
  try {
    await work();
  } catch (failure) {
    problem.textContent = reason(failure);
    problem.hidden = false;
  }
}

/** @param {string} text @param {() => unknown} action */
export function button(text, action, className = "") {
  return el("button", { type: "button", className, onclick: () => attempt(action) }, text);
}

/** An entry of the list at the side. @param {string} text @param {boolean} isChosen @param {() => unknown} action */
export function entry(text, isChosen, action) {
  return Object.assign(button(text, action), { ariaPressed: String(isChosen), title: text });
}

/** @param {string} name for screen readers @param {(string | [string, string])[]} options values, or values with their texts */
export function choice(name, options) {
  return el(
    "select",
    { ariaLabel: name },
    options.map((option) => (typeof option === "string" ? new Option(option, option) : new Option(option[1], option[0]))),
  );
}

/** @param {string} text @param {HTMLElement} control */
export function field(text, control) {
  control.ariaLabel = text;
  return el("label", {}, text, control);
}

/** @param {string} name for screen readers @param {boolean} checked */
export function checkbox(name, checked) {
  return el("input", { type: "checkbox", ariaLabel: name, checked });
}

/** The text of a field that must have one. @param {HTMLInputElement} input */
export function required(input) {
  if (input.value.trim() === "") {
    throw new Error(`${input.ariaLabel} is empty; fill it in.`);
  }
  return input.value.trim();
}

/** A view with its list at the side. In a narrow window, the list folds under its title. @param {string} title @param {HTMLElement} side @param {HTMLElement} content */
export function frame(title, side, content) {
  const fold = el("button", { type: "button", className: "fold", ariaExpanded: "false" }, title);
  fold.onclick = () => (fold.ariaExpanded = String(fold.ariaExpanded === "false"));
  side.addEventListener("click", ({ target }) => target instanceof HTMLButtonElement && (fold.ariaExpanded = "false"));
  return el("div", "view", fold, side, content);
}

/** @param {string} text @param {string} accept @param {(file: File) => unknown} action */
export function fileButton(text, accept, action) {
  const input = el("input", { type: "file", accept, hidden: true });
  input.onchange = async () => {
    const file = input.files?.[0];
    input.value = "";
    await attempt(() => file && action(file));
  };
  return [button(text, () => input.click()), input];
}

/** @param {string} title @param {string} text @param {Child[]} actions */
export function empty(title, text, ...actions) {
  return el("div", "card empty", el("h2", {}, title), el("p", "faint", text), el("div", "row", actions));
}

/**
 * A modal dialog. It stays open while its action fails, and shows why. It also stays open if the action returns false.
 * Cancel stops an action that is running, and waits for its outcome.
 *
 * @param {string} title
 * @param {Child[]} content
 * @param {Action[]} actions Enter takes the last one
 * @returns {Promise<boolean>} whether an action has succeeded
 */
export function dialog(title, content, ...actions) {
  const problem = el("div", "stack");
  const form = el("form", "stack");
  const box = el("dialog", { ariaLabel: title }, form);
  const stop = new AbortController();
  const cancel = () => (buttons.some((each) => each.disabled) ? stop.abort() : box.close());
  box.oncancel = (event) => {
    event.preventDefault();
    cancel();
  };

  /** @param {Action[1]} action */
  async function act(action) {
    buttons.forEach((each) => (each.disabled = true));
    fill(problem);
    const waiting = setTimeout(
      () => box.querySelector("progress") || box.nextElementSibling || fill(problem, message("warning", WAITING)),
      PATIENCE_MILLIS,
    );
    try {
      const outcome = await action(stop.signal);
      fill(problem);
      if (outcome !== false) {
        box.close("done");
      }
    } catch (failure) {
      fill(problem, message("error", reason(failure)));
    }
    clearTimeout(waiting);
    buttons.forEach((each) => (each.disabled = false));
    if (stop.signal.aborted) {
      box.close();
    }
  }

  const buttons = actions.map(([text, action, kind], position) =>
    el(
      "button",
      {
        className: kind ?? (position === actions.length - 1 ? "primary" : ""),
        type: position === actions.length - 1 ? "submit" : "button",
        onclick: (event) => {
          event.preventDefault();
          return act(action);
        },
      },
      text,
    ),
  );
  fill(
    form,
    el("h2", {}, title),
    el("div", "stack scrolling", content),
    problem,
    el("div", "row buttons", button(actions.length ? "Cancel" : "Close", cancel), buttons),
  );
  document.body.append(box);
  box.showModal();
  return new Promise((resolve) =>
    box.addEventListener("close", () => {
      box.remove();
      resolve(box.returnValue === "done");
    }),
  );
}

/** Asks before something is lost. @param {string} question @param {string} loss @param {string} answer */
export function confirmed(question, loss, answer) {
  return dialog(question, [el("p", {}, loss)], [answer, () => null, "danger"]);
}

/** Shows how far some work of the page is. @param {HTMLElement} place @param {string} text @param {number} done @param {number} total */
export function stepping(place, text, done, total) {
  fill(place, el("progress", { ariaLabel: "Progress", max: total, value: done }), el("span", "faint", text));
}

/** @param {string} name @param {Blob} content */
export function download(name, content) {
  const href = URL.createObjectURL(content);
  el("a", { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

/** @param {number} count @param {string} noun */
export function counted(count, noun) {
  return `${count.toLocaleString("en")} ${noun}${count === 1 ? "" : "s"}`;
}
