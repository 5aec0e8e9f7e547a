import { fill } from "../words";
import { reopen } from "./form";
import { type Content, isOld, isOwn, type Letter } from "./letter";
import { ask, flush } from "./send";
import { contentOf, drop, settle } from "./store";
import { element, kits, link, words } from "./view";

let banner: HTMLElement | null = null;

/** Says at the top of any page what is unsent, refused or has arrived. */
function announce(letters: Letter[], writer: string): void {
  const own = (state: Letter["state"]): Letter[] => letters.filter((one) => one.state === state && isOwn(one, writer));
  const [arrived, refused] = [own("arrived"), own("refused")];
  const n = letters.filter((one) => one.state !== "arrived").length - refused.length + kits().filter((one) => one.unsent > 0).length;
  const about = ([first]: Letter[], text = ""): string => (first ? `${first.label} · ${text} ` : "");
  const text = about(refused, words.refused) + about(arrived, words.arrived) + (n > 0 ? `${fill(words.unsent ?? "", { n })} ` : "");
  banner?.remove();
  if (text === "") return;
  banner = element("p", { className: "note unsent", textContent: text });
  banner.setAttribute("role", "status");
  banner.append(link((n + refused.length === 0 && arrived.length === 1 && arrived[0]?.result) || "/outbox", words.look));
  document.querySelector("main")?.prepend(banner);

  // Only a visitor or a helper needs the letter to find its slip again.
  const isInAccount = (letter: Letter): boolean => letter.writer !== "" && !letter.writer.includes("+");
  for (const letter of arrived.filter(isInAccount)) settle({ ...letter, wasAnnounced: true }).catch(console.warn);
}

function button(text: string | undefined, press: () => unknown): HTMLButtonElement {
  return element("button", { type: "button", className: "btn", textContent: text ?? "", onclick: press });
}

/** What a person typed and recorded, without the ids and tokens that only programs read. */
function shown(content: Content): HTMLElement[] {
  return content.flatMap(([name, value]): HTMLElement[] => {
    if (typeof value === "string") {
      const token = /^([a-z_]*|1|[\da-f-]{32,}|\d{12}(-\w+)?)$/.test(value) || /^map_|kept$/.test(name);
      return token ? [] : [element("p", { className: "raw", textContent: value })];
    }
    const src = URL.createObjectURL(new Blob([value.bytes], { type: value.type }));
    const save = Object.assign(link(src, value.name, "btn"), { download: value.name });
    return value.type.startsWith("audio/") ? [element("audio", { controls: true, src }), save] : [save];
  });
}

function row(letter: Letter, writer: string, say: DOMStringMap, changed: () => void): HTMLElement {
  const own = isOwn(letter, writer);
  const arrived = letter.state === "arrived";
  const old = !arrived && isOld(letter, Date.now());
  const refused = own && letter.state === "refused";
  const waits = !own ? say.theirs : letter.writer === "" || letter.writer === writer ? say.waiting : letter.writer.includes("+") ? say.helped : say.theirs;
  const when = new Date(letter.at).toLocaleString(document.documentElement.lang, { month: "long", day: "numeric", hour: "numeric", minute: "2-digit" });
  const li = element("li");
  li.append(
    element("p", { className: "h3", textContent: (own ? letter.label : say.signed) ?? "" }),
    element("p", { className: "meta", textContent: when }),
    element("p", { className: refused ? "err" : "", textContent: (arrived ? say.arrived : refused ? say.refused + letter.result : old ? say.old : waits) ?? "" }),
  );
  const buttons = element("div", { className: "btns" });
  if (arrived) buttons.append(link(letter.result, say.result, "btn go"));
  // The words of a letter that still goes are shown to nobody: the phone may have changed hands.
  if (refused || (own && old)) {
    const look = button(say.content, async () => {
      look.remove();
      buttons.before(...shown((await contentOf(letter)) ?? []));
    });
    buttons.append(look);
    const again = async (): Promise<void> => {
      const [session, content] = [await ask(), await contentOf(letter)];
      if (!content || session?.writer !== letter.writer) {
        return buttons.before(element("p", { className: "err", textContent: (session ? say.theirs : say.away) ?? "" }));
      }
      // Through the outbox first: if the server takes it now, the letter must be settled.
      await settle({ ...letter, state: "waiting", at: Date.now() });
      const now = (await flush()).letters.find((one) => one.id === letter.id);
      if (now?.state === "refused") reopen(now, content, session.csrf);
      else changed();
    };
    if (letter.writer === writer) buttons.append(button(say.reopen, again));
  }
  if (own || old) buttons.append(button(say.drop, () => window.confirm(say.sure) && drop(letter).then(changed)));
  li.append(buttons);
  return li;
}

let drawn = "";

/** Fills the list of `/outbox` and of the offline page; on other pages, the line at the top. `changed` is called after a deletion. */
export function draw(letters: Letter[], writer: string, changed: () => void): void {
  // Drawing the same again would take the focus away and stop a recording that plays.
  const state = JSON.stringify([letters, writer, kits()]);
  if (state === drawn) return;
  drawn = state;
  const list = document.querySelector<HTMLElement>("[data-letters]");
  if (!list) return announce(letters, writer);
  const say = list.dataset;
  list.textContent = "";
  for (const letter of letters) if (letter.state !== "arrived" || isOwn(letter, writer)) list.append(row(letter, writer, say, changed));
  for (const kit of kits()) {
    const to = link(`/kit/${kit.meeting}`);
    const facts = [kit.day, kit.unsent > 0 && fill(say.jottings ?? "", { n: kit.unsent }), say.meeting].filter(Boolean).join(" · ");
    to.append(element("b", { textContent: kit.title }), element("small", { textContent: facts }));
    list.appendChild(element("li")).append(to);
  }
  document.querySelector("[data-empty]")?.toggleAttribute("hidden", list.children.length > 0);
}
