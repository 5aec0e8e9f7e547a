import { keyOf } from "../drafts";
import { release } from "../once";
import { sayAfter } from "../words";
import { type Content, freshKey, type Letter, same } from "./letter";
import { ASKS_READER, type Round, watched } from "./send";
import { drop, keep } from "./store";
import { element, link, words, writer } from "./view";

/** After this long the form says that it is kept, while the sending goes on. */
const SLOW_MS = 3000;

/** The line under a form that has kept a letter. */
let told: { id: string; line: HTMLElement } | null = null;

/** Brings the line under the form up to date. */
export function tell(letters: Letter[]): void {
  const letter = letters.find((one) => one.id === told?.id);
  if (!told || !letter || letter.state === "waiting") return;
  const arrived = letter.state === "arrived";
  told.line.textContent = arrived ? `${words.arrived} ` : `${words.refused}${letter.result} `;
  told.line.append(link(arrived ? letter.result : "/outbox", words.look));
}

async function read(form: HTMLFormElement, button: HTMLButtonElement | null): Promise<Content> {
  const entries = Array.from(new FormData(form));
  if (button?.name) entries.push([button.name, button.value]);
  const content: Content = [];
  for (const [name, value] of entries) {
    if (name === "csrf" || name === "form") continue;
    // Line ends as the browser sends them, so that the server sees one form whichever way it comes.
    if (typeof value === "string") content.push([name, value.replace(/\r?\n/g, "\r\n")]);
    else if (value.size > 0) content.push([name, { name: value.name, type: value.type, bytes: await new Response(value).arrayBuffer() }]);
  }
  return content;
}

function set(form: HTMLFormElement, name: string, value: string): void {
  const input = form.querySelector<HTMLInputElement>(`input[type=hidden][name="${name}"]`);
  (input ?? form.appendChild(element("input", { type: "hidden", name }))).value = value;
}

/** Lets the browser send the form, so that the server's page shows each error beside its field. */
function plainly(form: HTMLFormElement, button: HTMLButtonElement | null): void {
  const pressed = form.appendChild(element("input", { type: "hidden", name: button?.name ?? "", value: button?.value ?? "" }));
  HTMLFormElement.prototype.submit.call(form);
  pressed.remove();
}

/** Empties a form for the next letter, and for the next person who holds the phone. */
function empty(form: HTMLFormElement): void {
  form.reset();
  form.querySelectorAll("[data-kept], [name=kept]").forEach((one) => one.remove());
  form.querySelectorAll<HTMLInputElement>("textarea, [type=text], [type=tel], [type=file], [type=checkbox], [name=map_point]").forEach((field) => {
    if (field.type === "checkbox") field.checked = false;
    else field.value = "";
    field.dispatchEvent(new Event(field.type === "file" ? "change" : "input", { bubbles: true }));
  });
}

/** Lets the browser report what is missing. Where a recording is enough, the words are required only without one. */
function complete(form: HTMLFormElement): boolean {
  const files = Array.from(form.querySelectorAll<HTMLInputElement>("[type=file]")).some((one) => one.files?.length);
  const bare = !files && form.querySelector("[name=say]") && !form.querySelector("[name=kept], [name$=_kept]");
  const area = bare ? form.querySelector<HTMLTextAreaElement>("textarea:not([required])") : null;
  if (area && !form.querySelector("textarea[required]")) area.required = true;
  const valid = form.reportValidity();
  if (area) area.required = false;
  return valid;
}

function go(to: string): void {
  const there = new URL(to, location.href);
  const here = there.pathname + there.search === location.pathname + location.search;
  location.assign(there.href);
  // An address that differs only in its fragment loads nothing.
  if (here && there.hash) location.reload();
}

