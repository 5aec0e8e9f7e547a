// What the phone and the server exchange (docs/formats/kit.md), and what the phone keeps about a kit.

/** A number of households, persons or owners, and their area in square centimetres. */
export type Weight = [units: number, area: number];
export type Of = "roll" | "present" | "taking_part";
export type Choice = [token: string, words: string];

/** One row of the roll. `sound` holds pinyin initials. `head` is the householder or the person, if known. */
export type Unit = [unit: string, label: string, sound: string, group: string, adults: [resident: string, name: string][], area: number, head: string | null];

/** The share in favour that a motion needs: more than, or at least, n/d. */
export interface Decision {
  of: Of;
  n: number;
  d: number;
  more: boolean;
  area: boolean;
}

export interface Wording {
  text: string;
  matter: string;
  affair?: string | null;
  item: string;
  mode: string;
  amends?: string | null;
}

/** A meeting as it was when the kit was taken. Moments are milliseconds on the server's clock. */
export interface Pack {
  v: 1;
  kit: string;
  pass: string;
  now: number;
  until: number;
  forget: number;
  keeper: string;
  upto: number;
  entered: boolean;
  meeting: {
    id: string;
    sort: "talk" | "formal";
    blank: boolean;
    title: string;
    place: string;
    day: string | null;
    open: boolean;
    chair: string | null;
    recorder: string | null;
    mode: "household" | "person" | "area" | null;
    online: boolean;
    stand_in: string;
    teller: string | null;
    scrutineer: string | null;
  };
  matters: { id: string; title: string }[];
  motions: ({ id: string } & Wording)[];
  /** The answers to "What is to be decided?". Missing in a talk's pack, and in one of an earlier release. */
  affairs?: Choice[];
  /** By matter and affair: why this meeting cannot decide it. */
  barred?: Record<string, Record<string, string>>;
  items: Choice[];
  modes: Choice[];
  forms: Choice[];
  roll: { size: Weight } | null;
  needed: Weight | null;
  quorum: { counted: Of } | null;
  decisions: Record<string, Decision>;
  units: Unit[];
  /** Rows on one page of the sign-in sheet. */
  page: number;
  came: [unit: string, resident: string | null][];
}

/** A pack without the names of the roll. The areas stay, because a count needs them. */
export type Nameless = Omit<Pack, "units"> & { areas: Record<string, number> };

export const PARTS = ["in_favour", "against", "abstained", "invalid"] as const;
export type Tally = Record<(typeof PARTS)[number], Weight>;

export interface Point {
  point: string;
  text: string;
  matter?: string;
  motion?: string;
  by?: string;
  due?: string;
  became?: string;
}

export interface Count {
  motion: string;
  tally: Tally;
  teller: string;
  scrutineer: string;
  on_paper: boolean;
  pile?: string;
  dissent?: string;
}

/** What a jotting says. */
export type Saying =
  | { what: "open"; chair: string; recorder?: string; form?: string; venue?: string }
  | { what: "came"; unit: string; who: string | null; mandate?: boolean; online?: boolean }
  | { what: "left" | "mistaken"; unit: string }
  | ({ what: "point" } & Point)
  | { what: "strike"; point: string }
  | { what: "observer"; text: string }
  | ({ what: "motion"; motion: string; mover?: string; seconder?: string } & Wording)
  | { what: "withdraw"; motion: string }
  | { what: "back"; motion: string; unit: string }
  | ({ what: "count" } & Count)
  | { what: "file"; kind: "voice" | "photo" | "sheet"; sha256: string; of: string | null }
  | { what: "close"; agreed: boolean }
  | { what: "done" };

/** `n` counts from 1 on each kit without gaps. `at` is milliseconds on the phone's clock. */
export type Jotting = { v: 1; id: string; n: number; at: number } & Saying;

/** A kit's state on the phone. It is rewritten at each tap, so it stays small. Moments are milliseconds on the phone's clock. */
export interface Own {
  meeting: string;
  title: string;
  day: string | null;
  /** The place code that a blank talk was taken for; null for a called meeting. */
  blank: string | null;
  kit: string;
  pass: string;
  taken: number;
  until: number;
  /** When the names must go; null if the phone holds none. */
  forget: number | null;
  /** The highest serial number given out. */
  last: number;
  /** The server has jottings 1 to `upto`. */
  upto: number;
  /** The files that have not arrived, each with the server's reason if it refused one for good. */
  files: { sha256: string; refused?: string }[];
  /** When the last jotting was made, and whether it was `done`. */
  touched: number;
  done: boolean;
  entered: boolean;
  lost: boolean;
  /** What the phone at the other door has marked. It is never sent. */
  door: Weight;
}

/** How many jottings and files the server still lacks. */
export function unsent(own: Own): number {
  return own.last - own.upto + own.files.length;
}

/** A random UUID (RFC 9562, version 4). `crypto.randomUUID` came with Chrome 92. */
export function uuid(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(16)).map((byte, at) => (at === 6 ? (byte & 15) | 64 : at === 8 ? (byte & 63) | 128 : byte));
  return hex(bytes).replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
}

export function hex(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
}

/** An upper bound of the bytes that a value takes as JSON. Encoding each of 3,000 jottings would cost more than sending them. */
export function size(value: unknown): number {
  const json = JSON.stringify(value);
  return json.length + 2 * json.replace(/[ -~]+/g, "").length;
}
