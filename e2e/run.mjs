// Checks the stylesheet, then runs the stories of e2e/stories in a real browser against freshly started demos.
//   node run.mjs [WORD..]     only stories whose file name contains one of the words
//   WUGONG_BIN                the program (default: target/debug/wugong, or under CARGO_TARGET_DIR)
//   WUGONG_MODE               only this mode of each story; `first` is the first that it lists, and `further` all others
//   WUGONG_LENGTH             `long` runs only the stories that export `isLong`, and `short` only the others
//   WUGONG_E2E_NOW            the time at which the demo starts (default: in clock.mjs)
//   WUGONG_E2E_JOBS           how many stories run in parallel (default: one more than there are processors)
//   WUGONG_E2E_SHORTCUTS      `off` leaves every locator to Playwright; `compare` asserts that shortcuts.mjs finds the same elements
//   WUGONG_BASE               a demo that is already running; none is started, and stories run one at a time
//   WUGONG_SHOTS              draws every story and saves its screenshots in e2e/out; without it a failure saves the pages' markup
//   WUGONG_PYTHON             a Python with formats/requirements.txt installed (default: python3)
//   CHROMIUM                  the browser (default: /usr/bin/chromium)
// A story is a module that exports `name`, `run(tools)` and optionally `modes`, a list of keys of MODES (default: plain). It runs once per
// mode, each time on its own demo. `runJob` lists the tools. A story that exports `after`, the file name of another story, runs right after
// that one on the same demo, and gets that one's return value as the tool `before`. Pages from the tools `page` and `open` have service
// workers only in the modes that the story lists in `workerModes`. They are drawn only if it exports `needsFrames` (see frames.mjs).
// `./x test` reads the lines `time <seconds> browser <id>`, `SKIPPED <id>: <reason>` and the last line, `N passed, M failed`.
import { readdir, writeFile } from "node:fs/promises";
import { cpus } from "node:os";
import { join } from "node:path";
import { assertAccessible, axeCounts } from "./axe.mjs";
import { assertNoSidewaysScroll, assertTargetSizes, desk, launchBrowser, out, phone, printPdf } from "./browser.mjs";
import { checkCss } from "./css70.mjs";
import { prepareDemo, removeTempFolders, startDemo } from "./demo.mjs";
import { until } from "./devtools.mjs";
import { shortcutCounts } from "./shortcuts.mjs";

const here = new URL(".", import.meta.url).pathname;
const filters = process.argv.slice(2);
const timeLines = [];
let passed = 0;
let failed = 0;

/** Playwright sets no limit on a script that waits in the page. */
const STEP_LIMIT_MS = 10 * 60_000;

const MODES = {
  plain: {},
  nojs: { context: { javaScriptEnabled: false } },
  elder: { switches: ["elder"] },
  max: { switches: ["elder", "max"] },
  en: { switches: ["en"] },
  "elder-nojs": { switches: ["elder"], context: { javaScriptEnabled: false } },
  "elder-en": { switches: ["elder", "en"] },
  dark: { context: { colorScheme: "dark" } },
  desk: { context: { viewport: desk } },
};

/** The links that change type size, language and theme: in the header, in the footer, or under "mine". */
const SWITCHES = { elder: "look=elder", max: "look=max", plain: "look=plain", en: "lang=en", zh: "lang=zh", dark: "theme=dark", light: "theme=light" };

/** These start first, so that the run does not end with one long story on one processor. */
const LONG_STORIES = ["10-pages.mjs", "05-road.mjs", "02-matter.mjs", "11-narrow.mjs", "34-assembly.mjs"];

async function clickSwitch(page, name) {
  if (["max", "dark", "light"].includes(name)) await page.locator('a[href="/mine"]').first().click();
  await page.locator(`a[href*="${SWITCHES[name]}"]:visible`).first().click();
  await page.waitForLoadState();
}

/** Adds to `problems` what no page may do: ask another origin, get a 5xx response, break its own CSP, or throw in a script. */
function watchForProblems(page, base, problems) {
  page.on("request", (r) => { if (!r.url().startsWith(`${base}/`) && !/^(data|blob|about):/.test(r.url())) problems.push(`request to ${r.url()}`); });
  page.on("response", (r) => { if (r.status() >= 500) problems.push(`${r.status()} from ${r.request().method()} ${r.url()}`); });
  page.on("pageerror", (e) => problems.push(`script error on ${page.url()}: ${e.message}`));
  page.on("console", (m) => { if (m.type() === "error" && !/Failed to load resource/.test(m.text())) problems.push(`console on ${page.url()}: ${m.text()}`); });
}

