// The outbox, on every page: forms stand on the phone until they arrive (docs/reference/offline.md).
import { forms, tell } from "./form";
import { goes, isOld, isOwn, isResultAt, type Letter } from "./letter";
import { draw } from "./list";
import { prepare, stand } from "./offline";
import { flush, type Round } from "./send";
import { all, drop } from "./store";
import { writer } from "./view";

const FIRST_PAUSE_MS = 5000;
const LONGEST_PAUSE_MS = 120_000;

const offline = document.querySelector<HTMLElement>("[data-offline]");
let reader = writer;
let pause = FIRST_PAUSE_MS;
let timer = 0;

function show(letters: Letter[]): void {
  draw(letters, reader, again);
  tell(letters);
}

/** One round of sending. While a letter could go and does not, further rounds follow at growing pauses. */
async function send(): Promise<Round> {
  const round = await flush().catch((): Round => ({ letters: [], session: null }));
  reader = round.session?.writer ?? reader;
  window.clearTimeout(timer);
  // Letters of somebody else start no timer: asking again and again would keep this session from ending.
  if (round.letters.some((one) => goes(one, round.session ? reader : one.writer, Date.now()))) {
    timer = window.setTimeout(again, pause);
    pause = Math.min(pause * 2, LONGEST_PAUSE_MS);
  } else pause = FIRST_PAUSE_MS;
  // A form that is about to leave for its slip needs no line about it.
  window.setTimeout(() => document.querySelector("[data-keeping]") || show(round.letters), 50);
  return round;
}

function again(): void {
  void send();
}

/** Whether this page ends a letter: it is the slip or answer, or it holds the refused form with all that was typed. */
function ends(letter: Letter): boolean {
  if (letter.state === "arrived") {
    if (letter.wasAnnounced && location.pathname !== "/outbox") return true;
    return isOld(letter, Date.now() - 30 * 86_400_000) || (isOwn(letter, writer) && isResultAt(letter, new URL(location.href)));
  }

  const keys = Array.from(document.querySelectorAll<HTMLInputElement>("main input[name=form]"), (one) => one.value);
  return letter.state === "refused" && keys.includes(letter.key) && document.querySelector("main .bad-sum[role=alert]") !== null;
}

async function start(): Promise<void> {
  const letters = await all().catch((): Letter[] => []);
  const ended = offline ? [] : letters.filter(ends);
  await Promise.all(ended.map(drop));
  const left = letters.filter((one) => !ended.includes(one));
  show(left);
  if (left.length > 0) again();
}

forms(send);
if (offline) stand(offline);
else prepare().catch(console.warn);
start().catch(console.warn);
window.addEventListener("online", again);
document.addEventListener("visibilitychange", () => document.hidden || again());
