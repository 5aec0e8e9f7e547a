// Actions that many stories share: find controls by their text, sign in with a role, advance the demo's clock.
import assert from "node:assert/strict";
import { crc32, deflateSync } from "node:zlib";
import { openFold } from "./browser.mjs";
import { evaluate } from "./devtools.mjs";
import { tryShortcut } from "./shortcuts.mjs";
import { loadMessages } from "./words.mjs";

/** The page's cookies as a header for `fetch`. They are marked Secure, and only a browser sends such cookies to localhost over plain HTTP. */
export const cookies = async (on) => ({ cookie: (await on.context().cookies()).map((one) => `${one.name}=${one.value}`).join("; ") });

/** The headers with which a crawler fetches what the page would get. Compressing would only cost time. */
export const crawlerHeaders = async (on) => ({ ...(await cookies(on)), "accept-language": "zh-CN", "accept-encoding": "identity" });

/** Returns the shared actions for one mode. `anybody` is the page of a visitor without an account. */
export function walk({ anybody, mode, open, axe, noSideways, bigEnough }) {
  const t = loadMessages(mode.endsWith("en") ? "en" : "zh-CN");
  const button = (on, key, values) => on.getByRole("button", { name: t(key, values), exact: true });
  /** A link in a closed fold has no role yet. A click opens the fold. */
  const link = (on, key, values) =>
    on.getByRole("link", { name: t(key, values), exact: true }).or(on.locator(".drop:not([open])").getByText(t(key, values), { exact: true }));
  const field = (on, key) => on.getByLabel(t(key), { exact: true });
  const pick = (on, text) => on.locator("label.pick", { hasText: text }).click();
  /** Asserts that the text is visible in `main`, after opening the collapsed stage or list that contains it. */
  const says = async (on, text) => {
    const found = on.locator("main").getByText(text).first();
    if ((await tryShortcut(found, "isVisible"))?.value) return;
    try {
      await found.waitFor({ state: "attached", timeout: 8000 });
      await openFold(found);
      await found.waitFor({ timeout: 8000 });
    } catch {
      throw new Error(`${on.url()} does not say ${text}:\n${(await on.locator("main").innerText()).slice(0, 1500)}`);
    }
  };
  /** Opens every collapsed part of a matter's chain. */
  const unfold = async (on) => {
    await on.locator("main .chain").first().waitFor();
    for (const part of await on.locator("main .chain details").all()) {
      if ((await part.getAttribute("open")) === null && (await part.isVisible())) await part.locator("summary").first().click();
    }
  };
  /** Checks accessibility, sideways scrolling and the size of controls. A `paper` is meant for printing, so its sizes are not checked. */
  const look = async (on, paper = false) => {
    await axe(on);
    await noSideways(on);
    if (!paper) await bigEnough(on, (await evaluate(on, () => document.documentElement.matches(".elder"))) ? 60 : 44);
  };
  let rolesPage;
  /** Opens a new page and signs in with one of the demo's roles. The first visitor finds the roles from the home page; later ones start there. */
  const as = async (role) => {
    // Read once: a visitor who signs in at the same time may find the page meanwhile.
    const known = rolesPage;
    const who = await open(undefined, { startAt: known ?? "/" });
    if (!known) {
      await who.locator(".strip a").click();
      rolesPage = who.url();
    }
    await who.getByRole("button", { name: t(`demo-${role}-title`) }).click();
    await who.waitForURL((url) => !url.pathname.startsWith("/demo"));
    return who;
  };
  /** Advances the demo's clock by each of these numbers of days. */
  const pass = async (...days) => {
    await anybody.locator(".strip a").click();
    for (const n of days) await anybody.locator(`button[name=days][value="${n}"]`).click();
    await says(anybody, t("demo-strip-day"));
    await look(anybody);
  };
  /** The date `after` days after the demo's current date, as YYYY-MM-DD. */
  const day = async (after = 0) => {
    // Fetched without cookies, because the home page in large type shows no date.
    const home = await (await fetch(new URL("/", anybody.url()))).text();
    const today = /class="day opt" datetime="([^"]+)"/.exec(home)?.[1];
    assert.ok(today, "the first page names its day");
    const at = new Date(`${today}T00:00:00Z`);
    at.setUTCDate(at.getUTCDate() + after);
    return at.toISOString().slice(0, 10);
  };
  /** Opens a section of the menu, and then one of its entries if given. */
  const menu = async (on, section, entry) => {
    await link(on.locator("nav.menu"), `menu-section-${section}`).click();
    if (entry) await on.locator("nav.entries a, main > .onward .t").getByText(t(`menu-entry-${entry}`), { exact: true }).click();
  };
  /** Looks up a code or a public number. */
  const lookUp = async (on, code) => {
    await on.goto("/look-up");
    await field(on, "need-look-up-code").fill(code);
    await button(on, "need-look-up-send").click();
  };
  /** Searches a meeting's attendance list for a household or a person. */
  const find = async (on, name) => {
    const search = on.locator('main form[role="search"]');
    await search.locator("[name=q]").fill(name);
    await search.getByRole("button").click();
    await on.waitForURL((url) => url.searchParams.get("q") === name);
  };
  /**
   * Marks missing households as present until `enough(count)` is true. It filters the list by one surname at a time, because a short list
   * loads faster.
   */
  const marked = async (on, enough) => {
    const doors = on.locator('form[action$="/attend"]');
    const filterBySurname = async () => {
      if (new URL(on.url()).searchParams.get("q")) await find(on, "");
      await find(on, [...(await doors.first().locator("b").first().innerText()).trim()][0]);
    };
    for (let n = 0; !(await enough(n)); n += 1) {
      assert.ok(n < 250, "never enough");
      if (!on.url().includes("show=missing")) {
        await on.locator('main nav.tabs a[href*="show=missing"]').click();
        await on.waitForURL(/show=missing/);
        await filterBySurname();
      } else if ((await doors.count()) === 0) await filterBySurname();
      const unit = await doors.first().locator("[name=unit]").inputValue();
      await doors.first().getByRole("button", { name: t("room-mark-came"), exact: true }).click();
      await on.waitForURL((url) => url.hash === `#u-${unit}`);
    }
  };
  /** Marks households as present until the meeting has its quorum: three by clicks, and the rest by posting the same forms, which is faster. */
  const filled = async (on) => {
    const few = on.locator(".tally b.d");
    await marked(on, async (n) => n === 3 || (await few.count()) === 0);
    if (new URL(on.url()).searchParams.get("q")) await find(on, "");
    while ((await few.count()) > 0) {
      const doors = await on.locator('form[action$="/attend"]').evaluateAll((all) => all.map((one) => [one.action, Object.fromEntries(new FormData(one))]));
      assert.ok(doors.length > 0, "nobody is left who could come");
      for (const [action, form] of doors) {
        const answer = await fetch(action, { method: "POST", body: new URLSearchParams(form), headers: { ...(await cookies(on)), origin: new URL(action).origin } });
        assert.equal(answer.status, 200, action);
        if (!(await answer.text()).includes('<b class="d">')) break;
      }
      await on.reload();
    }
  };
  /** Signs somebody in by telephone. A demo sends no text message and shows the code on the page, which `seen` can check. */
  const phoned = async (number, seen = async () => {}) => {
    const who = await open();
    await who.goto("/sign-in");
    await field(who, "sign-in-phone").fill(number);
    await button(who, "sign-in-send").click();
    const code = /\d{6}/.exec(await who.locator("main .note").innerText())?.[0];
    assert.ok(code, "the code stands on the page");
    await seen(who);
    await field(who, "sign-in-code").fill(code);
    await button(who, "sign-in-go").click();
    return who;
  };
  /** Saves a telephone number on the resident's page that is open. */
  const telephone = async (on, number) => {
    const part = on.locator("#phone");
    await field(part, "sign-in-phone").fill(number);
    await button(part, "roll-save").click();
    await says(on, t("roll-done-phone"));
  };
  /** Waits until the tally shows the outcome with this message key. */
  const came = (on, key) => on.locator("main .tally b", { hasText: new RegExp(`^${t(key)}$`) }).first().waitFor();
  /** Takes a final step, whose first tap only shows its effect. */
  const finish = async (on, key) => {
    const step = on.locator("main details.final", key && { hasText: t(key) });
    await step.locator("summary").click();
    await button(step, "way-back-confirm").click();
  };
  return { t, finish, button, link, field, pick, says, unfold, look, as, pass, day, menu, lookUp, find, marked, filled, phoned, telephone, came };
}

