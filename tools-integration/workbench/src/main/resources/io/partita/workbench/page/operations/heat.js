/** A heat map: a row for each thing, time from left to right, and the colour for its share of the highest figure. */
import { el } from "../common/dom.js";

const SAMPLES = 60;
const ROWS = 16;

export class HeatMap {
  /** @type {{time: string, figures: Map<string, number>}[]} */
  #samples = [];

  /** @param {Map<string, number>} figures */
  add(figures) {
    this.#samples = [...this.#samples, { time: new Date().toLocaleTimeString(), figures }].slice(-SAMPLES);
  }

  /** The hottest rows; null while all are cold. @param {string} unit */
  element(unit) {
    /** @type {Map<string, number>} */
    const peaks = new Map();
    this.#samples.forEach(({ figures }) => figures.forEach((figure, name) => peaks.set(name, Math.max(figure, peaks.get(name) ?? 0))));
    const hottest = [...peaks]
      .filter(([, peak]) => peak > 0)
      .sort((a, b) => b[1] - a[1])
      .slice(0, ROWS);
    if (hottest.length === 0) {
      return null;
    }
    const top = hottest[0][1];
    const cells = (/** @type {string} */ name) =>
      Array.from({ length: SAMPLES }, (_, i) => {
        const sample = this.#samples[i - SAMPLES + this.#samples.length];
        const figure = sample?.figures.get(name) ?? 0;
        const cell = el("span", { title: sample ? `${sample.time}: ${figure.toLocaleString("en")} ${unit}` : "" });
        cell.style.setProperty("--heat", String(Math.sqrt(figure / top)));
        return cell;
      });
    const rows = hottest.flatMap(([name, peak]) => [
      el("code", { title: name }, name),
      el("div", { className: "cells", role: "img", ariaLabel: `at most ${peak} ${unit}` }, cells(name)),
    ]);
    return el(
      "div",
      "heat",
      rows,
      el("span"),
      el("div", "row faint", el("span", "spread", `The strongest colour is ${top.toLocaleString("en")} ${unit}`), "now"),
    );
  }
}
