// Who did what over HTTP, as sentences for the story.
import { get } from "./feed.js";
import { askSession, session } from "./session.js";

/** What somebody did, and what somebody wanted to do; what it was about follows. */
const WORDS = {
  join: ["made this peer join ", "make this peer join "],
  leave: ["made this peer leave the group", "make this peer leave the group"],
  rejoin: ["made this peer come back to its group", "make this peer come back to its group"],
  away: ["announced a maintenance of this peer, or its end", "announce a maintenance of this peer, or its end"],
  tags: ["changed the tags of this peer", "change the tags of this peer"],
  everywhere: ["waited until all members had the news of this peer", "wait until all members have the news of this peer"],
  event: ["sent the event ", "send the event "],
  query: ["asked the group ", "ask the group "],
  "force-leave": ["said that this member has left for good: ", "say that this member has left for good: "],
  recover: ["requested a recovery from quorum loss", "recover from quorum loss"],
  "raft.recover": ["started a recovery", "start a recovery"],
  "state/set": ["wrote the key ", "write the key "],
  "state/delete": ["deleted the key ", "delete the key "],
  keys: ["read the keys of the group", "read the keys of the group"],
  "keys/list": ["read the keys of the group", "read the keys of the group"],
  "keys/install": ["gave the group another key", "give the group another key"],
  "keys/use": ["made the group use another key", "make the group use another key"],
  "keys/remove": ["took a key from the group", "take a key from the group"],
  login: ["logged in", "log in"],
  logout: ["logged out", "log out"],
};
const ENDS = { partial: "but it succeeded only in part", refused: "and was refused", failed: "but it failed", unknown: "and did not wait for the outcome" };
const ONLY_SEEN = ["login", "logout", "keys", "keys/list", "query", "everywhere"];

const whoOf = ({ user, from, action }) => action === "raft.recover" ? ["Member ", [from]] : user === "local" ? ["Somebody on this machine"] : user === "owner" ? ["The user who runs this peer"]
  : [...user ? [[user]] : ["Somebody"], ` from ${from}`];

/** Names stand in lists, as in all sentences of the story. */
function sentenceOf(entry) {
  const { action, about, outcome } = entry;
  const [done, wanted] = WORDS[action] ?? [`did ${action} `, `do ${action} `];
  const what = about ? [[about]] : [];
  return outcome === "done" ? [...whoOf(entry), ` ${done}`, ...what] : [...whoOf(entry), ` wanted to ${wanted}`, ...what, `, ${ENDS[outcome]}`];
}

/** An event for the story; what changed nothing is never told as a cause. */
const noticeOf = (entry) => ({
  at: entry.at, type: entry.outcome === "done" ? "action" : "no-action", member: { name: entry.about ?? entry.action },
  sentence: sentenceOf(entry), changed: entry.outcome === "done" && !ONLY_SEEN.includes(entry.action),
});

/** Only whoever may act is told who has acted. */
export async function actionsOf(from, until) {
  session.known || await askSession();
  if (!session.allowed && !["operator", "admin"].includes(session.role)) {
    return [];
  }
  const { entries } = await get(`audit?from=${Math.floor(from)}&until=${Math.ceil(until)}`).catch(() => ({ entries: [] }));
  return entries.filter(({ action }) => action !== "raft.recovered").map(noticeOf);
}

/** The stored recoveries from quorum loss, which every reader may see. */
export async function recoveriesOf(from, until) {
  const { entries } = await get(`recoveries?from=${Math.floor(from)}&until=${Math.ceil(until)}`).catch(() => ({ entries: [] }));
  return entries.map((entry) => ({ at: entry.at, type: "recovery", member: { name: entry.from }, message: entry.about }));
}
