// What comes first, what people think, and who looks into it: a vote whose result the browser counts again, also from a saved page without a
// network; a conversation; a panel drawn by lot.
import assert from "node:assert/strict";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { printed, walk } from "../walk.mjs";

export const name = "a vote, a conversation, a panel";
export const modes = ["plain", "nojs"];

export async function run({ page: anybody, mode, open, step, axe, noSideways, bigEnough, shot, pdf }) {
  const { t, finish, button, link, field, pick, says, look, as, pass } = walk({ anybody, mode, open, axe, noSideways, bigEnough });
  let [p, resident] = [await as("committee"), await as("resident")];
  const scripts = mode !== "nojs";
  /** What is asked at one's home, by the page of the first stage. */
  const asked = async (who, key) => {
    await who.goto("/");
    await who.locator("header.top .brand").click();
    const home = new URL(who.url()).pathname;
    await who.goto(`${home}/stages/decide`);
    await who.locator("main a", { hasText: t(key) }).first().click();
  };
  /** Presses "count again here" and answers what it says. */
  const recounted = async (on, key) => {
    await button(on, key).click();
    await on.locator("[data-recount=says]:not(:empty)").waitFor();
    return on.locator("[data-recount=says]").innerText();
  };

  let poll = "";
  await step("a resident ticks what comes first, changes it, and the sum adds up without a script", async () => {
    await asked(resident, "poll-vote-about");
    await link(resident, "poll-vote").click();
    await look(resident);
    await button(resident, "poll-send").click();
    await says(resident, t("refusal-poll-nothing"));
    await pick(resident, "东头装6盏路灯");
    await pick(resident, "塘边装护栏");
    const sum = await resident.evaluate(() => getComputedStyle(document.querySelector(".spent"), "::after").content);
    assert.match(sum, /counter\(spent\)/);
    await shot("ballot", resident);
    await button(resident, "poll-send").click();
    await says(resident, t("poll-thanks"));
    await look(resident);
    poll = new URL(resident.url()).pathname;
    await link(resident, "poll-vote").click();
    assert.equal(await resident.locator("input[name=pick]:checked").count(), 2, "the ballot is as it was left");
    await pick(resident, "老井清淤加盖");
    await button(resident, "poll-send").click();
    await link(resident, "poll-sheet").click();
    await look(resident, true);
    await printed(resident, pdf, `ballot-${mode}`, { says: ["东头装6盏路灯", t("poll-sheet-how")] });
  });

  await step("paper does not replace that ballot unasked; after a withdrawal two people type the sheet", async () => {
    const hand = async () => {
      await p.goto(`${poll}/keep?q=${encodeURIComponent("柳建平")}`);
      await p.locator('form[action$="/paper"] button').first().click();
    };
    await hand();
    await says(p, t("poll-hand-wait"));
    await resident.goto(`${poll}/ballot`);
    await look(resident);
    await shot("asked", resident);
    await button(resident, "poll-withdraw").click();
    await says(resident, t("poll-withdrawn"));
    await hand();
    await says(p, t("poll-noted"));
    const checker = await as("supervision");
    await checker.goto(poll);
    await link(checker, "poll-check").click();
    for (const key of ["poll-went-out", "poll-came-back"]) await field(checker, key).fill("1");
    await pick(checker, t("poll-present"));
    await button(checker, "poll-witness-go").click();
    await says(checker, t("poll-noted"));
    for (const [who, n] of [[p, 0], [checker, 1]]) {
      await field(who, "poll-sheets-label").fill("1 3");
      await button(who, "poll-sheets-go").click();
      await says(who, t("poll-paper-typed", { keeper: 1, checker: n }));
    }
    await says(checker, t("poll-paper-alike"));
    await look(checker);
    await shot("check", checker);
  });

  await step("an earlier result says in plain words why, and the page counts it again without a network", async () => {
    await resident.goto("/");
    await resident.locator("header.top .brand").click();
    await anybody.goto(`${new URL(resident.url()).pathname}/stages/decide`);
    await anybody.locator("main a", { hasText: t("poll-told-about") }).first().click();
    await says(anybody, t("poll-stamp-in"));
    await look(anybody);
    await shot("result", anybody);
    await link(anybody, "poll-recount").click();
    await look(anybody);
    if (!scripts) return says(anybody, t("poll-recount-no-script"));
    assert.match(await recounted(anybody, "poll-recount-go"), new RegExp(t("poll-recount-good").split("{")[0]));
    // Whoever doubts changes a ballot.
    const ballots = anybody.locator("#ballots");
    await ballots.fill((await ballots.inputValue()).replace(/\n1;([\d,]+)\n/, "\n1;4\n"));
    assert.match(await recounted(anybody, "poll-recount-go"), new RegExp(t("poll-recount-bad").split("{")[0]));
    // Saved, as a browser saves a page with its parts, and opened where there is no network.
    await anybody.reload();
    const folder = await mkdtemp(join(tmpdir(), "saved-"));
    const src = await anybody.locator("script[src*=recount]").getAttribute("src");
    const [html, script] = await Promise.all([anybody.url(), new URL(src, anybody.url()).href].map((url) => anybody.request.get(url).then((r) => r.text())));
    await writeFile(join(folder, "page.html"), html.replace(src, "recount.js"));
    await writeFile(join(folder, "recount.js"), script);
    const saved = await anybody.context().browser().newContext({ offline: true });
    const away = await saved.newPage();
    await away.goto(`file://${folder}/page.html`);
    assert.match(await recounted(away, "poll-recount-go"), new RegExp(t("poll-recount-good").split("{")[0]));
    await saved.close();
    await rm(folder, { recursive: true });
    return undefined;
  });

  let talk = "";
  await step("people say what they think and add a thought, which the committee looks at by the rules", async () => {
    await asked(resident, "conversation-answer-about");
    await link(resident, "conversation-answer").click();
    await look(resident);
    for (const one of await resident.locator("form fieldset").all()) await one.locator("label.pick").first().click();
    await button(resident, "conversation-send").click();
    await says(resident, t("conversation-thanks"));
    await look(resident);
    await link(resident, "conversation-answer").click();
    await field(resident, "conversation-add-text").fill("塘埂上栽一排柳树");
    await button(resident, "conversation-add-go").click();
    await says(resident, t("conversation-added"));
    talk = new URL(resident.url()).pathname;
    await p.goto(talk);
    await link(p, "conversation-keep").click();
    await look(p);
    await field(p, "conversation-find").selectOption("show");
    await button(p, "conversation-find-go").click();
    await resident.reload();
    await says(resident, "塘埂上栽一排柳树");
  });

  let panel = "";
  await step("who wants to says yes, also by word of mouth", async () => {
    await asked(resident, "panel-join-about");
    await look(resident);
    panel = new URL(resident.url()).pathname;
    await button(resident, "panel-join").click();
    await says(resident, t("panel-joined"));
    await p.goto(`${panel}/keep`);
    await look(p);
    await field(p, "poll-find").fill("柳");
    await button(p, "poll-find-go").click();
    await look(p);
    // Somebody who has not said yes yet: the first for whom it is not refused.
    for (let at = 0; ; at += 1) {
      await p.goto(`${panel}/keep?q=${encodeURIComponent("柳")}`);
      await p.getByRole("button", { name: t("panel-add-who") }).nth(at).click();
      if (await p.locator("main .note[data-done]").count()) break;
      assert.ok(at < 15, "everybody said yes already");
    }
  });

  await step("the committee asks something new: a mistake stands beside its line and loses nothing", async () => {
    await p.goto("/");
    await p.locator("header.top .brand").click();
    await p.goto(`${new URL(p.url()).pathname}/matters`);
    await p.locator('main th a[href^="/m/"]').first().click();
    const matter = new URL(p.url()).pathname;
    for (const what of ["conversation", "panel", "poll"]) {
      await p.goto(`${matter}/${what}`);
      await look(p);
    }
    await field(p, "poll-title").fill("公家的钱先办哪件");
    await field(p, "poll-budget").fill("20000");
    await field(p, "poll-options").fill("路灯，12000\n护栏");
    await field(p, "poll-decided-by").fill("组会");
    await button(p, "poll-make-go").click();
    await says(p, t("refusal-poll-option-line", { line: 2 }));
    assert.equal(await field(p, "poll-options").inputValue(), "路灯，12000\n护栏");
    await field(p, "poll-options").fill("路灯，12000\n护栏，9000");
    await button(p, "poll-make-go").click();
    await says(p, "护栏");
  });

  await step("after the last day the ballots are counted, lists are published, and a number draws one of them", async () => {
    await pass(5, 1, 1);
    p = await as("committee");
    await p.goto(`${panel}/keep`);
    await look(p);
    await finish(p, "panel-lists-go");
    await says(p, t("panel-say-booked"));
    resident = await as("resident");
    await resident.goto(panel);
    await says(resident, t("panel-number-is"));
    await link(resident, "panel-sheet").click();
    await look(resident, true);
    await link(resident, "panel-sheet-back").click();
    await look(resident);
    await shot("panel", resident);
    await pass(5);
    p = await as("committee");
    await p.goto(`${panel}/keep`);
    await field(p, "panel-ticket").fill("417");
    await button(p, "panel-draw-go").click();
    await says(p, t("panel-say-drawn", { ticket: "417" }));
    // Somebody cannot come: first it is asked whether they said so, then the next on the lists comes.
    await p.goto(`${panel}/keep`);
    await button(p, "panel-gone-go").click();
    await says(p, t("panel-gone-ask"));
    await look(p);
    await field(p, "panel-gone-asked").check();
    await button(p, "panel-gone-go").click();
    await says(p, t("poll-noted"));
    await anybody.goto(panel);
    await says(anybody, t("panel-changed-note"));
    await look(anybody);
    await shot("drawn", anybody);
    await link(anybody, "panel-recount").click();
    await look(anybody);
    if (scripts) assert.match(await recounted(anybody, "panel-recount-go"), new RegExp(t("panel-recount-good").split("{")[0]));
    await p.goto(`${poll}/keep`);
    await look(p);
    await finish(p, "poll-close");
    await says(p, t("poll-stamp-in"));
    await anybody.goto(talk);
    await says(anybody, t("conversation-key-pass"));
    await look(anybody);
    await shot("talk", anybody);
  });
}
