// The kit's page (`templates/decide/kit_shell/shell.html`). It reads only from the phone's storage, so it works the same without a network.
import type { Desk, Draw } from "./desk";
import { door } from "./door";
import { end } from "./end";
import { Room } from "./fold";
import { byId, Form, given, make, refill, say, write } from "./form";
import { count, motions } from "./motions";
import { points } from "./points";
import { prepare, showTicks, test } from "./ready";
import { NETWORK, send, type Sent } from "./send";
import * as store from "./store";
import { sum } from "./vote";
import { type Jotting, type Nameless, type Own, unsent } from "./wire";

/** The wait between a tap and sending, and the longest wait between two tries. */
const SOON_MS = 3000;
const RETRY_MAX_MS = 60_000;
/** A phone says that it is online before its first request gets through, so the waits begin anew from here. */
const RECONNECTED_MS = 500;
/** A write that takes longer is reported as failed. If it completes after all, the warning goes. */
const STUCK_MS = 5000;

/** Keeps one sender running at a time, and tries again while something is unsent. */
function sender(desk: Desk, draw: () => void): { now(): void; soon(): void; reconnect(): void; state(): Sent | "sending" } {
  let [timer, pause, again] = [0, SOON_MS, false];
  let state: Sent | "sending" = "away";
  const later = (ms: number): void => {
    window.clearTimeout(timer);
    timer = window.setTimeout(now, ms);
  };
  const refresh = (): Promise<unknown> => desk.refresh().catch(() => null);
  async function now(): Promise<void> {
    again = state === "sending";
    if (again) return;
    state = "sending";
    if (navigator.onLine) draw();
    const sent = await send(desk.shelf, NETWORK, () => void refresh()).catch((): Sent => "away");
    await store.sweep().catch(() => null);
    state = sent;
    await refresh();
    pause = sent === "sent" ? SOON_MS : Math.min(RETRY_MAX_MS, pause * 2);
    if (again) later(0);
    else if (sent !== "sent" && unsent(desk.own) > 0) later(pause);
  }
  const reconnect = (): void => {
    pause = RECONNECTED_MS;
    void now();
  };

  return { now: () => void now(), soon: () => later(SOON_MS), reconnect, state: () => state };
}

function opening(desk: Desk): void {
  const { meeting, keeper, forms } = desk.room.pack;
  const form = new Form("open");
  const formal = meeting.sort === "formal";
  form.offer("form", meeting.blank ? forms : []);
  form.show("venue", meeting.blank);
  form.show("recorder", formal);
  form.set({ chair: meeting.chair ?? (formal ? "" : keeper), recorder: formal ? (meeting.recorder ?? keeper) : "" });
  form.onPress(async () => {
    const chair = form.text("chair", 40, true);
    const more = given({ recorder: form.text("recorder", 40, formal), venue: form.text("venue", 60), form: form.field("form").value });
    if (form.fine) await desk.jot([{ what: "open", chair, ...more }]);
  });
  byId<HTMLDetailsElement>("opening").open = !formal && desk.room.last === 0;
}

/** The line that stays on top: how many are there, and what is not sent. */
function top(desk: Desk, state: Sent | "sending", offline: boolean): void {
  const { room, own } = desk;
  const { mode } = room.pack.meeting;
  const [units, area] = room.short(own.door);
  const n = unsent(own);
  write(byId("there"), String(mode ? sum([room.attending().there, own.door])[0] : Array.from(room.points.values()).filter((said) => !said.struck).length));
  write(byId("unit"), say(mode ? `kit-say-there-${mode}` : "kit-say-noted"));
  const short = units > 0 ? say("kit-say-short", { n: units }) : area > 0 ? say("kit-say-short-area", { n: Math.ceil(area / 10_000) }) : say("kit-say-enough");
  write(byId("short"), room.pack.needed ? short : "");
  const waiting = state === "shut" ? "kit-say-shut" : state === "sending" && navigator.onLine ? "kit-say-sending" : "kit-say-unsent";
  const lines = [n > 0 ? say(waiting, { n }) : own.last > 0 ? say("kit-say-sent") : offline ? say("kit-say-ready") : "", own.lost ? say("kit-say-lost") : "", offline ? "" : say("kit-say-keep-open")];
  write(byId("unsent"), lines.filter(Boolean).join(say("comma")));
  byId("unsent").dataset.unsent = String(n);
  byId("there").parentElement?.parentElement?.toggleAttribute("hidden", own.entered);
}

