// Reads server-sent events from a response. EventSource can neither send a header nor report a status.

/**
 * Passes each event to the listener, and resolves with whether the server has ended the stream in order.
 *
 * @param {Response} response
 * @param {(type: string, data: any) => void} listener the type is empty for a member event
 */
export async function readEvents(response, listener) {
  const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
  let rest = "";
  for (;;) {
    const chunk = await reader?.read().catch(() => null);
    if (!chunk || chunk.done) {
      return Boolean(chunk);
    }
    const blocks = (rest + chunk.value).split("\n\n");
    rest = blocks.pop() ?? "";
    for (const block of blocks) {
      const lines = block.split("\n");
      const field = (/** @type {string} */ prefix) => lines.find((line) => line.startsWith(prefix))?.slice(prefix.length) ?? "";
      if (field("data: ")) {
        listener(field("event: "), JSON.parse(field("data: ")));
      }
    }
  }
}
