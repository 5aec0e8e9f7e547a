// Starts the system's Chromium through playwright-core, which bundles no browser, and checks the layout of pages.
import { mkdir } from "node:fs/promises";
import { chromium } from "playwright-core";
import { setPageClocks } from "./clock.mjs";
import { evaluate, getSession, until } from "./devtools.mjs";
import { NO_FRAMES_FLAG, preparePagesWithoutFrames } from "./frames.mjs";
import { addShortcuts, tryClick } from "./shortcuts.mjs";

export const out = new URL("./out/", import.meta.url).pathname;
export const phone = { width: 390, height: 844 };
export const desk = { width: 1280, height: 800 };

export const program = process.env.CHROMIUM ?? "/usr/bin/chromium";
export const flags = ["--headless", "--no-sandbox", "--disable-gpu", "--in-process-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking", "--disable-component-update", "--disable-sync", "--use-fake-device-for-media-stream", "--use-fake-ui-for-media-stream"];

let hasShortcuts = false;

/** With `draws: false` the browser is faster, but takes no screenshots, loads no lazy images and never calls back `requestAnimationFrame`. */
export async function launchBrowser({ draws = true } = {}) {
  await mkdir(out, { recursive: true });
  // Only the headless shell can stop drawing.
  const skipsFrames = !draws && program.endsWith("headless-shell");
  const browser = await chromium.launch({ executablePath: program, args: skipsFrames ? [...flags, NO_FRAMES_FLAG] : flags });
  if (skipsFrames) preparePagesWithoutFrames(browser);
  if (!hasShortcuts) {
    const page = await browser.newPage();
    const [pagePrototype, locatorPrototype] = [page, page.locator("html")].map(Object.getPrototypeOf);
    await page.close();
    addShortcuts(pagePrototype, locatorPrototype);
    extendClick(locatorPrototype);
    hasShortcuts = true;
  }

  const { newContext } = browser;
  browser.newContext = async (...options) => setPageClocks(await newContext.apply(browser, options));
  return browser;
}

/**
 * Makes every click wait until the next page has loaded. Playwright returns as soon as that page starts to arrive, so on a busy machine a
 * story could read half a page.
 */
function extendClick(locator) {
  const { click } = locator;
  locator.click = async function (...options) {
    if (options.length === 0 && (await tryClick(this))) return;
    await openFold(this);
    await click.apply(this, options);
    // The outbox stores a form first, and leaves the page only after its answer.
    await this.page().locator("form[data-keeping]").waitFor({ state: "detached" });
    await this.page().waitForLoadState();
  };
}

/** Opens the collapsed stage, list or menu that hides an element, by a click on its summary. */
export async function openFold(element) {
  const summary = element.locator("xpath=ancestor::*[self::ol or self::ul]/parent::details[(@class='fold' or @class='drop') and not(@open)]/summary");
  if (await summary.count()) await summary.first().click();
}

/** Runs in the page. Returns the width of the window and, if the content is wider, a description of what stands out. */
function findOverflow() {
  const { scrollWidth: wide, clientWidth: room } = document.documentElement;
  if (wide <= room) return { width: innerWidth };
  const who = [...document.body.querySelectorAll("*")].filter((e) => e.getBoundingClientRect().right > room + 1).slice(0, 5);
  const describe = (e) => [e.localName + (e.id ? `#${e.id}` : ""), ...e.classList].join(".");
  return { width: innerWidth, overflow: `${wide}px of content in ${room}px: ${who.map(describe).join(", ")}: ${who.at(-1)?.textContent.trim().slice(0, 40)}` };
}

