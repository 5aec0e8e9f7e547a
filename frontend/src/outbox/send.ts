import { type Content, goes, isOld, isOwn, type Letter, verdict } from "./letter";
import { all, contentOf, settle } from "./store";

/** The answer of `/outbox/writer`. */
export interface Session {
  writer: string;
  csrf: string;
  /** The slip or answer of the letter that was asked about, if it has arrived. */
  arrived?: string | null;
}

/** What a round of sending leaves: every letter, and the session if the server was reached. */
export interface Round {
  letters: Letter[];
  session: Session | null;
}

const ASK_MS = 15_000;
/** As long as the server waits for a request. */
const SEND_MS = 300_000;

async function patiently<T>(ms: number, act: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const abort = new AbortController();
  const timer = window.setTimeout(() => abort.abort(), ms);
  return act(abort.signal).finally(() => window.clearTimeout(timer));
}

/** Who is signed in now; null if our server does not answer. */
export async function ask(about?: Letter): Promise<Session | null> {
  const headers: Record<string, string> = about ? { "X-Outbox-Key": `${about.key} ${about.action}` } : {};
  const said = await patiently(ASK_MS, async (signal) => {
    return (await (await fetch("/outbox/writer", { signal, headers, credentials: "same-origin" })).json()) as Partial<Session> | null;
  }).catch(() => null);
  return typeof said?.writer === "string" && typeof said.csrf === "string" ? (said as Session) : null;
}

/** Multipart only where a file needs it: Safari has sent empty multipart bodies. */
function bodyOf(content: Content): FormData | URLSearchParams {
  if (content.every(([, value]) => typeof value === "string")) return new URLSearchParams(content as [string, string][]);
  const body = new FormData();
  for (const [name, value] of content) {
    if (typeof value === "string") body.append(name, value);
    else body.append(name, new Blob([value.bytes], { type: value.type }), value.name);
  }
  return body;
}

/** The sentences with which a page refuses a form. */
function reason(html: string): string {
  const page = new DOMParser().parseFromString(html, "text/html");
  const said = Array.from(page.querySelectorAll(".bad-sum li"), (one) => one.textContent);
  return (said.join(" ") || page.querySelector("main .lead, main h1")?.textContent || "").trim().slice(0, 500);
}

/** The result of a letter that names staff. The server asks who shall read it, and no copy may stay on the phone. */
export const ASKS_READER = "?";

/** The letters whose writers still wait at the form, and can answer a question of the server. */
export const watched = new Set<string>();

/** Sends one letter and returns it with what came of it. Rejects if the connection breaks. */
async function send(letter: Letter, content: Content, session: Session): Promise<Letter> {
  const mark = `${letter.id};${letter.writer}`;
  // A visitor's letter must not get the name of somebody who has signed in since.
  const own = letter.writer === session.writer;
  const body = bodyOf([["form", letter.key], ["csrf", own ? session.csrf : ""], ...content]);
  return patiently(SEND_MS, async (signal): Promise<Letter> => {
    const credentials = own ? "same-origin" : "omit";
    const headers: Record<string, string> = { "X-Outbox": mark };
    if (watched.has(letter.id)) headers["X-Outbox-Watched"] = "1";
    const answer = await fetch(letter.action, { method: "POST", body, signal, credentials, redirect: "manual", headers });
    const state = verdict(answer.status, answer.headers.get("X-Outbox") === mark);
    if (state === "arrived") return { ...letter, state, result: answer.headers.get("Location") ?? "/" };
    if (state === "waiting") return letter;
    const html = await answer.text();
    const result = watched.has(letter.id) && html.includes('name="asked" value="staff"') ? ASKS_READER : reason(html);
    // If the session changed under the request, the refusal is not about the letter.
    const now = await ask();
    return now?.csrf === session.csrf && now.writer === session.writer ? { ...letter, state, result } : letter;
  });
}

async function round(): Promise<Round> {
  const letters = await all();
  const waits = letters.some((one) => one.state === "waiting" && !isOld(one, Date.now()));
  const session = waits ? await ask() : null;
  if (!session) return { letters, session };
  try {
    for (const [at, letter] of letters.entries()) {
      // A helper's consent ends when the letter arrives. Sending it again would be refused, or use up the next consent.
      if (letter.state === "waiting" && letter.writer.includes("+") && isOwn(letter, session.writer)) {
        const known = await ask(letter);
        if (known?.arrived) await settle((letters[at] = { ...letter, state: "arrived", result: known.arrived }));
        if (!known || known.arrived) continue;
      }
      const content = goes(letter, session.writer, Date.now()) && (await contentOf(letter));
      if (!content) continue;
      const after = await send(letter, content, session).catch(() => null);
      // One letter that is too heavy for this line must not hold back the others.
      if (!after && (await ask())) continue;
      if (!after) break;
      letters[at] = after;
      if (after.state !== "waiting") await settle(after);
    }
  } catch {
    // The phone's storage failed. The rest wait for the next round.
  }
  return { letters, session };
}

let last: Promise<unknown> = Promise.resolve();

/** Sends what waits, oldest first. Rounds of one page run in turn. Two tabs may both send a letter; its key makes that harmless. */
export function flush(): Promise<Round> {
  const next = last.then(round);
  last = next.catch(() => null);
  return next;
}
