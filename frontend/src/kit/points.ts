// What is said: one field, the microphone, and the list with the newest point first.
import { chair } from "../chair";
import type { Desk, Draw } from "./desk";
import { attach } from "./files";
import type { Said } from "./fold";
import { button, byId, Form, given, make, refill, say } from "./form";
import { type Choice, type Saying, uuid } from "./wire";

const SHOWN = 20;
/** The most points that the server keeps for one meeting. */
const POINTS_MAX = 3000;

/** A point as it is read back: its text, then who takes it by when. */
export function lines(said: Said): string[] {
  const { by, due } = said;
  const day = due && new Date(`${due}T12:00:00`).toLocaleDateString(document.documentElement.lang, { month: "long", day: "numeric" });
  return [said.text || say("kit-say-voice"), ...(by ? [day ? say("kit-say-by-due", { by, due: day }) : say("kit-say-by", { by })] : [])];
}

export function points(desk: Desk): Draw {
  const { room } = desk;
  const form = new Form("point");
  const none: Choice = ["", say("kit-say-none")];
  const matters = room.pack.matters.map(({ id, title }): Choice => [id, title]);
  form.offer("matter", matters.length > 1 ? [none, ...matters] : matters);
  let [shown, last] = [SHOWN, -1];
  let editing: Said | null = null;
  /** What stood in the field when a correction began. */
  let typed = "";
  let addresses: string[] = [];
  const recorder = form.element.querySelector(".field button");
  const record = recorder?.textContent ?? "";
  const kinds = Array.from(form.element.querySelectorAll<HTMLInputElement>("[name=kind]"));

  const edit = (said: Said | null): void => {
    if (said && !editing) typed = form.field("text").value;
    form.clear();
    form.set({ text: said?.text ?? (editing ? typed : ""), by: said?.by ?? "", due: said?.due ?? "", voice: "", photo: "" });
    if (said) form.set({ matter: said.matter ?? "", motion: said.motion ?? "" });
    if (recorder) recorder.textContent = record;
    for (const kind of kinds) kind.checked = kind.value === (said?.became ?? "");
    editing = said;
    byId("point-save").hidden = said !== null;
    byId("point-change").hidden = said === null;
    byId<HTMLDetailsElement>("point-more").open = said !== null;
    window.scrollTo(0, 0);
    form.field("text").focus({ preventScroll: true });
  };
  byId("point-keep").onclick = () => edit(null);

  form.onPress(async () => {
    const point = editing?.point ?? uuid();
    const spoken = Boolean(form.field("voice").value) || editing?.files.some(({ kind }) => kind === "voice") === true;
    const [text, by, due] = [form.text("text", 500, !spoken), form.text("by", 40), form.field("due")];
    if (!editing && Array.from(room.points.values()).filter(({ struck }) => !struck).length >= POINTS_MAX) form.wrong("text", say("kit-say-full"));
    if (due.validity.badInput || !/^(20\d\d-\d\d-\d\d)?$/.test(due.value)) form.wrong("due", say("field-day"));
    else if (due.value && due.value < (room.pack.meeting.day ?? "")) form.wrong("due", say("kit-say-due-early"));
    const kind = kinds.find(({ checked }) => checked)?.value ?? "";
    if (due.value && !by) form.wrong("by", say("point-due-needs-who"));
    else if (kind === "promise") form.text("by", 40, true);
    const files = new Map<string, ArrayBuffer>();
    const attached = [...(await attach(desk, form, "voice", point, files)), ...(await attach(desk, form, "photo", point, files))];
    const about = given({ became: kind === "promise" ? "" : kind, by, due: due.value, matter: form.field("matter").value, motion: form.field("motion").value });
    if (form.fine && (await desk.jot([{ what: "point", point, text, ...about }, ...attached], files))) edit(null);
  });

  /** Recordings and photos can be checked until they have arrived. */
  const media = async (said: Said, into: HTMLElement): Promise<void> => {
    for (const { kind, sha256 } of said.files) {
      const bytes = await desk.shelf.file(sha256);
      if (!bytes || !into.isConnected) continue;
      const src = URL.createObjectURL(new Blob([bytes]));
      addresses.push(src);
      into.append(kind === "voice" ? Object.assign(make("audio", ""), { src, controls: true, preload: "none" }) : Object.assign(make("img", "photo"), { src, alt: said.text }));
    }
  };

  const row = (said: Said): HTMLElement => {
    const { number, struck, files, ...point } = said;
    const [text = "", ...more] = lines(said);
    if (said.became) more.push(kinds.find(({ value }) => value === said.became)?.parentElement?.textContent ?? "");
    const photos = files.filter(({ kind }) => kind === "photo").length;
    if (said.text && photos < files.length) more.push(say("kit-say-voice"));
    if (photos > 0) more.push(say("kit-say-photos", { n: photos }));
    const note = (saying: Saying) => (): void => void desk.jot([saying]);
    const ways = struck
      ? [button("btn", say("kit-say-restore"), note({ what: "point", ...point }))]
      : [button("btn", say("kit-say-correct"), () => edit(said)), button("btn", say("kit-say-strike"), note({ what: "strike", point: said.point }))];
    const shelf = make("div", "");
    if (!struck && files.length > 0) media(said, shelf).catch(() => null);
    return make("li", "", make("p", "raw", make("b", "", `${number}. `), struck ? make("s", "", text) : text), ...more.map((line) => make("p", "", line)), shelf, make("div", "kit-ways", ...ways));
  };

  const draw: Draw = (_, entering) => {
    if (entering) {
      const motions = Array.from(room.motions.values()).filter((motion) => !motion.withdrawn);
      form.offer("motion", [none, ...motions.map(({ id, text }): Choice => [id, Array.from(text).slice(0, 30).join("")])]);
    }
    // The sender draws the page too. A list that is rebuilt under the thumb would lose the tap.
    if (last === room.last) return;
    last = room.last;
    addresses.forEach((address) => URL.revokeObjectURL(address));
    addresses = [];
    refill(byId("said"), Array.from(room.points.values()).slice(-shown).reverse().map(row));
    byId("more-said").hidden = room.points.size <= shown;
  };
  byId("more-said").onclick = () => {
    [shown, last] = [shown + 5 * SHOWN, -1];
    draw("", false);
  };
  const card = document.querySelector<HTMLElement>("[data-chair]");
  const groups = Array.from(new Set(desk.units.map((unit) => unit[3]).filter(Boolean)));
  if (card && groups.length > 1) chair(card, groups);
  return draw;
}