/** Asserts that the page does not scroll sideways at its current width and at `widths`. Restores the width afterwards. */
export async function assertNoSidewaysScroll(page, widths = [320]) {
  const { cdp } = await getSession(page);
  const { width: before, height } = page.viewportSize();
  // Unlike `setViewportSize`, this lays the page out anew without resizing and redrawing the window.
  const emulateWidth = (width) => cdp.send("Emulation.setDeviceMetricsOverride", { width, height, screenWidth: width, screenHeight: height, deviceScaleFactor: 1, mobile: false, dontSetVisibleSize: true });
  const measureAt = async (width) => {
    for (const deadline = Date.now() + 30_000; Date.now() < deadline;) {
      const found = await evaluate(page, findOverflow);
      if (found.width === width) return found.overflow;
    }
    throw new Error(`${page.url()} does not become ${width}px wide`);
  };
  const assertFits = async (width) => {
    const overflow = await measureAt(width);
    if (overflow) throw new Error(`sideways scroll at ${width}: ${overflow} on ${page.url()}`);
  };
  await assertFits(before);
  const others = widths.filter((width) => width !== before);
  if (others.length === 0) return;
  try {
    for (const width of others) {
      await emulateWidth(width);
      await assertFits(width);
    }
  } finally {
    await emulateWidth(before);
    await measureAt(before);
  }
}

/**
 * Asserts that every control is at least `least` px high (R-U-4): 44 on ordinary pages, 60 in the elder version.
 * A link inside a sentence counts with its padding; a checkbox or radio button counts with its label or table cell.
 */
export async function assertTargetSizes(page, least = 44, within = "main, header, footer") {
  const small = await evaluate(page, (least, within) => {
    const isShown = (e) => e.getClientRects().length > 0 && getComputedStyle(e).visibility !== "hidden" && !e.closest(".sr, .skip");
    const all = [...document.querySelectorAll(within)].flatMap((e) => [...e.querySelectorAll("a[href], button, summary, select, textarea, input:not([type=hidden])")]);
    return all.filter(isShown).map((e) => {
      const box = (e.matches("[type=checkbox], [type=radio]") && e.closest("label.pick, label.tile, td")) || e;
      const r = box.getBoundingClientRect();
      return { what: e.tagName.toLowerCase() + " " + (e.textContent.trim() || e.name || "").slice(0, 20), w: Math.round(r.width), h: Math.round(r.height) };
    }).filter((x) => x.h < least - 0.5).map((x) => x.what + " " + x.w + "x" + x.h);
  }, least, within);
  if (small.length > 0) throw new Error(`smaller than ${least}px on ${page.url()}: ${small.slice(0, 8).join("; ")}`);
}

/** Runs in the page. Opening the document anew drops its listeners, and the scripts of the new markup run as they do after a navigation. */
function rewriteDocument(url, html) {
  history.replaceState(null, "", url);
  document.open();
  const loaded = new Promise((done) => addEventListener("load", () => done(), { once: true }));
  document.write(html);
  document.close();
  scrollTo(0, 0);
  return loaded;
}

/**
 * Returns `show(answer, html)` for a crawler, which shows an answer that was fetched with the page's cookies. It writes the markup into the
 * loaded document, which saves a navigation and a second rendering by the server. It navigates where that would make a difference: if the
 * answer is a redirect or an error, sets a cookie, or comes with other policies than the document has. It also navigates to and from a
 * page with a script of its own, which could otherwise go on working in the next page.
 */
export function makeViewer(page) {
  const listPolicies = (headers) => ["content-security-policy", "permissions-policy", "content-type"].map((name) => headers[name]).join("\n");
  let loadedPolicies;
  return async (answer, html) => {
    const isPlain = answer.status === 200 && !/<script(?! src="\/assets\/(wugong|outbox)-)/.test(html);
    if (isPlain && !answer.headers.has("set-cookie") && listPolicies(Object.fromEntries(answer.headers)) === loadedPolicies) {
      return until(Date.now() + 60_000, evaluate(page, rewriteDocument, answer.url, html), answer.url);
    }
    const loaded = await page.goto(answer.url);
    loadedPolicies = isPlain ? listPolicies(loaded.headers()) : undefined;
  };
}

/** Prints the page to `out/NAME.pdf` and returns the number of sheets. */
export async function printPdf(page, name, options = {}) {
  const bytes = await page.pdf({ path: `${out}${name}.pdf`, printBackground: true, preferCSSPageSize: true, ...options });
  return (bytes.toString("latin1").match(/\/Type\s*\/Page[^s]/g) ?? []).length;
}
