// Motions and their counts. Every result here is provisional: the server judges after all phones are joined.
import type { Desk, Draw } from "./desk";
import type { Motion, Result } from "./fold";
import { button, byId, Form, given, make, refill, same, say, write } from "./form";
import { takingPart } from "./vote";
import { type Choice, PARTS, size, type Tally, uuid, type Weight } from "./wire";

/** The server takes 8 kB a jotting. Only a long dissent in emoji comes near it. */
const BYTES_MAX = 7800;

/** Both an affair and the category of its majority. */
const HAMLET_PROPERTY = "hamlet_property";

function verdict({ over, outcome }: Result): string {
  return over > 0 ? say("kit-say-over", { n: over }) : outcome ? say("kit-say-provisional", { outcome: say(`outcome-${outcome}`) }) : "";
}

/** A motion as it is read back: its wording, then where it stands. */
export function lines(desk: Desk, motion: Motion): string[] {
  const result = desk.room.result(motion, desk.own.door);
  const text = (motion.amends ? say("kit-say-amendment") + say("comma") : "") + desk.room.wording(motion, desk.own.door);
  if (motion.withdrawn || !result) return [text, say(motion.withdrawn ? "motion-state-withdrawn" : "motion-state-put")];
  const { in_favour, against, abstained } = result.tally;
  return [text, say("kit-say-tally", { yes: in_favour[0], no: against[0], abstained: abstained[0] }), verdict(result)].filter(Boolean);
}

/** The list of motions and the form that puts one. */
export function motions(desk: Desk): Draw {
  const { room } = desk;
  const { pack } = room;
  const [form, fold] = [new Form("motion"), byId<HTMLDetailsElement>("putting")];
  let amended: Motion | null = null;
  let drawn = "";
  const begin = (motion: Motion | null): void => {
    amended = motion;
    form.clear();
    form.offer("matter", pack.matters.map(({ id, title }): Choice => [id, title]));
    form.offer("affair", [["", say("field-choose")], ...(pack.affairs ?? [])]);
    form.offer("item", pack.items);
    form.offer("mode", pack.modes);
    form.set({ text: motion ? room.wording(motion, desk.own.door) : "", affair: "", mover: "", seconder: "" });
    // An amendment shares its motion's matter and majority.
    if (motion) for (const name of ["matter", "item"]) form.show(name, false);
    byId("amending").hidden = !motion;
    fold.open = motion !== null || room.motions.size === 0;
    if (motion) form.field("text").focus();
  };
  begin(null);
  fold.ontoggle = () => void (!fold.open && amended && begin(null));

  form.onPress(async () => {
    const [text, mover, seconder] = [form.text("text", 1000, true), form.text("mover", 40), form.text("seconder", 40)];
    if (amended && same(text, room.wording(amended, desk.own.door))) form.wrong("text", say("refusal-motion-unchanged"));

    const affair = form.field("affair").value;
    const needsTwoThirds = affair === HAMLET_PROPERTY;
    const { matter, item } = amended ?? { matter: form.field("matter").value, item: needsTwoThirds ? HAMLET_PROPERTY : form.field("item").value };
    const barred = pack.barred?.[matter]?.[affair];
    if (barred) form.wrong("affair", barred);
    if (!affair && pack.affairs?.length) form.wrong("affair", say("field-choose"));
    if (amended && (needsTwoThirds ? item !== HAMLET_PROPERTY : affair && amended.affair && affair !== amended.affair)) form.wrong("affair", say("refusal-motion-amends-affair"));

    const more = given({ affair, mover, seconder, amends: amended?.id });
    if (form.fine && (await desk.jot([{ what: "motion", motion: uuid(), text, matter, item, mode: form.field("mode").value, ...more }]))) begin(null);
  });

  const row = (motion: Motion): HTMLElement => {
    const [text = "", ...more] = lines(desk, motion);
    const counted = motion.piles.size > 0;
    if (motion.back.size > 0) more.push(say("kit-say-stood-back", { n: motion.back.size }));
    if (counted && motion.mode === "secret") more.push(say("kit-say-piles", { piles: Array.from(motion.piles.keys()).sort().join(" ") }));
    const waits = room.amendments(motion).some((one) => one.piles.size === 0);
    if (waits && !motion.withdrawn) more.push(say("refusal-motion-amendment-first"));
    const count = say(counted && motion.mode !== "secret" ? "count-again" : "count-now");
    const ways = [
      ...(waits ? [] : [Object.assign(make("a", "btn", count), { href: `#count=${motion.id}` })]),
      ...(counted || motion.amends ? [] : [button("btn", say("kit-say-amend"), () => begin(motion))]),
    ];
    return make("li", "", make("p", "raw", make("b", "", text)), ...more.map((line) => make("p", "", line)), make("div", "kit-ways", ...(motion.withdrawn ? [] : ways)));
  };
  return () => {
    const now = `${room.last} ${desk.own.door.join()}`;
    if (now !== drawn) refill(byId("motions"), Array.from(room.motions.values(), row));
    drawn = now;
  };
}

