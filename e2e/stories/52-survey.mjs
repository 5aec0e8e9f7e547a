// A township's field survey by phone, paper and an offline visit, and its selection round with seven judges.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { out } from "../browser.mjs";
import { phone } from "../kit.mjs";
import { walk } from "../walk.mjs";

export const name = "a field survey ends in answered needs, and a selection in a village's feature";
export const needsFrames = true;

const TEXT = "赶集方便不方便\n1. 您常去赶集吗？\nA.常去 B.不去（跳至第3题）\n2. 怎么去？\n○走路 ○坐车\n3. 路面满意吗？\n○满意 ○不满意\n4. 还想说什么？";
const python = async (script, ...args) =>
  (await promisify(execFile)(process.env.WUGONG_PYTHON ?? "python3", [fileURLToPath(new URL(`../formats/${script}`, import.meta.url)), ...args])).stdout;

export async function run({ page: anybody, browser, base, sql, mode, open, step, shot, axe, noSideways, bigEnough }) {
  const { t, finish, button, link, field, pick, says, look, as, day, pass } = walk({ anybody, mode, open, axe, noSideways, bigEnough });
  const seen = async (on, what) => {
    await shot(what, on);
    await look(on);
  };
  const choose = (on, name, value) => on.locator(`label:has([name=${name}]${value ? `[value="${value}"]` : ""})`).first().click();
  const fill = async (on, values) => {
    for (const [name, value] of Object.entries(values)) await on.locator(`main [name=${name}]`).fill(value);
  };
  const download = async (path, file) => {
    await writeFile(out + file, Buffer.from(await (await fetch(base + path)).arrayBuffer()));
    return out + file;
  };
  await anybody.goto("/");
  let host = await as("township");
  const begin = async (template) => {
    await host.goto("/surveys");
    await link(host, "survey-begin").click();
    await host.locator(`main a[href*="template=${template}"]`).click();
  };
  let [survey, round] = ["", ""];

  await step("the township pastes a questionnaire and fixes its sample, and pyxform converts the export", async () => {
    await begin("field");
    await field(host, "survey-place").selectOption({ label: "竹溪村" });
    await fill(host, { text: `${TEXT}\n5. 您的电话：` });
    await seen(host, "paste");
    await button(host, "survey-preview").click();
    await says(host, t("survey-finding-forbidden"));
    await choose(host, "coverage", "sample");
    await fill(host, { size: "20", lot_method: "当众掷骰子", until: await day(2) });
    await seen(host, "preview");
    await button(host, "survey-make-go").click();
    survey = new URL(host.url()).pathname;
    const { xform, warnings } = JSON.parse(await python("convert_xlsform.py", await download(`${survey}?file=xlsform`, "xlsform.xlsx")));
    assert.deepEqual(warnings, []);
    assert.match(xform, /relevant="not\(selected\( \/data\/q1 , '2'\)\)"/);
  });
  await step("it fixes a round's criteria and seven judges, and a village enters", async () => {
    await begin("selection");
    await choose(host, "level", "village");
    for (const judge of ["官桥镇商会", "官桥镇水管站"]) await pick(host, judge);
    await fill(host, { title: "评一村一特色", criteria: "实惠 60\n长久 40", bar: "70", paper_judges: "甲\n乙\n丙\n丁\n戊", entries_until: await day(1), until: await day(2) });
    await seen(host, "round");
    await button(host, "survey-publish-plan").click();
    round = new URL(host.url()).pathname;
    const committee = await as("committee");
    await committee.goto(round);
    await link(committee, "survey-entry").click();
    await fill(committee, { name: "塘边议事", description: "在塘边商量塘的事。" });
    await pick(committee, "西巷一下雨就淹");
    await seen(committee, "entry");
    await button(committee, "survey-entry-save").click();
  });
  await step("the sample is drawn, and a drawn household answers on its phone", async () => {
    await pass(1, 1);
    const resident = await as("resident");
    await resident.goto(survey);
    await host.goto(`${survey}/keep`);
    await fill(host, { lot_text: await findTextThatDraws(resident) });
    await button(host, "survey-draw").click();
    await resident.goto("/");
    await resident.locator(`main a[href^="${survey}"]`).first().click();
    if (!resident.url().endsWith("/answer")) await link(resident, "survey-answer").click();
    await choose(resident, "pick-1", "1");
    await button(resident, "survey-next-page").click();
    await choose(resident, "pick-3", "2");
    await fill(resident, { "text-4": "桥头路灯不亮" });
    await seen(resident, "answer");
    await button(resident, "survey-send").click();
    await says(resident, t("survey-thanks"));
  });
  /** Repeats the public draw by docs/formats/surveys.md, until a text draws the number on the resident's page. */
  async function findTextThatDraws(resident) {
    const digest = (text) => createHash("sha256").update(text).digest("hex");
    const plan = await (await fetch(`${base}${survey}?file=plan`)).text();
    const { places } = JSON.parse(plan).sampling;
    const own = /片的(\d+)号/.exec(await resident.locator("main").innerText())[1];
    const length = places.reduce((sum, one) => sum + one.households, 0);
    for (let text = 111111; ; text += 1) {
      const key = (n) => digest(["sample-v1", digest(plan), text, places[0].code, n].join("\0"));
      if (Array.from({ length }, (_, at) => key(at + 1)).filter((other) => other < key(own)).length < 20) return `${text}`;
    }
  }
  await step("a visitor without a network hands over the phone at eight doors, and a sheet at one", async () => {
    const own = await phone({ base, t, role: "township", browser });
    const p = own.page;
    try {
      await own.go(`${survey}/visit?area=0`);
      await says(p, t("survey-visit-ready"));
      await own.flight(true);
      await p.reload();
      for (const words of ["想通公交车", "水压太小", ...Array(6).fill("")]) {
        await choose(p, "household");
        await button(p, "survey-visit-hand-over").click();
        await choose(p, "pick-1", "2");
        assert.equal(await p.getByText("怎么去").isVisible(), false);
        await choose(p, "pick-3", "1");
        if (words) await fill(p, { "text-4": words });
        await button(p, "survey-visit-finish").click();
      }
      await choose(p, "household");
      await choose(p, "outcome", "handed_out");
      await button(p, "survey-visit-save").click();
      await p.reload();
      await says(p, t("survey-visit-waiting", { n: 9 }));
      await seen(p, "visit");
      await own.flight(false);
      await says(p, t("survey-visit-sent"));
      assert.deepEqual(own.errors, []);
    } finally {
      await own.close();
    }
  });
  await step("the camera reads the sheet", async () => {
    const file = await download(`${survey}/sheet?as=pdf`, "questionnaire.pdf");
    const [layout] = await sql("SELECT layout FROM tick_sheet ORDER BY rowid DESC LIMIT 1");
    const ticks = JSON.parse(layout).groups.slice(1).map(({ boxes: [{ x, y }] }) => `tick:${x + 3},${y + 3}`);
    await python("fill_in.py", file, "0", `${file}.jpg`, ...ticks);
    await host.goto(`${survey}/keep`);
    await seen(host, "keep");
    await link(host, "pile-questionnaires").click();
    await field(host, "pile-photo").setInputFiles(`${file}.jpg`);
    await button(host, "pile-send").click();
    await field(host, "pile-sheets").fill("1");
    await button(host, "pile-confirm").click();
    await says(host, t("pile-entered", { n: 1 }));
  });
  await step("two judges score on their phones, and five on paper", async () => {
    for (const [n, judge] of [await as("association"), await as("office"), ...Array(5).fill(host)].entries()) {
      await judge.goto(`${round}/score`);
      await judge.locator("main a", { hasText: t("survey-score-open") }).first().click();
      await choose(judge, "interest", "no");
      await fill(judge, { "mark-1": `${n ? 8 : 0}`, "mark-2": "9", ...(n ? {} : { visited_on: await day(), visit: "听了一场" }) });
      if (!n) await seen(judge, "sheet");
      await button(judge, "survey-score-save").click();
    }
  });
  await step("the result is published, and three remarks become needs that get answers", async () => {
    await pass(1);
    await host.goto(`${survey}/keep`);
    await finish(host, "survey-close");
    await says(host, "答这题的10份里有9份");
    await host.locator('main a[href$="/words"]').first().click();
    await seen(host, "words");
    const committee = await as("committee");
    const summaries = [];
    for (const group of await host.locator("main form section.slip").all()) {
      const summary = `问卷里提到：${(await group.locator("label.pick").first().innerText()).trim()}`;
      await group.locator('select[name^="outcome"]').selectOption("need");
      await group.locator('input[name^="summary"]').fill(summary);
      summaries.push(summary);
    }
    await button(host, "survey-group-save").click();
    await says(host, t("survey-remarks-none"));
    for (const summary of summaries) {
      await committee.goto("/work?kind=need_sort");
      await committee.locator("main li, main tr").filter({ hasText: summary }).locator('a[href^="/needs/"]').first().click();
      await choose(committee, "outcome", "do");
      await committee.locator("#sort [name=reply]").fill("已经办好了。");
      await button(committee, "needs-answer-send").click();
    }
    await anybody.goto(survey);
    await seen(anybody, "result");
    const matters = await anybody.locator("#themes a").evaluateAll((all) => all.map((one) => one.href));
    assert.equal(matters.length, 3);
    for (const matter of matters) {
      await anybody.goto(matter);
      await says(anybody, "已经办好了");
    }
  });
  await step("after its posting, the chosen entry shows with a picture on the village's and the county's page", async () => {
    await host.goto(`${round}/keep`);
    await finish(host, "survey-count-sheets");
    await fill(host, { "reason-0": "人人说得上话。" });
    await button(host, "survey-post").click();
    await seen(host, "posted");
    await pass(16);
    host = await as("township");
    await host.goto(`${round}/keep`);
    await button(host, "survey-confirm").click();
    for (const code of ["429921100201", "429921000000"]) {
      await anybody.goto(`/p/${code}`);
      assert.equal(await anybody.locator("#brands a", { hasText: "塘边议事" }).locator("img").count(), 1, code);
      await seen(anybody, `brands-${code}`);
    }
  });
}