/** Prints the page and returns the number of sheets. Asserts that it has the texts in `says`, no screen controls and, with `qr`, a QR code of 20 mm. */
export async function printed(on, pdf, name, { qr = false, says = [] } = {}) {
  await on.emulateMedia({ media: "print" });
  const text = (await on.locator("main").innerText()).replace(/\s+/g, " ");
  for (const one of says) assert.ok(text.includes(one.replace(/\s+/g, " ")), `${name} does not say ${one}:\n${text.slice(0, 600)}`);
  // The demo strip is not in this list, because a printout must also say that it is from a demo.
  for (const what of ["header.top", "body > footer", ".btn", "button"]) {
    for (const one of await on.locator(what).all()) assert.ok(!(await one.isVisible()), `${what} is printed on ${name}`);
  }
  if (qr) {
    const widths = await on.locator("main svg").evaluateAll((all) => all.map((one) => one.getBoundingClientRect()).map((r) => Math.min(r.width, r.height)));
    assert.ok(Math.max(0, ...widths) >= (20 / 25.4) * 96, `the QR code of ${name} is ${Math.max(0, ...widths)}px wide`);
  }
  await on.emulateMedia({ media: null });
  return pdf(name, on);
}

/** A small grey PNG that serves as an uploaded photo. */
export function photo(shade = 0xd0) {
  const [width, height] = [64, 48];
  const encodeChunk = (kind, data) => {
    const body = Buffer.concat([Buffer.from(kind), data]);
    const [size, sum] = [Buffer.alloc(4), Buffer.alloc(4)];
    size.writeUInt32BE(data.length);
    sum.writeUInt32BE(crc32(body));
    return Buffer.concat([size, body, sum]);
  };
  const head = Buffer.alloc(13);
  head.writeUInt32BE(width, 0);
  head.writeUInt32BE(height, 4);
  head.set([8, 0, 0, 0, 0], 8);
  const rows = Buffer.alloc((width + 1) * height, shade);
  for (let y = 0; y < height; y += 1) rows[y * (width + 1)] = 0;
  return Buffer.concat([Buffer.from("\x89PNG\r\n\x1a\n", "latin1"), encodeChunk("IHDR", head), encodeChunk("IDAT", deflateSync(rows)), encodeChunk("IEND", Buffer.alloc(0))]);
}

