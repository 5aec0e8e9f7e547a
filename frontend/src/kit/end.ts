// The end of a meeting: reading back, what is missing, closing, sending, and the lifebelt file.
import type { Desk, Draw } from "./desk";
import { attach } from "./files";
import { byId, Form, make, refill, say, write } from "./form";
import { lines as motionLines } from "./motions";
import { lines as pointLines } from "./points";
import { drop } from "./store";
import { type Saying, unsent } from "./wire";

function missing(desk: Desk): string[] {
  const { room, own } = desk;
  const formal = room.pack.meeting.sort === "formal";
  const untaken = Array.from(room.points.values()).filter((said) => !said.struck && !said.by).length;
  const uncounted = Array.from(room.motions.values()).filter((motion) => !motion.withdrawn && motion.piles.size === 0);
  return [
    room.opened || !(formal || room.pack.meeting.blank) ? "" : say("kit-say-lacks-open"),
    formal && room.short(own.door).some((n) => n > 0) ? say("kit-say-lacks-quorum") : "",
    ...uncounted.map(({ text }) => say("kit-say-lacks-count", { text })),
    !formal && untaken > 0 ? say("kit-say-lacks-taker", { n: untaken }) : "",
    formal && room.sheets === 0 ? say("kit-say-lacks-sheet") : "",
    room.closed ? "" : say("kit-say-lacks-close"),
  ].filter(Boolean);
}

function base64(bytes: ArrayBuffer): Promise<string> {
  return new Promise((done, onerror) => {
    const reader = Object.assign(new FileReader(), { onerror, onload: () => done(String(reader.result).replace(/^.*,/, "")) });
    reader.readAsDataURL(new Blob([bytes]));
  });
}

/** Saves all jottings and unsent files as one JSON file, which the join page takes. The result is its last serial number. */
async function lifebelt(desk: Desk): Promise<number> {
  const own = (await desk.shelf.own()) ?? desk.own;
  const files: Record<string, string> = {};
  for (const { sha256 } of own.files) {
    const bytes = await desk.shelf.file(sha256);
    if (bytes) files[sha256] = await base64(bytes);
  }
  const jottings = (await desk.shelf.after(0)).filter(({ n }) => n <= own.last);
  const file = new Blob([JSON.stringify({ v: 1, kit: own.kit, pass: own.pass, now: Date.now(), last: own.last, jottings, files })], { type: "application/json" });
  const link = Object.assign(make("a", ""), { href: URL.createObjectURL(file), download: `wugong-kit-${own.kit.slice(-8)}-${own.last}.json` });
  document.body.appendChild(link).click();
  link.remove();
  window.setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
  return own.last;
}

/** `shut` says whether the server no longer takes this kit's jottings. */
export function end(desk: Desk, shut: () => boolean): Draw {
  const { room } = desk;
  const { meeting } = room.pack;
  let [drawn, saved] = ["", -1];
  const ends = (id: string, saying: Saying): void => {
    const press = byId<HTMLButtonElement>(id);
    press.onclick = async () => {
      // A blank talk exists only through its opening, and a formal meeting needs its chair. A called talk closes on any phone.
      if (!room.opened && (meeting.blank || (saying.what === "close" && meeting.sort === "formal"))) {
        byId<HTMLDetailsElement>("opening").open = true;
        return byId("o-chair").focus();
      }
      press.disabled = true;
      if ((await desk.jot([saying])) && saying.what === "done") desk.send();
      press.disabled = false;
    };
  };
  ends("agreed", { what: "close", agreed: true });
  ends("not-agreed", { what: "close", agreed: false });
  ends("done", { what: "done" });

  const sheet = new Form("sheet");
  sheet.element.hidden = meeting.sort !== "formal";
  sheet.element.onchange = async () => {
    if (!sheet.field("sheet").value) return;
    const files = new Map<string, ArrayBuffer>();
    sheet.clear();
    const sayings = await attach(desk, sheet, "sheet", null, files);
    if (sayings.length === 0 || (await desk.jot(sayings, files))) sheet.set({ sheet: "" });
  };

  byId("send").onclick = desk.send;
  byId("save").onclick = async () => {
    saved = await lifebelt(desk);
    await desk.refresh();
  };
  byId("drop").onclick = async () => {
    await drop(meeting.id, (own) => own.last === saved);
    location.reload();
  };
  byId<HTMLAnchorElement>("join").href = `/meetings/${meeting.id}/join`;
  byId<HTMLAnchorElement>("meeting").href = `/${meeting.sort === "talk" ? "talks" : "meetings"}/${meeting.id}`;

  return () => {
    const { own } = desk;
    const finished = document.body.classList.contains("finished");
    const now = `${room.last} ${own.door.join()}`;
    // Reading aloud holds on to these elements, so they change only with their content.
    if (now !== drawn && !finished) {
      const said = Array.from(room.points.values()).filter(({ struck }) => !struck).map(pointLines);
      const moved = Array.from(room.motions.values()).filter(({ withdrawn }) => !withdrawn).map((motion) => motionLines(desk, motion));
      const items = [...said, ...moved].map(([text = "", ...more]) => make("li", "", make("p", "raw", text), ...more.map((line) => make("p", "", make("b", "", line)))));
      refill(byId("minutes"), items.length > 0 ? items : [make("li", "kit-none", say("kit-say-nothing"))]);
      const lacks = missing(desk);
      refill(byId("missing"), (lacks.length > 0 ? lacks : [say("kit-say-lacks-nothing")]).map((line) => make("li", "", line)));
      drawn = now;
    }
    const refused = own.files.flatMap(({ refused: why }) => (why === undefined ? [] : [why]));
    refill(byId("refused"), refused.map((why) => make("li", "", say("kit-say-refused", { why }))));
    write(byId("sheets"), room.sheets > 0 ? say("kit-say-photos", { n: room.sheets }) : "");
    byId("done").classList.toggle("go", room.closed);
    const waiting = unsent(own) > refused.length;
    const shown = {
      entered: own.entered,
      ending: !finished,
      closed: room.closed,
      closing: !room.closed,
      send: waiting,
      join: !own.entered && ((finished && !waiting) || saved === own.last),
      resume: finished && !own.entered,
      saving: own.last > 0 && (unsent(own) > 0 || !own.entered),
      drop: saved === own.last && (shut() || refused.length > 0),
    };
    for (const [id, yes] of Object.entries(shown)) byId(id).hidden = !yes;
    byId("meeting").hidden = meeting.blank && !own.entered;
  };
}