/** Runs a chain of stories in one mode, on one demo. */
async function runJob({ mode, files }) {
  const draws = Boolean(process.env.WUGONG_SHOTS) || files.some((file) => stories.get(file).needsFrames);
  const browser = draws ? drawingBrowser : quickBrowser;
  const contexts = [];
  const problems = [];
  const pagesWithoutScript = new WeakSet();
  const switchCookies = new Map();
  let server, page, id, hasWorkers, stepCount, stepTitle, storyStarted;
  const beginStory = (file) => {
    id = `${file.replace(/\.mjs$/, "")}${mode === "plain" ? "" : `-${mode}`}`;
    hasWorkers = stories.get(file).workerModes?.includes(mode);
    [stepCount, stepTitle, storyStarted] = [0, "before the first step", Date.now()];
  };
  const recordTime = () => timeLines.push(`time ${((Date.now() - storyStarted) / 1000).toFixed(1)} browser ${id}`);
  beginStory(files[0]);
  try {
    server = await startDemo();
    const { base, command, copy, sql } = server;
    /**
     * Opens a page for a new visitor, who has separate cookies, at the path `startAt` if one is given. The first visitor of a mode presses
     * its switches; later ones get the cookies that these set.
     */
    const openPage = async (pageMode = mode, { startAt, ...options } = {}) => {
      if (!(pageMode in MODES)) throw new Error(`no mode ${pageMode}`);
      const { context: modeOptions, switches } = MODES[pageMode];
      const context = await browser.newContext({ baseURL: base, viewport: phone, locale: "zh-CN", timezoneId: "Asia/Shanghai", colorScheme: "light", ...modeOptions, ...options });
      context.setDefaultTimeout(15_000);
      contexts.push(context);
      // A worker nearly doubles the cost of a page. Without this property the site behaves as in a browser that has no workers.
      if (!hasWorkers) await context.addInitScript("delete Navigator.prototype.serviceWorker");
      const page = await context.newPage();
      if (modeOptions?.javaScriptEnabled === false) pagesWithoutScript.add(page);
      watchForProblems(page, base, problems);
      if (switchCookies.has(pageMode)) {
        await context.addCookies(switchCookies.get(pageMode));
        await page.goto(startAt ?? "/");
        return page;
      }
      if (switches) {
        await page.goto("/");
        for (const name of switches) await clickSwitch(page, name);
        switchCookies.set(pageMode, (await context.cookies()).filter(({ name }) => switches.some((one) => SWITCHES[one].startsWith(`${name}=`))));
      }
      if (startAt) await page.goto(startAt);
      return page;
    };
    const saveScreenshot = async (name = String(stepCount).padStart(2, "0"), of = page, options = {}) =>
      process.env.WUGONG_SHOTS && of.screenshot({ path: `${out}${id}-${name}.png`, fullPage: true, ...options });
    /** `skipBecause` names a missing tool or datum. With it the step does not run, and counts neither as passed nor as failed. */
    const runStep = async (title, action, { skipBecause } = {}) => {
      stepCount += 1;
      stepTitle = title;
      if (skipBecause) return console.log(`SKIPPED ${id}: ${skipBecause} (${title})`);
      const stepStarted = Date.now();
      await until(stepStarted + STEP_LIMIT_MS, Promise.resolve(action()), "the step to end; a story that waits for a lazy image or a frame must export needsFrames");
      if (problems.length > 0) throw new Error(problems.splice(0).join("\n"));
      passed += 1;
      console.log(`ok   ${id}: ${title} (${Date.now() - stepStarted} ms)`);
    };
    let before;
    for (const file of files) {
      beginStory(file);
      page ??= await openPage();
      before = await stories.get(file).run({
        page, browser, base, command, copy, sql, mode, before,
        open: openPage,
        step: runStep,
        shot: saveScreenshot,
        press: clickSwitch,
        noSideways: assertNoSidewaysScroll,
        bigEnough: assertTargetSizes,
        axe: (of = page) => assertAccessible(of, { scripts: !pagesWithoutScript.has(of) }),
        pdf: (name, of = page, options = {}) => printPdf(of, `${id}-${name}`, options),
      });
      if (stepCount === 0) throw new Error("the story has no step");
      recordTime();
    }
  } catch (e) {
    failed += 1;
    recordTime();
    const lines = server?.readLog?.().split("\n").slice(-15).map((line) => `| ${line}`) ?? [];
    console.log([`FAIL ${id}: ${stepTitle}`, ...String(e.stack ?? e).split("\n"), ...(lines.length > 0 ? ["the program's last lines:", ...lines] : [])].join("\n     "));
    // The failure can be on any visitor's page.
    for (const [i, one] of contexts.flatMap((context) => context.pages()).entries()) {
      const path = `${out}${id}-failed-${i}`;
      await (draws ? one.screenshot({ path: `${path}.png`, fullPage: true }) : one.content().then((html) => writeFile(`${path}.html`, html))).catch(() => {});
    }
  } finally {
    for (const context of contexts) await context.close().catch(() => {});
    await server?.stop();
  }
}

