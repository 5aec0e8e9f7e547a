/** A file as bytes. Safari loses a `Blob` in IndexedDB, and a chosen `File` dies with the file behind it. */
export interface Attachment {
  name: string;
  type: string;
  bytes: ArrayBuffer;
}

/** The fields of a form in order, without `csrf` and `form`. */
export type Content = [string, string | Attachment][];

/** A form that stands on the phone. Its content lies apart, and goes when it has arrived. */
export interface Letter {
  id: string;
  /** Path and query that it is sent to. */
  action: string;
  /** The form key, under which the server takes it once. */
  key: string;
  /** The server's mark of who wrote it: empty for a visitor, `own+helped` for a helper. */
  writer: string;
  /** The heading of its page. */
  label: string;
  /** When it was written, in milliseconds of the phone's clock. */
  at: number;
  state: "waiting" | "arrived" | "refused";
  /** Arrived: the path of its slip or answer. Refused: the server's sentence. */
  result: string;
  /** Whether a page has said that it arrived. */
  wasAnnounced?: boolean;
}

const DAY_MS = 86_400_000;

/** The server remembers a form key for 90 days. A letter that is sent later could count twice, so it stops going by itself well before. */
export function isOld(letter: Letter, now: number): boolean {
  return now - letter.at > 60 * DAY_MS;
}

/** Whether `writer` may see what a letter is and what came of it. A visitor's letter belongs to the phone. */
export function isOwn(letter: Letter, writer: string): boolean {
  return letter.writer === "" || letter.writer.split("+")[0] === writer.split("+")[0];
}

/** Whether a letter goes by itself while `writer` is signed in. */
export function goes(letter: Letter, writer: string, now: number): boolean {
  return letter.state === "waiting" && !isOld(letter, now) && (letter.writer === "" || letter.writer === writer);
}

/** Whether the page at `here` is the slip or answer of a letter that has arrived. */
export function isResultAt(letter: Letter, here: URL): boolean {
  const result = new URL(letter.result, here.href);
  // A slip's path changes with a cookie that ends with the browser. The code in its fragment stays.
  if (/^#\d{12}$/.test(result.hash) && result.hash === here.hash) return true;

  // The points of one talk share a path, and each has its own slip in the query.
  return result.pathname === here.pathname && (!result.searchParams.has("slip") || result.search === here.search);
}

/** What an answer means. Only one that repeats the request's mark is our server's; a busy or failing server has not decided. */
export function verdict(status: number, repeated: boolean): Letter["state"] {
  if (!repeated || status === 408 || status === 429 || status >= 500) return "waiting";
  return status < 300 ? "arrived" : "refused";
}

/** Whether two contents are the same, byte for byte. */
export function same(a: Content, b: Content): boolean {
  const equal = (x: Content[number][1], y?: Content[number][1]): boolean => {
    if (typeof x === "string" || typeof y !== "object") return x === y;
    const other = new Uint8Array(y.bytes);
    return x.bytes.byteLength === other.length && new Uint8Array(x.bytes).every((byte, i) => byte === other[i]);
  };
  return a.length === b.length && a.every(([name, value], i) => name === b[i]?.[0] && equal(value, b[i]?.[1]));
}

/** 128 random bits in the shape of a UUID. */
export function freshKey(): string {
  const hex = Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, "0")).join("");
  return hex.replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
}