/** The count of one motion, with who stands back. */
export function count(desk: Desk): Draw {
  const { room } = desk;
  const [form, back] = [new Form("count"), new Form("back")];
  const byArea = room.pack.meeting.mode === "area";
  let motion: Motion | undefined;
  const secret = (): boolean => motion?.mode === "secret";
  const pile = (): { pile?: string } => (secret() ? { pile: form.field("pile").value } : {});
  const tally = (read: (name: string, need: boolean) => number): Tally => {
    const part = (name: keyof Tally): Weight => [read(name, name === "in_favour" || name === "against"), read(`${name}_area`, false)];
    return { in_favour: part("in_favour"), against: part("against"), abstained: part("abstained"), invalid: part("invalid") };
  };

  const preview = (): void => {
    let whole = true;
    const typed = tally((name, need) => form.peek(name, need) ?? Number((whole = false)));
    const result = motion && whole ? room.result(motion, desk.own.door, { tally: typed, ...pile() }) : null;
    const [sum] = result ? takingPart(result.tally) : [0];
    const fits = result && result.over === 0 ? say("count-fits", { sum, present: result.most, left: result.most - sum }) : "";
    refill(byId("sum"), result ? [fits, make("b", "sub", verdict(result))] : []);
  };
  const load = (): void => {
    const old = motion?.piles.get(pile().pile ?? "");
    form.clear();
    for (const part of PARTS) {
      const [units, area] = old?.tally[part] ?? [];
      form.set({ [part]: String(units ?? ""), [`${part}_area`]: area ? String(area / 10_000) : "" });
      form.show(part, part !== "invalid" || secret());
      form.show(`${part}_area`, byArea && (part !== "invalid" || secret()));
    }
    form.set({ teller: old?.teller ?? room.tellers[0], scrutineer: old?.scrutineer ?? room.tellers[1], dissent: old?.dissent ?? "" });
  };
  // No letter is preset: two phones would both take A, and the server would compare their piles instead of adding them.
  form.offer("pile", [["", say("field-choose")], ...Array.from("ABCDEFGHIJKLMNOPQRSTUVWXYZ", (letter): Choice => [letter, letter])]);
  form.element.oninput = preview;
  // A new letter keeps what was typed. One that was counted shows its numbers, because saving replaces them.
  form.field("pile").onchange = () => void (motion?.piles.has(form.field("pile").value) && load());

  form.onPress(async () => {
    if (!motion) return;
    const typed = tally((name, need) => form.number(name, need));
    if (byArea) for (const part of PARTS) if ((typed[part][0] === 0) !== (typed[part][1] === 0)) form.wrong(`${part}_area`, say("kit-say-area-alone"));
    const [teller, scrutineer, dissent] = [form.text("teller", 40, true), form.text("scrutineer", 40, true), form.text("dissent", 2000)];
    if (secret() && !form.field("pile").value) form.wrong("pile", say("field-choose"));
    if (same(teller, scrutineer)) form.wrong("scrutineer", say("refusal-motion-same-teller"));
    const saying = { what: "count" as const, motion: motion.id, tally: typed, teller, scrutineer, on_paper: secret(), ...pile(), ...given({ dissent }) };
    if (size(saying) > BYTES_MAX) form.wrong("dissent", say("kit-say-too-long", { n: 1500 }));
    if (form.fine && (await desk.jot([saying]))) location.replace("#votes");
  });
  back.onPress(async () => {
    const unit = back.field("unit").value;
    if (!unit) back.wrong("unit", say("field-choose"));
    else if (motion && (motion.back.has(unit) || (await desk.jot([{ what: "back", motion: motion.id, unit }])))) back.set({ unit: "" });
  });
  byId("withdraw").onclick = async () => {
    if (motion && (await desk.jot([{ what: "withdraw", motion: motion.id }]))) location.replace("#votes");
  };

  return (id, entering) => {
    motion = room.motions.get(id);
    if (!motion || motion.withdrawn) return location.replace("#votes");
    const { piles, back: stood } = motion;
    if (entering) {
      form.show("pile", secret());
      form.field("pile").value = "";
      load();
      // The other door may have marked them, so the list holds everybody: those marked here first.
      const order = [true, false].flatMap((here) => desk.units.filter(([unit]) => room.marks.has(unit) === here));
      back.offer("unit", [["", say("field-choose")], ...order.map(([unit, label, , group]): Choice => [unit, `${label} ${group}`])]);
    }
    write(byId("counted"), room.wording(motion, desk.own.door));
    write(byId("stood"), desk.units.filter(([unit]) => stood.has(unit)).map(([, label]) => label).join(say("comma")));
    byId("standing").hidden = desk.units.length === 0 || piles.size > 0;
    byId("withdraw").hidden = piles.size > 0;
    preview();
  };
}