/** Keeps a form and sends it. Returns whether the browser leaves the page. */
async function post(form: HTMLFormElement, button: HTMLButtonElement | null, key: HTMLInputElement, flush: () => Promise<Round>): Promise<boolean> {
  const say = (id: string, text = ""): HTMLElement => {
    told?.line.remove();
    const line = sayAfter(button?.closest(".btns") ?? button ?? form, "note unsent");
    line.textContent = text;
    line.scrollIntoView({ block: "center" });
    told = { id, line };
    return line;
  };
  // A visitor's letter belongs to the phone, so its next user would be offered the slip of a complaint.
  if (writer === "" && form.querySelector("[data-no-draft]:checked")) {
    if (navigator.onLine) plainly(form, button);
    else say("", words.needsNetwork).classList.add("err");
    return navigator.onLine;
  }
  // Without a network no server names a missing answer, so the browser does.
  if (!navigator.onLine && !button?.formNoValidate && !complete(form)) return false;
  const url = new URL(form.getAttribute("action") ?? "", location.href);
  const label = form.dataset.outbox || (document.querySelector("h1")?.textContent ?? "");
  let content: Content;
  let letter: Letter;
  try {
    content = await read(form, button);
    const action = url.pathname + url.search;
    letter = await keep({ id: freshKey(), action, key: key.value, writer, label, at: Date.now(), state: "waiting", result: "" }, content);
  } catch {
    if (navigator.onLine) plainly(form, button);
    else say("", words.full).classList.add("err");
    return navigator.onLine;
  }
  key.value = letter.key;
  try {
    // A draft that came back beside its letter would be sent a second time.
    localStorage.removeItem(keyOf(url.href));
  } catch {
    // A locked store holds no draft.
  }
  const { id } = letter;
  const slow = window.setTimeout(say, SLOW_MS, id, words.kept);
  watched.add(id);
  const { letters, session } = await flush().finally(() => watched.delete(id));
  window.clearTimeout(slow);
  letter = letters.find((one) => one.id === id) ?? letter;
  // During a slow sending somebody may have begun the next letter, which leaving the page would wipe.
  const untouched = same(content, await read(form, button).catch(() => content)) && !form.querySelector(".rec");
  if (letter.state === "arrived" && untouched) {
    go(letter.result);
    return true;
  }
  if (letter.state === "refused" && untouched && session?.writer === writer) {
    if (letter.result === ASKS_READER) await drop(letter).catch(() => null);
    set(form, "csrf", session.csrf);
    plainly(form, button);
    return true;
  }
  if (untouched) empty(form);
  key.value = freshKey();
  if (session && writer !== "" && session.writer !== writer) say(id, `${words.signIn} `).append(link("/outbox", words.look));
  else say(id, words.kept);
  tell(letters);
  navigator.storage?.persist?.().catch(() => false);
  return false;
}

/**
 * Takes over every `<form method="post" data-outbox>` that has a form key. The attribute's value, or else the page's heading, names the
 * letter in the list. The form's route must answer with a redirect.
 */
export function forms(flush: () => Promise<Round>): void {
  // Chrome 70 has no `submitter`. Enter in a field also arrives as a click.
  let pressed: HTMLButtonElement | null = null;
  document.addEventListener("click", (e) => (pressed = (e.target as Element).closest("button, input[type=image]")), true);
  // On the window, so that the recorder and the guard against a second press have had their say.
  window.addEventListener("submit", (e) => {
    const form = e.target as HTMLFormElement;
    const key = form.querySelector<HTMLInputElement>("input[name=form]");
    const button = pressed?.form === form ? pressed : null;
    // A press on the map only asks for the form again.
    if (e.defaultPrevented || !key || !form.hasAttribute("data-outbox") || button?.matches("[name^=map_], [formaction]")) return;
    e.preventDefault();
    form.dataset.keeping = "";
    const stay = (): void => {
      delete form.dataset.keeping;
      // After the guard has stopped the buttons, which it does in a timer of its own.
      window.setTimeout(release, 0, form);
    };
    window.addEventListener("pageshow", stay, { once: true });
    post(form, button, key, flush).then((leaves) => leaves || stay(), stay);
  });
}

/** Has the browser send a stored letter, which shows the server's own page for it: the form with its errors, or the reason. */
export function reopen(letter: Letter, content: Content, csrf: string): void {
  const form = element("form", { method: "post", action: letter.action, hidden: true });
  set(form, "form", letter.key);
  set(form, "csrf", csrf);
  for (const [name, value] of content) {
    if (typeof value === "string") {
      form.append(element("input", { type: "hidden", name, value }));
      continue;
    }
    const box = new DataTransfer();
    box.items.add(new File([value.bytes], value.name, { type: value.type }));
    form.append(element("input", { type: "file", name, files: box.files }));
    form.setAttribute("enctype", "multipart/form-data");
  }
  plainly(document.body.appendChild(form), null);
}
