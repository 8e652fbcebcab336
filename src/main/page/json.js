// JSON whose numbers keep their digits. A JavaScript number would round 9007199254740993, and shorten 1.10.

/**
 * Parses an application's value. A number that JavaScript would write differently becomes an object for which
 * `JSON.stringify` writes the original text. Such an object supports neither arithmetic nor `String`.
 *
 * @param {string} text
 * @returns {any}
 */
export const parseExactly = (text) => JSON.parse(text, (_, value, { source }) =>
  typeof value === "number" && String(value) !== source ? JSON.rawJSON(source) : value);

/**
 * Returns the JSON value that a user has typed, or else the text. The commit 12e4567 is text, because the server rejects such a large number.
 *
 * @param {string} text
 * @returns {unknown}
 */
export function valueOrText(text) {
  try {
    let overflows = false;
    JSON.parse(text, (_, value, { source }) => { overflows ||= typeof value === "number" && !Number.isFinite(value) && /[.e]/i.test(source); });
    return overflows ? text : parseExactly(text);
  } catch {
    return text;
  }
}
