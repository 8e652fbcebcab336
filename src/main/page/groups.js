// @ts-nocheck
// Members by the value of one of their tags: the same grouping for the map and for the matrix.
import { computed } from "./lib/vue.js";
import { members } from "./cluster.js";
import { filter, tagOf } from "./filter.js";

export const ROUND_TRIPS = "~rtt"; // no tag: placed by distance
export const PLACES = ["zone", "az", "rack", "dc", "datacenter", "region"];
const USUAL = [...PLACES, "role"];
export const collator = new Intl.Collator(undefined, { numeric: true });

/** A tag may come without a name: nothing is grouped by it. */
const namesOf = (member) => Object.keys(member.tags ?? {}).filter(Boolean);

export const tagKeys = computed(() => {
  const keys = new Set();
  for (const member of members.value.values()) {
    namesOf(member).forEach((key) => keys.add(key));
  }
  return [...keys].sort();
});

/** The tags that most members have, those that mean a place or a role first. */
export const commonTags = computed(() => {
  const counts = new Map();
  for (const member of members.value.values()) {
    namesOf(member).forEach((key) => counts.set(key, (counts.get(key) ?? 0) + 1));
  }
  const place = (key) => USUAL.includes(key) ? USUAL.indexOf(key) : USUAL.length;
  return [...counts.keys()].filter((key) => 2 * counts.get(key) >= members.value.size)
    .sort((a, b) => place(a) - place(b) || counts.get(b) - counts.get(a) || collator.compare(a, b));
});

/**
 * Tags that explain why just these were lost: of `{ key, values, whole }` those of which nobody is left first, then what few
 * of all members have.
 */
export const explanations = (lost, all) => lost.length < 2 ? [] : commonTags.value.map((key) => {
  const values = [...new Set(lost.map((member) => tagOf(member, key)))].sort();
  const alike = all.filter((member) => values.includes(tagOf(member, key))).length;
  return { key, values, alike, whole: alike === lost.length };
}).filter(({ values, alike, whole }) => whole ? alike < all.length && 2 * values.length <= lost.length
  : values.length === 1 && 2 * alike <= all.length).sort((a, b) => b.whole - a.whole);

/** The chosen tag, or what most people mean by a place. */
export const groupKey = computed(() => {
  if (tagKeys.value.includes(filter.by)) {
    return filter.by;
  }
  return USUAL.find((key) => tagKeys.value.includes(key)) ?? tagKeys.value[0] ?? "";
});

export const groupOf = (member) => tagOf(member, groupKey.value) ?? "";

/** Both by group, then by name. */
export const byGroup = (a, b) => collator.compare(groupOf(a), groupOf(b)) || collator.compare(a.name, b.name);

/** `[{ group, members }]`, those without the tag last. */
export function grouped(list) {
  const groups = new Map();
  for (const member of [...list].sort(byGroup)) {
    const group = groupOf(member);
    if (!groups.has(group)) {
      groups.set(group, []);
    }
    groups.get(group).push(member);
  }
  return [...groups].map(([group, of]) => ({ group, members: of })).sort((a, b) => !a.group - !b.group);
}
