/** A heat map: a row for each part of a group, time from left to right, and the colour for its figure. */
import { el } from "../common/dom.js";

const SAMPLES = 60;
const GROUPS = 6;
const ROWS = 16;

/** The strongest colour stands for at least the units that a partition can write in a second, so that an idle table looks cold. */
const LOWEST_TOP = 1000;

/** Any use at all can be told from none. */
const FAINTEST = 0.08;

/** @typedef {{group: string, part: string, figure: number}} Reading */

export class HeatMap {
  /** @type {{time: string, groups: Map<string, Map<string, number>>}[]} */
  #samples = [];

  /** @param {Reading[]} readings */
  add(readings) {
    /** @type {Map<string, Map<string, number>>} */
    const groups = new Map();
    readings.forEach(({ group, part, figure }) => groups.set(group, (groups.get(group) ?? new Map()).set(part, figure)));
    this.#samples = [...this.#samples, { time: new Date().toLocaleTimeString(), groups }].slice(-SAMPLES);
  }

  /** @param {string} group @param {string[]} parts */
  #figures(group, parts) {
    return this.#samples.map(({ groups }) => Math.max(...parts.map((part) => groups.get(group)?.get(part) ?? 0)));
  }

  /** The hottest groups with all their parts, also the cold ones; null while all are cold. @param {string} unit */
  element(unit) {
    const hottest = [...(this.#samples.at(-1)?.groups ?? [])]
      .map(([group, parts]) => ({ group, parts: [...parts.keys()], peak: Math.max(...this.#figures(group, [...parts.keys()])) }))
      .filter(({ peak }) => peak > 0)
      .sort((a, b) => b.peak - a.peak)
      .slice(0, GROUPS);
    if (hottest.length === 0) {
      return null;
    }
    const top = Math.max(LOWEST_TOP, hottest[0].peak);
    const rows = hottest
      .sort((a, b) => a.group.localeCompare(b.group))
      .flatMap(({ group, parts }) => [
        el("code", { className: "group", title: group }, group),
        ...neighbours(parts).flatMap((some) => this.#row(group, some, top, unit)),
      ]);
    return el(
      "div",
      "heat",
      rows,
      el("span"),
      el("div", "row faint", el("span", "spread", `The strongest colour is ${top.toLocaleString("en")} ${unit}`), "now"),
    );
  }

  /** @param {string} group @param {string[]} parts @param {number} top @param {string} unit */
  #row(group, parts, top, unit) {
    const figures = this.#figures(group, parts);
    const name = parts.length === 1 ? parts[0] : `${parts[0]} and ${parts.length - 1} more`;
    const cells = Array.from({ length: SAMPLES }, (_, i) => {
      const at = i - SAMPLES + figures.length;
      const cell = el("span", { title: at < 0 ? "" : `${this.#samples[at].time}: ${figures[at].toLocaleString("en")} ${unit}` });
      cell.style.setProperty("--heat", String(figures[at] > 0 ? Math.max(FAINTEST, Math.sqrt(figures[at] / top)) : 0));
      return cell;
    });
    return [
      el("span", "faint", name),
      el("div", { className: "cells", role: "img", ariaLabel: `${name}: at most ${Math.max(...figures)} ${unit}` }, cells),
    ];
  }
}

/** Neighbours share a row if a group has many parts, and the row shows the hottest of them. @param {string[]} parts */
function neighbours(parts) {
  const size = Math.ceil(parts.length / ROWS);
  return Array.from({ length: Math.ceil(parts.length / size) }, (_, i) => parts.slice(i * size, (i + 1) * size));
}