/** Gives the usual answer to each question about the deciding body that is still open. */
export async function answerUsually(page) {
  for (const [name, value] of [["owner", "village"], ["reach", "hamlet"], ["levy", "0"]]) {
    const choice = page.locator(`label:has([name=${name}][value="${value}"])`);
    if ((await choice.count()) > 0 && (await page.locator(`[name=${name}]:checked`).count()) === 0) await choice.click();
  }
}

/** Says of each matter that is asked about that it is building, until the form that calls the meeting shows. */
export async function answerAffairs(page) {
  for (;;) {
    await page.locator("[name=venue], [name=affair]").first().waitFor({ state: "attached" });
    if ((await page.locator("[name=affair]").count()) === 0) return;

    const question = await page.locator("form:has([name=affair])").getAttribute("action");
    await page.locator("label:has([name=affair][value=construction])").click();
    await page.locator("form:has([name=affair]) button[type=submit]").click();
    await page.locator(`form[action="${question}"]`).waitFor({ state: "detached" });
  }
}

/** Opens the `details` element with this selector, unless it is open. */
export async function openDetails(page, selector) {
  const details = page.locator(selector);
  if ((await details.getAttribute("open")) === null) await details.locator("summary").first().click();
}

/** Turns to the need form's second screen, and says what the need is. */
export async function chooseConcern(page, concern = "ordinary") {
  const next = page.locator('a[href="#send"]:visible');
  if (await next.count()) await next.last().click();
  await page.locator(`[name=concern][value=${concern}]`).check();
}

/** After a call, the roll asks for a look only if it leaves somebody out. */
export async function acceptRoll(page) {
  await page.waitForURL(/\/meetings\/[0-9a-f-]{36}(\/freeze)?$/);
  if (page.url().endsWith("/freeze")) await page.locator("form[action$='/freeze'] button").click();
}
