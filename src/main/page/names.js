// Names as their owners write them: isolated, so that a name written from the right does not turn what
// stands beside it, and long ones shortened around the part that distinguishes them from other members.
import { computed, h } from "./lib/vue.js";
import { members } from "./cluster.js";

const WHOLE = 12; // letters that fit everywhere
const TAIL = 9;
const MIDDLE = 7; // as wide as the tail, with its second ellipsis
const AHEAD = 5; // from the first difference on: the random part of a pod name
const SHORTEST_START = 3; // an ellipsis would save nothing
const WORD = /[\p{L}\p{N}]/u;
const PLAIN = /^[ -~]*$/;
const WIDE = /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\uff01-\uff60]|\p{Extended_Pictographic}/u;
const INVISIBLE = /[\p{Cc}\p{Zl}\p{Zp}\u202a-\u202e\u2066-\u2069]/gu;
const segmenter = Intl.Segmenter ? new Intl.Segmenter() : null;

/**
 * Shows control characters as escapes: a direction override would reverse the rest of the text.
 *
 * @param {string} text
 */
export const visible = (text) => text.replace(INVISIBLE, (control) => `\\u${control.charCodeAt(0).toString(16).padStart(4, "0")}`);

/**
 * Tags as `key=value`.
 *
 * @param {Record<string, string>} tags
 */
export const tagsText = (tags) => visible(Object.entries(tags).map(([key, value]) => `${key}=${value}`).join(", "));

/**
 * As people see them: several characters may be one.
 *
 * @param {string} name
 */
const lettersOf = (name) => PLAIN.test(name) || !segmenter ? Array.from(name) : Array.from(segmenter.segment(name), ({ segment }) => segment);

/** @param {string} letter */
const widthOf = (letter) => WIDE.test(letter) ? 2 : 1;

/**
 * The index from which the letters before `end` fit into a width.
 *
 * @param {string[]} letters
 * @param {number} end
 * @param {number} width
 */
function fitFrom(letters, end, width) {
  let from = end;
  for (let left = width; from > 0 && widthOf(letters[from - 1]) <= left; from -= 1) {
    left -= widthOf(letters[from - 1]);
  }
  return from;
}

/** @param {string[]} letters */
const tailOf = (letters) => letters.slice(fitFrom(letters, letters.length, TAIL)).join("");

/** Stays the same array while only states and tags change, so that names are not rendered again. */
const memberNames = computed((/** @type {string[] | undefined} */ before) =>
  before?.length === members.value.size && before.every((name) => members.value.has(name)) ? before : [...members.value.keys()]);

/** The sorted names of the members, by their tails. */
const byTail = computed(() => {
  const groups = /** @type {Map<string, string[]>} */ (new Map());
  for (const name of memberNames.value.map(visible).sort()) {
    const tail = tailOf(lettersOf(name));
    const group = groups.get(tail) ?? [];
    group.push(name);
    groups.set(tail, group);
  }
  return groups;
});

/**
 * The names before and after this one, which share the longest start with it.
 *
 * @param {string} name
 * @param {string[]} sorted
 */
function neighbors(name, sorted) {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    [low, high] = sorted[middle] < name ? [middle + 1, high] : [low, middle];
  }
  return [sorted[low - 1], sorted[sorted[low] === name ? low + 1 : low]].filter(Boolean);
}

/**
 * The range that stays visible: the tail or, if other members have the same one, the word that differs from theirs.
 *
 * @param {string[]} letters
 */
function keptOf(letters) {
  const tail = fitFrom(letters, letters.length, TAIL);
  const differs = Math.max(-1, ...neighbors(letters.join(""), byTail.value.get(tailOf(letters)) ?? [])
    .map(lettersOf).map((other) => letters.findIndex((letter, i) => letter !== other[i])));
  if (differs < 0 || differs > tail) {
    return [tail, letters.length];
  }
  let to = differs + 1;
  while (WORD.test(letters[to - 1]) && WORD.test(letters[to] ?? "") && fitFrom(letters, to + 1, AHEAD) <= differs) {
    to += 1;
  }
  const earliest = fitFrom(letters, to, MIDDLE);
  const word = letters.findIndex((_, i) => i >= earliest && i <= differs && !WORD.test(letters[i - 1] ?? ""));
  const from = word < 0 ? earliest : word;
  return [from < SHORTEST_START ? 0 : from, to];
}

/** @param {{ name: string }} props */
export function Name(props) {
  const name = visible(props.name);
  const letters = lettersOf(name);
  if (fitFrom(letters, letters.length, WHOLE) === 0) {
    return h("bdi", { class: "id" }, name);
  }
  const [from, to] = keptOf(letters);
  const [start, kept, rest] = [letters.slice(0, from), letters.slice(from, to), letters.slice(to)].map((part) => part.join(""));
  return h("bdi", { class: ["id cut", { twice: rest }], title: name, "data-start": start, "data-kept": kept }, [
    h("span", { class: "start" }, start),
    h("span", { class: "end" }, kept + rest),
    rest ? h("span", { class: "rest", "data-rest": rest }) : null,
  ]);
}
Name.props = ["name"];

/** Some browsers copy positioned boxes as separate lines, so the parts are inline while they are copied. */
addEventListener("copy", () => {
  document.body.classList.add("copying");
  requestAnimationFrame(() => document.body.classList.remove("copying"));
});