async function hold(first: Own, pack: Nameless): Promise<void> {
  const { meeting } = first;
  const [room, shelf] = [new Room(pack), store.shelf(meeting)];
  const tabs = typeof BroadcastChannel === "undefined" ? null : new BroadcastChannel(`wugong.kit:${meeting}`);
  const alarm = (text: string): void => {
    write(byId("alarm"), text);
    byId("alarm").hidden = text === "";
  };
  /** The serial number at which the keeper asked to add more to a finished kit. */
  let resumed = -1;
  let [offline, view] = [true, ""];
  const take = (own: Own | undefined, fresh: Jotting[]): void => {
    if (own?.kit !== first.kit) return location.reload();
    desk.own = own;
    if (own.forget === null) desk.units = [];
    for (const one of fresh) room.take(one);
    draw();
  };
  const desk: Desk = {
    own: first,
    units: await store.names(first).catch(() => []),
    room,
    shelf,
    jot: async (sayings, files = new Map()) => {
      const stuck = window.setTimeout(alarm, STUCK_MS, say("kit-page-paper"));
      const result = await store.jot(meeting, sayings, files, room.last).catch(() => null);
      window.clearTimeout(stuck);
      alarm(result === null ? say("kit-page-paper") : result === "full" ? say("kit-say-full") : "");
      if (result === null || result === "full") return false;
      take(result.own, result.fresh);
      tabs?.postMessage(null);
      post.soon();
      return true;
    },
    refresh: async () => take(...(await Promise.all([shelf.own(), shelf.after(room.last)]))),
    send: () => post.now(),
  };
  for (const one of await shelf.after(0)) room.take(one);

  const post = sender(desk, draw);
  const formal = pack.meeting.sort === "formal";
  const views = new Map<string, Draw>([["points", points(desk)], ["end", end(desk, () => post.state() === "shut")]]);
  if (formal) views.set("door", door(desk)).set("votes", motions(desk)).set("count", count(desk));

  function draw(): void {
    const finished = desk.own.entered || (room.done && resumed !== room.last);
    const [asked = "", what = ""] = location.hash.slice(1).split("=");
    const name = finished ? "end" : views.has(asked) ? asked : formal ? "door" : "points";
    const entering = view !== `${name}=${what}`;
    view = `${name}=${what}`;
    document.body.classList.toggle("finished", finished);
    byId("dock").hidden = finished;
    byId("opening").hidden = room.opened || finished;
    if (entering) {
      document.querySelectorAll<HTMLElement>("[data-view]").forEach((part) => (part.hidden = part.dataset.view !== name));
      byId("dock").querySelectorAll("a").forEach((link) => {
        link.hidden = !views.has(link.hash.slice(1));
        link.setAttribute("aria-current", link.hash === `#${name === "count" ? "votes" : name}` ? "page" : "false");
      });
      byId("search").hidden = true;
      window.scrollTo(0, 0);
    }
    top(desk, post.state(), offline);
    views.get(name)?.(what, entering);
  }

  opening(desk);
  byId("resume").onclick = () => {
    resumed = room.last;
    draw();
  };
  write(byId("title"), first.title);
  document.title = `${first.title} - ${document.title}`;
  byId("away").hidden = true;
  byId("top").hidden = false;
  draw();

  const wake = async (): Promise<void> => {
    if (document.hidden) return;
    post.now();
    // Without the lock the screen goes dark between two households. Browsers before Chrome 84 lack it.
    if (!room.done) navigator.wakeLock?.request("screen").catch(() => null);
    // Another tab may have signed out or taken the kit again.
    const own = await shelf.own();
    if (own && own.taken !== first.taken && formal) return location.reload();
    desk.units = await store.names(own ?? first);
    await desk.refresh();
  };
  const quietly = (act: () => Promise<void>) => (): void => void act().catch((e: unknown) => console.warn(e));
  window.addEventListener("hashchange", draw);
  window.addEventListener("online", post.reconnect);
  document.addEventListener("visibilitychange", quietly(wake));
  if (tabs) tabs.onmessage = quietly(desk.refresh);
  quietly(wake)();

  if (!(await test(first)).offline) await prepare();
  else void prepare();
  const ticks = await test(desk.own);
  offline = ticks.offline;
  // A finished kit has forgotten its names on purpose.
  if (!room.done && !desk.own.entered) showTicks(document.querySelector<HTMLDetailsElement>("[data-ticks]")!, ticks);
  draw();
}

async function start(): Promise<void> {
  byId("plain").hidden = true;
  // A full disk can prevent the sweep, but what is stored must still be shown and sent.
  await store.sweep().catch(() => null);
  const meeting = location.pathname.split("/")[2] ?? "";
  const all = await store.owns();
  const [own, pack] = [all.find((one) => one.meeting === meeting), await store.packOf(meeting)];
  if (own && pack) return hold(own, pack);
  const live = all.filter((one) => !one.entered || unsent(one) > 0);
  refill(byId("kits"), live.map((one) => {
    const title = unsent(one) > 0 ? say("kit-offer-unsent", { title: one.title, n: unsent(one) }) : one.title;
    return make("li", "", Object.assign(make("a", "", make("b", "", title), make("small", "", one.day ?? "")), { href: `/kit/${one.meeting}` }));
  }));
  byId("none").hidden = meeting === "";
  byId("list").hidden = false;
  byId("no-kits").hidden = live.length > 0;
}

start().catch((e: unknown) => {
  console.warn(e);
  byId("broken").hidden = false;
});
