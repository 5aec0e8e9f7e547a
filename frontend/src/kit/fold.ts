// The meeting as this phone knows it: the pack with the phone's jottings applied in order. The later jotting counts.
import { type Attending, judge, type Outcome, sum, takingPart, total } from "./vote";
import type { Count, Jotting, Nameless, Point, Tally, Weight, Wording } from "./wire";

export interface Mark {
  who: string | null;
  mandate: boolean;
  online: boolean;
  left: boolean;
  /** False for a mark that was made on the usual pages. */
  own: boolean;
}

export interface Said extends Point {
  /** Its place among the points, from 1. */
  number: number;
  struck: boolean;
  files: { kind: string; sha256: string }[];
}

export interface Motion extends Wording {
  id: string;
  withdrawn: boolean;
  back: Set<string>;
  /** The last count of each pile. A show of hands is the pile "". */
  piles: Map<string, Count>;
  /** Who came and who was there at the vote. */
  at: Pick<Attending, "came" | "there"> | null;
}

/** `over` is by how many the votes exceed those who could vote. Then there is no outcome. */
export interface Result {
  tally: Tally;
  most: number;
  over: number;
  outcome: Outcome | null;
}

export class Room {
  /** The serial number of the last jotting applied. */
  last = 0;
  opened: boolean;
  closed = false;
  done = false;
  sheets = 0;
  tellers: [teller: string, scrutineer: string];
  readonly files = new Set<string>();
  readonly marks = new Map<string, Mark>();
  readonly points = new Map<string, Said>();
  readonly motions = new Map<string, Motion>();
  readonly observers = new Set<string>();
  private readonly before: Map<string, string | null>;

  constructor(readonly pack: Nameless) {
    this.opened = pack.meeting.open;
    this.tellers = [pack.meeting.teller ?? "", pack.meeting.scrutineer ?? ""];
    this.before = new Map(pack.came);
    for (const unit of this.before.keys()) this.unmark(unit);
    for (const motion of pack.motions) this.put(motion.id, motion);
  }

  /** Applies a jotting. One that was applied already changes nothing. */
  take(one: Jotting): void {
    if (one.n <= this.last) return;
    this.last = one.n;
    this.done = one.what === "done";
    const motion = "motion" in one && one.motion ? this.motions.get(one.motion) : undefined;
    switch (one.what) {
      case "open":
        this.opened = true;
        break;
      case "came":
        this.marks.set(one.unit, { who: one.who, mandate: one.mandate === true, online: one.online === true, left: false, own: true });
        break;
      case "left": {
        const mark = this.marks.get(one.unit);
        if (mark) this.marks.set(one.unit, { ...mark, left: true, own: true });
        break;
      }
      case "mistaken":
        // The phone's own mark goes first. Without one, the mark of the usual pages goes.
        if (!this.marks.get(one.unit)?.own) this.before.delete(one.unit);
        this.unmark(one.unit);
        break;
      case "point": {
        const old = this.points.get(one.point);
        const { v: _v, id: _id, n: _n, at: _at, what: _what, ...point } = one;
        this.points.set(one.point, { ...point, number: old?.number ?? this.points.size + 1, struck: false, files: old?.files ?? [] });
        break;
      }
      case "strike": {
        const said = this.points.get(one.point);
        if (said) said.struck = true;
        break;
      }
      case "observer":
        this.observers.add(one.text);
        break;
      case "motion":
        this.put(one.motion, one);
        break;
      case "withdraw":
        if (motion) motion.withdrawn = true;
        break;
      case "back":
        motion?.back.add(one.unit);
        break;
      case "count":
        motion?.piles.set(one.pile ?? "", one);
        // A correction keeps the time of the vote.
        if (motion) motion.at ??= this.attending();
        this.tellers = [one.teller, one.scrutineer];
        break;
      case "file": {
        const said = this.points.get(one.of ?? "");
        this.files.add(one.sha256);
        if (one.kind === "sheet") this.sheets += 1;
        // A point has one recording and one photo. A later one replaces it.
        if (said) said.files = [...said.files.filter(({ kind }) => kind !== one.kind), { kind: one.kind, sha256: one.sha256 }];
        break;
      }
      case "close":
        this.closed = true;
        break;
      case "done":
    }
  }

  attending(): Pick<Attending, "came" | "there"> {
    const came: Weight = [0, 0];
    const there: Weight = [0, 0];
    for (const [unit, mark] of this.marks) {
      for (const weight of mark.left ? [came] : [came, there]) {
        weight[0] += 1;
        weight[1] += this.pack.areas[unit] ?? 0;
      }
    }
    return { came, there };
  }

  /** How many and how much area the quorum still lacks, with those of the other `door`. */
  short(door: Weight): Weight {
    const have = sum([this.attending().there, door]);
    const needed: Weight = this.pack.needed ?? [0, 0];
    return [Math.max(0, needed[0] - have[0]), Math.max(0, needed[1] - have[1])];
  }

  /** What a motion's counts come to; null before the first. `typed` is a count that is not noted yet. */
  result(motion: Motion, door: Weight, typed?: Pick<Count, "pile" | "tally">): Result | null {
    const piles = new Map<string, Pick<Count, "tally">>(motion.piles);
    if (typed) piles.set(typed.pile ?? "", typed);
    if (piles.size === 0) return null;
    const tally = total(Array.from(piles.values(), (pile) => pile.tally));
    const back = Array.from(motion.back).filter((unit) => !this.marks.get(unit)?.left).length;
    // If the door was slower than the hands, the later marks count.
    const at = motion.at && takingPart(tally)[0] <= motion.at.there[0] + door[0] - back ? motion.at : this.attending();
    const [came, there] = [sum([at.came, door]), sum([at.there, door])];
    const most = Math.max(0, there[0] - back);
    const over = Math.max(0, takingPart(tally)[0] - most);
    const { roll, needed, quorum, decisions } = this.pack;
    const decision = decisions[motion.item];
    const outcome = over === 0 && roll && needed && quorum && decision ? judge({ roll: roll.size, came, there }, tally, needed, quorum.counted, decision) : null;
    return { tally, most, over, outcome };
  }

  /** The amendments to a motion that are not withdrawn. */
  amendments(motion: Motion): Motion[] {
    return Array.from(this.motions.values()).filter((one) => one.amends === motion.id && !one.withdrawn);
  }

  /** The text that is voted on: that of the last amendment that passed, or the motion's own. */
  wording(motion: Motion, door: Weight): string {
    return this.amendments(motion).filter((one) => this.result(one, door)?.outcome === "passed").pop()?.text ?? motion.text;
  }

  private put(id: string, { text, matter, affair, item, mode, amends }: Wording): void {
    this.motions.set(id, { id, text, matter, affair: affair ?? null, item, mode, amends: amends ?? null, withdrawn: false, back: new Set(), piles: new Map(), at: null });
  }

  private unmark(unit: string): void {
    const who = this.before.get(unit);
    if (who === undefined) this.marks.delete(unit);
    else this.marks.set(unit, { who, mandate: false, online: false, left: false, own: false });
  }
}
