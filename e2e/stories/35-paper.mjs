// Paper as it is really printed, by Chromium and as our PDF. PDFium puts it on "paper", a pen ticks it at the millimetres that
// docs/formats/sheets.md gives, and the photo comes back through the camera field.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { out } from "../browser.mjs";
import { cookies, walk } from "../walk.mjs";

export const name = "paper that comes back by camera";
export const modes = ["nojs"];

const script = fileURLToPath(new URL("../formats/fill_in.py", import.meta.url));
const tick = (x, y) => `tick:${x},${y}`;
const sign = (row) => `sign:130,${40 + 8 * row}`;
const came = (row) => [tick(58, 40 + 8 * row), sign(row)];

export async function run({ page: anybody, copy, mode, open, step, axe, noSideways, bigEnough, shot }) {
  const { t, button, link, field, says, look, as, day, menu } = walk({ anybody, mode, open, axe, noSideways, bigEnough });
  const p = await as("committee");
  const village = await p.locator("a.brand").getAttribute("href");
  /** Prints the sheet at an address both ways, and answers the two files. */
  const print = async (path, file) => {
    const files = [`${out}paper-${file}-browser.pdf`, `${out}paper-${file}-own.pdf`];
    await p.goto(path);
    await look(p, true);
    await shot(`sheet-${file}`, p);
    const printed = await p.pdf({ path: files[0], preferCSSPageSize: true });
    assert.equal(printed.toString("latin1").match(/\/Type\s*\/Page[^s]/g).length, await p.locator("svg.drawn").count(), "no page spills over");
    const own = await fetch(`${p.url()}?as=pdf`, { headers: await cookies(p) });
    await writeFile(files[1], Buffer.from(await own.arrayBuffer()));
    return files;
  };
  const photograph = async (file, marks) => {
    await promisify(execFile)(process.env.WUGONG_PYTHON ?? "python3", [script, file, "0", `${file}.jpg`, ...marks]);
    await field(p, "pile-photo").setInputFiles(`${file}.jpg`);
    await button(p, "pile-send").click();
    await says(p, t("pile-taken", { n: 1 }));
  };
  const column = (n) => p.locator(`main tbody td:nth-of-type(${n})`).allInnerTexts();
  let meeting;

  await step("both prints of a sign-in sheet are read, and a doubt is settled beside its cut-out", async () => {
    await menu(p, "meetings");
    await p.locator("main tbody tr").filter({ hasText: t("meeting-state-open") }).locator('a[href^="/meetings/"]').first().click();
    meeting = p.url();
    const files = await print(`${meeting}/sign-in`, "sign-in");
    const rows = await p.locator("svg.drawn").first().locator('text[x="10.00"]', { hasText: /^\d+ / }).count();
    await p.goto(meeting);
    await link(p, "pile-sign-in").click();
    await look(p);
    await shot("empty", p);
    await photograph(files[0], [...came(0), ...came(rows - 1), sign(3)]);
    await photograph(files[1], [...came(0), ...came(rows - 1), ...came(3), ...came(5)]);
    await shot("waiting", p);
    await link(p, "pile-ask", { n: 1 }).click();
    await says(p, t("pile-why-signed-only"));
    await look(p);
    await shot("doubt", p);
    await button(p, "pile-came").click();
    await says(p, t("pile-page-sums", { came: 3, proxy: 0, absent: rows - 3 }));
    assert.equal(await p.locator(".slip", { hasText: t("pile-second-photo") }).locator("li").count(), 1);
    await look(p);
    await shot("rows", p);
    await p.locator('form[action$="/confirm"] button').click();
    await p.locator('main a[href*="?page="]').click();
    await says(p, t("pile-page-sums", { came: 4, proxy: 0, absent: rows - 4 }));
  });
  await step("python-docx opens the Word files of a notice and of minutes", async () => {
    const reader = fileURLToPath(new URL("../formats/read_docx.py", import.meta.url));
    const before = p.url();
    for (const [sheet, pictures] of [["notice", 1], ["minutes", 0]]) {
      await p.goto(`${meeting}/${sheet}`);
      const [file] = await Promise.all([p.waitForEvent("download"), link(p, "sheet-docx").click()]);
      await file.saveAs(`${out}${sheet}.docx`);
      const found = JSON.parse((await promisify(execFile)(process.env.WUGONG_PYTHON ?? "python3", [reader, `${out}${sheet}.docx`])).stdout);
      assert.deepEqual([found.margins, found.pictures, found.tables > 0], [[37, 26, 35, 28], pictures, true]);
      await says(p, found.title[0]);
    }
    await p.goto(before);
  });
  await step("both prints of a secret ballot give a second count", async () => {
    await p.goto(`${meeting}/motions`);
    const put = p.locator('form[action$="/motions"]');
    await field(put, "motion-text").fill("塘边那块空地修成晒谷场，三年内分两期做完，每期不超过六万元。");
    await field(put, "motion-mode").selectOption({ label: t("ballot-mode-secret") });
    await field(put, "competence-affair").selectOption("construction");
    await button(put, "motion-put").click();
    const pile = await link(p, "pile-ballots").getAttribute("href");
    const files = await print(await link(p, "pile-print-ballot").getAttribute("href"), "ballot");
    await p.goto(pile);
    await photograph(files[0], [tick(58, 124)]);
    await photograph(files[1], [tick(182, 124)]);
    await look(p);
    await shot("ballots", p);
    await button(p, "pile-confirm").click();
    await says(p, t("pile-second-kept"));
    assert.deepEqual(await column(2), ["1", "0", "1", "0"]);
  });
  await step("both prints of a priority vote's ballot are read", async () => {
    const resident = await as("resident");
    const poll = /\/polls\/[^/?#]+/.exec(await resident.locator('main a[href^="/polls/"]').first().getAttribute("href"))[0];
    const files = await print(`${poll}/sheet`, "poll");
    await p.goto(`${poll}/keep`);
    await link(p, "pile-ballots").click();
    await photograph(files[0], [tick(182, 64), tick(182, 92)]);
    await photograph(files[1], [tick(182, 78)]);
    assert.deepEqual(await column(2), [], "nobody sees how a running vote stands");
    await button(p, "pile-confirm").click();
    await says(p, t("pile-second-kept"));
    assert.equal((await (await copy()).sql("SELECT sums FROM second_count WHERE sums LIKE '[1,1,1,0%'")).length, 1);
  });
  await step("both prints of a questionnaire are read and entered", async () => {
    await anybody.goto("/");
    await p.goto(`${village}/matters?state=finished`);
    // A matter that was only answered has no work to ask about.
    const finished = await Promise.all((await p.locator('main a[href^="/m/"]').all()).map((row) => row.getAttribute("href")));
    for (const href of finished) {
      await p.goto(`${/\/m\/[^/?#]+/.exec(href)[0]}/survey`);
      if (await field(p, "survey-own").count()) break;
    }
    await field(p, "survey-own").fill("路好不好走\n路灯亮不亮\n沟通不通\n施工的时候吵不吵，灰大不大，出门方便不方便，完工以后场地收拾得干净不干净\n账目公开得清楚不清楚");
    await field(p, "survey-agreed-by").fill("塆会");
    await field(p, "survey-agreed-on").fill(await day(0));
    await button(p, "survey-make-go").click();
    await p.waitForURL(/\/surveys\//);
    const survey = p.url();
    const files = await print(`${survey}/sheet`, "survey");
    await p.goto(`${survey}/keep`);
    await link(p, "pile-questionnaires").click();
    await photograph(files[0], [tick(189, 70.5), tick(41, 70.5 + 7 * 24)]);
    await photograph(files[1], [tick(188, 44), tick(115, 70.5)]);
    // The six items between the two ticks seem unanswered, so each is shown.
    await p.locator('main a[href*="ask="]').first().click();
    await shot("unanswered", p);
    for (let item = 0; item < 6; item += 1) await button(p, "pile-unanswered").click();
    await says(p, t("pile-answered", { n: 1 }));
    assert.deepEqual(await column(1), [], "the sums of one sheet are somebody's answers");
    await look(p);
    await shot("questionnaires", p);
    await field(p, "pile-sheets").fill("2");
    await button(p, "pile-confirm").click();
    await says(p, t("pile-entered", { n: 1 }));
    const [tally] = await (await copy()).sql("SELECT sums FROM survey_tally WHERE sums LIKE '%own5%'");
    assert.deepEqual(JSON.parse(tally).areas[0].sums.counters, { gain: { valid: 1, boxes: [0, 0, 0, 0, 1] }, own5: { valid: 1, boxes: [1, 0, 0, 0, 0] } });
  });
}
