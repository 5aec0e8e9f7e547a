// The kit at the door of bodies that do not count households: members of a collective, with a mandate and online, and owners by area.
import assert from "node:assert/strict";
import { phone, taken } from "../kit.mjs";
import { acceptRoll, answerUsually, openDetails, photo, walk } from "../walk.mjs";

export const name = "the kit counts persons and area";
/** The kit fills its long lists after a frame. */
export const needsFrames = true;
export const workerModes = ["plain"];

const [OWN, COLLECTIVE, OWNERS] = ["429921100201", "429921100202", "429921100001"];

export async function run({ page: anybody, browser, base, sql, mode, open, step, axe, noSideways, bigEnough, shot }) {
  const { t, button, link, field, pick, says, look, pass, day } = walk({ anybody, mode, open, axe, noSideways, bigEnough });
  await anybody.goto("/");
  const a = await phone({ base, t, role: "committee", browser });
  const p = a.page;
  const place = (code) => `(SELECT id FROM place WHERE code = '${code}')`;
  const posts = await sql(`SELECT hex(id) FROM standing WHERE post = 'committee' AND place_id = ${place(OWN)}`);
  const there = (n) => p.locator("#there", { hasText: new RegExp(`^${n}$`) }).waitFor();
  const seen = async (what) => {
    await look(p);
    await shot(what, p, { fullPage: false });
  };
  let own;

  /** Calls a meeting of a body, waits for its day, takes its kit, and opens that in flight mode. */
  const called = async (code, affair, body) => {
    // The demo signs in the committee of one village only, so the story gives that committee another village.
    await sql(`UPDATE standing SET place_id = ${place(code)} WHERE hex(id) IN ('${posts.join("', '")}')`);
    await a.go(`/p/${code}/matters?state=talking`);
    await p.locator('main a[href^="/m/"]').first().click();
    await openDetails(p, "#about");
    await link(p, "competence-title").click();
    await p.locator(`label:has([name=affair][value=${affair}])`).click();
    await answerUsually(p);
    await p.locator("[name=reason]").fill("是大家共有的");
    await button(p, "competence-save").click();
    await link(p, "prepare-meeting").click();
    await p.locator(`label:has([name=mode][value="${body}"])`).click();
    await field(p, "call-venue").fill("会议室");
    await field(p, "call-held-on").fill(await day(16));
    if (await p.locator("[name=also_told]").count()) await p.locator("label:has([name=also_told])").click();
    await button(p, "call-go").click();
    await acceptRoll(p);
    const id = /meetings\/([^/?#]+)/.exec(p.url())[1];
    own = `lower(hex(meeting_id)) = '${id.replaceAll("-", "")}'`;
    await pass(16);
    await a.go(`/meetings/${id}`);
    await button(p, "kit-offer-take").click();
    await taken(p);
    await a.flight(true);
    await link(p, "kit-offer-open").click();
    await p.locator("summary", { hasText: t("kit-page-open") }).click();
    await field(p, "room-chair").fill("老何");
    await button(p, "room-open").click();
    await p.locator("#opening").waitFor({ state: "hidden" });
    return (await a.stored("names", `wugong.names:${id}`))[0];
  };
  const everybody = async (n) => {
    await pick(p, t("kit-page-by-sheet"));
    for (let at = 0; at === 0 || at < (await p.locator("#parts button").count()); at += 1) {
      await p.locator("#parts button").nth(at).dispatchEvent("click");
      await p.locator("#all-came:enabled").dispatchEvent("click");
      await p.locator('#units [aria-pressed="false"]').first().waitFor({ state: "detached" });
    }
    await there(n);
  };
  const put = async (affair, text) => {
    await link(p, "kit-page-votes").click();
    await field(p, "motion-text").fill(text);
    await field(p, "motion-mode").selectOption({ label: t("ballot-mode-hands") });
    await field(p, "competence-affair").selectOption(affair);
    await button(p, "motion-put").click();
    await link(p, "count-now").click();
    await field(p, "count-teller").fill("会计");
    await field(p, "count-scrutineer").fill("监事");
  };
  /** Closes the meeting, sends it, and enters it. */
  const entered = async () => {
    await p.locator("#motions li").getByText(t("outcome-passed")).waitFor();
    await link(p, "kit-page-end").click();
    await field(p, "kit-page-sheet").setInputFiles({ name: "sheet.png", mimeType: "image/png", buffer: photo() });
    await p.locator("#sheets:not(:empty)").waitFor();
    await button(p, "kit-page-agreed").click();
    await says(p, t("kit-say-lacks-nothing"));
    await button(p, "kit-page-done").click();
    await a.flight(false);
    await a.unsent(0);
    await link(p, "kit-page-join").click();
    await shot("join", p);
    await p.locator("form[data-join] button[name=do][value=enter]").click();
    await p.waitForURL(/meetings\/[^/]+$/);
    assert.deepEqual(await sql(`SELECT outcome FROM motion WHERE ${own}`), ["passed"]);
  };

  try {
    await step("members come in person, online, or by a relative who needs a written mandate", async () => {
      const roll = await called(COLLECTIVE, "collective_property", "collective_assembly.person");
      const single = (label) => roll.filter(([, other]) => other.includes(label)).length === 1;
      const [first, second] = roll.filter(([, label, , , adults]) => adults.length > 1 && single(label));
      const panel = async ([, label], n) => {
        await field(p, "kit-page-search").fill(label);
        const tap = p.locator("#units button").filter({ hasText: new RegExp(`^${label}`) });
        await tap.click();
        await there(n);
        await p.waitForTimeout(1000);
        await tap.click();
      };
      await panel(first, 1);
      const relative = p.locator("#adults button", { hasText: first[4].find(([who]) => who !== first[6])[1] });
      await relative.click();
      await says(p, t("kit-say-mandate-first"));
      await seen("mandate");
      await pick(p, t("room-mandate"));
      await relative.click();
      await panel(second, 2);
      await pick(p, t("kit-page-online"));
      await p.locator("#adults button", { hasText: second[1] }).click();
      await everybody(roll.length);
      await put("collective_property", "老仓库租给合作社。");
      await field(p, "count-in-favour").fill(String(roll.length - 2));
      await field(p, "count-against").fill("2");
      await button(p, "count-save").click();
      await entered();
      const came = await sql(`SELECT count(*), count(CASE WHEN presence = 'online' THEN 1 END), count(CASE WHEN resident_id <> unit_id THEN 1 END) FROM attendance WHERE ${own}`);
      assert.deepEqual(came, [`${roll.length}|1|1`]);
    });

    await step("owners are counted by heads and by area", async () => {
      const roll = await called(OWNERS, "common_parts", "owners_assembly.area");
      await p.locator("#units button").first().click();
      await there(1);
      await field(p, "kit-page-search").click();
      await shot("owners", p, { fullPage: false });
      await everybody(roll.length);
      await put("common_parts", "楼顶重做防水。");
      await field(p, "count-in-favour").fill(String(roll.length));
      await field(p, "count-against").fill("0");
      await button(p, "count-save").click();
      await says(p, t("kit-say-area-alone"));
      await p.locator("#count [name=in_favour_area]").fill(String(roll.reduce((sum, unit) => sum + unit[5], 0) / 10_000));
      await seen("area");
      await button(p, "count-save").click();
      await entered();
      assert.deepEqual(a.errors, []);
    });
  } catch (e) {
    await shot("failed-phone", p).catch(() => {});
    throw e;
  } finally {
    await a.close();
  }
}
