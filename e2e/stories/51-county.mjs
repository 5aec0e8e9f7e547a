// One matter, told by a resident, an office, a panel, an unheard hamlet and an association. The year's report then counts all of it.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { out } from "../browser.mjs";
import { walk } from "../walk.mjs";

export const name = "a proposal, advice, a panel, a talk and an excavator reach the year's report";
export const modes = ["plain"];

const PROPOSAL = "周末给娃们放电影";

export async function run({ page: anybody, mode, open, step, shot, axe, noSideways, bigEnough }) {
  const { t, finish, button, link, pick, says, look, as, day, pass, menu } = walk({ anybody, mode, open, axe, noSideways, bigEnough });
  const seen = async (on, what) => {
    await shot(what, on);
    await look(on);
  };
  const choose = (on, field, value) => on.locator(`label:has([name=${field}][value="${value}"])`).click();
  const fill = async (on, values) => {
    for (const [field, value] of Object.entries(values)) await on.locator(`main [name=${field}]`).fill(value);
  };
  const path = (on) => new URL(on.url()).pathname;
  await anybody.goto("/");
  // The story takes days, and one report must cover them all.
  if ((await day()).slice(0, 4) !== (await day(5)).slice(0, 4)) await pass(5);
  const resident = await as("resident");
  let committee = await as("committee");
  let [matter, panel] = ["", ""];

  await step("a resident proposes, supervision shows it, and the committee makes it an option", async () => {
    await resident.goto("/search?q=空教室做什么用");
    await resident.locator('main a[href^="/m/"]').first().click();
    matter = path(resident);
    await link(resident, "options-compare").click();
    await link(resident, "proposal-new").click();
    await resident.locator("label:has([name=at])").first().click();
    await fill(resident, { title: PROPOSAL, words: "挂一块白布就行。" });
    await seen(resident, "propose");
    await button(resident, "proposal-send").click();
    const supervision = await as("supervision");
    await supervision.goto("/work?kind=proposal_review");
    await supervision.locator('main a[href$="/review"]').first().click();
    await choose(supervision, "find", "show");
    await seen(supervision, "review");
    await button(supervision, "conversation-find-go").click();
    await committee.goto(path(supervision));
    await link(committee, "proposal-take-up-option").click();
    await fill(committee, { cost: "300", benefits: "全村的孩子", pays: "村集体", upkeep: "村委会", feasibility: "要借投影仪" });
    await button(committee, "proposal-take-up-option").click();
  });
  await step("an office advises on it", async () => {
    const office = await as("office");
    await office.locator(`main a[href^="${matter}"]`).first().click();
    await pick(office, PROPOSAL);
    await choose(office, "verdict", "conditional");
    await fill(office, { text: "门口的水沟先盖上。" });
    await button(office, "option-note-send").click();
    await says(office, "门口的水沟先盖上");
    await seen(office, "options");
  });
  await step("an unheard hamlet gets its talk", async () => {
    await committee.goto(`${matter}/reach`);
    const countHeard = () => committee.locator("main h2", { hasText: t("reach-heard") }).count();
    const before = await countHeard();
    await seen(committee, "reach");
    await committee.goto((await committee.locator('main a[href^="/talks/call"]').last().getAttribute("href")).replace("/call", "/new"));
    await committee.locator("main textarea").first().fill("离得远，晚上要有人接送");
    await committee.locator("main button.go").click();
    await committee.goto(`${matter}/reach`);
    assert.equal(await countHeard(), before + 1);
  });
  await step("an association brings the excavator", async () => {
    await menu(committee, "works", "offers");
    await link(committee, "want-new").click();
    await committee.locator("[name=trade]").selectOption("excavator");
    await committee.locator("[name=target]").selectOption(await committee.locator("option", { hasText: "空教室" }).first().getAttribute("value"));
    await fill(committee, { units: "2", until: await day(30) });
    await button(committee, "resource-post").click();
    await pick(committee, "商会");
    await fill(committee, { units: "2" });
    await seen(committee, "want");
    await button(committee, "resource-introduce").click();
    const chamber = await as("association");
    await chamber.locator('main a[href^="/offers/own"]').first().click();
    await seen(chamber, "question");
    await button(chamber.locator("section", { hasText: t("trade-excavator") }), "offer-yes").click();
    await committee.reload();
    await button(committee, "resource-delivered").click();
  });
  await step("three villagers volunteer, and are drawn beside one delegate", async () => {
    await committee.goto(`${matter}/panel`);
    await fill(committee, { title: "说事小组", task: "看看哪个方案合适", seats: "3", until: await day(1), draw_on: await day(3), draw_by: "在村部当众摇号" });
    await committee.locator("main summary").click();
    await pick(committee.locator("main details"), "青渡县知联会");
    await button(committee, "panel-make-go").click();
    panel = path(committee);
    await resident.goto(panel);
    await button(resident, "panel-join").click();
    for (const surname of ["葛", "喻"]) {
      await committee.goto(`${panel}/keep?q=${surname}`);
      await committee.getByRole("button", { name: t("panel-add-who") }).first().click();
    }
    await pass(1, 1);
    committee = await as("committee");
    await committee.goto(`${panel}/keep`);
    await finish(committee, "panel-lists-go");
    await pass(1);
    committee = await as("committee");
    await committee.goto(`${panel}/keep`);
    await fill(committee, { number: "417" });
    await button(committee, "panel-draw-go").click();
  });
  await step("the panel finds, and the committee answers", async () => {
    await resident.goto(panel);
    await link(resident, "panel-advice-write").click();
    await fill(resident, { villagers: "3", point_0: "先试放一个月" });
    await choose(resident, "advice_0", "common");
    await choose(resident, "agreed", "1");
    await seen(resident, "advice");
    await button(resident, "panel-advice-send").click();
    await committee.goto(path(resident));
    await link(committee, "wait-go-answer").click();
    await choose(committee, "way", "promise");
    await committee.locator("[name=taken_by]").selectOption("村委会");
    await fill(committee, { due: await day(20) });
    await seen(committee, "answer");
    await button(committee, "finding-send").click();
    await seen(committee, "findings");
  });
  await step("the year's report counts all of it, and python-docx opens its Word file", async () => {
    await menu(committee, "public", "annual_reports");
    await link(committee, "annual-new").click();
    await committee.locator("label:has([name=subject])").click();
    // In January the form offers last year.
    await committee.locator("[name=month]").selectOption({ index: 0 });
    await button(committee, "annual-save").click();
    await finish(committee, "annual-publish");
    await seen(committee, "report");
    const report = path(committee);
    const [file] = await Promise.all([committee.waitForEvent("download"), link(committee, "annual-docx").click()]);
    await file.saveAs(`${out}report.docx`);
    const reader = fileURLToPath(new URL("../formats/read_docx.py", import.meta.url));
    const found = JSON.parse((await promisify(execFile)(process.env.WUGONG_PYTHON ?? "python3", [reader, `${out}report.docx`])).stdout);
    assert.deepEqual([found.margins, found.tables > 0], [[37, 26, 35, 28], true]);
    await says(committee, found.title[0]);
    const records = { proposals: PROPOSAL, advised_options: PROPOSAL, panel_advice: "先试放一个月", talks: "空教室", agreements: t("trade-excavator") };
    for (const [figure, text] of Object.entries(records)) {
      await anybody.goto(report);
      await anybody.locator(`main a[href$="/${figure}"]`).click();
      await says(anybody, text);
    }
  });
}