/** The files of the stories that must run before this one, then its own. */
function listChain(file) {
  const { after } = stories.get(file);
  return [...(after ? listChain(after) : []), file];
}

function selectModes({ modes = ["plain"] }) {
  const wanted = process.env.WUGONG_MODE;
  if (wanted === "first") return modes.slice(0, 1);
  if (wanted === "further") return modes.slice(1);
  return modes.filter((mode) => (wanted ?? mode) === mode);
}

function hasWantedLength({ isLong = false }) {
  const wanted = process.env.WUGONG_LENGTH;
  return !wanted || wanted === (isLong ? "long" : "short");
}

/** One job per selected story and mode, long ones first. A story that another one continues runs in that one's job. */
function planJobs() {
  const selected = [...stories].flatMap(([file, story]) => selectModes(story).map((mode) => ({ file, mode, after: story.after })))
    .filter(({ file }) => hasWantedLength(stories.get(file)))
    .filter(({ file }) => filters.length === 0 || filters.some((word) => file.includes(word)));
  const rankStory = ({ file }) => (LONG_STORIES.includes(file) ? LONG_STORIES.indexOf(file) : LONG_STORIES.length);
  return selected.filter(({ file, mode }) => !selected.some((other) => other.after === file && other.mode === mode))
    .sort((a, b) => rankStory(a) - rankStory(b))
    .map(({ file, mode }) => ({ mode, files: listChain(file) }));
}

function countWorkers() {
  // Stories that share a demo would change each other's data.
  if (process.env.WUGONG_BASE) return 1;
  const setting = process.env.WUGONG_E2E_JOBS;
  // A story often waits, so one story more than there are processors keeps them all busy.
  if (!setting) return cpus().length + 1;
  if (!/^[1-9]\d*$/.test(setting)) throw new Error(`WUGONG_E2E_JOBS must be a whole number above 0, not ${setting}`);
  return Number(setting);
}

if (filters.length === 0 && process.env.WUGONG_MODE !== "further") ({ passed, failed } = checkCss());
const stories = new Map();
for (const file of (await readdir(join(here, "stories"))).filter((f) => f.endsWith(".mjs")).sort()) stories.set(file, await import(join(here, "stories", file)));
const jobs = planJobs();
let drawingBrowser, quickBrowser;
try {
  const workers = countWorkers();
  await prepareDemo();
  drawingBrowser = await launchBrowser();
  quickBrowser = await launchBrowser({ draws: false });
  const runJobs = async () => { for (let job = jobs.shift(); job; job = jobs.shift()) await runJob(job); };
  await Promise.all(Array.from({ length: workers }, runJobs));
} catch (e) {
  failed += 1;
  console.log(`FAIL ${String(e.stack ?? e)}`);
} finally {
  await Promise.all([drawingBrowser?.close(), quickBrowser?.close()]);
  await removeTempFolders();
}
for (const line of timeLines) console.log(line);
console.log(`axe checked ${axeCounts.checked} of ${axeCounts.requested} pages, ${axeCounts.withVisualRules} of them also for colours and sizes; the others had no new markup`);
console.log(`shortcuts did ${shortcutCounts.taken} actions on locators and left ${shortcutCounts.declined} to Playwright`);
console.log(`browser stories took ${(performance.now() / 1000).toFixed(1)} s`);
console.log(`${passed} passed, ${failed} failed`);
process.exit(failed > 0 || passed === 0 ? 1 : 0);
