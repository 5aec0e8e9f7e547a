// A committee learns which body may decide a matter, is offered no other one, and enters the assembly's authorisation once.
import assert from "node:assert/strict";
import { answerUsually, openDetails, walk } from "../walk.mjs";

export const name = "which body may decide, and an authorisation given once";
export const modes = ["elder-en"];

export async function run({ page: anybody, mode, open, step, shot, axe, noSideways, bigEnough }) {
  const { t, button, link, field, says, look, as, day } = walk({ anybody, mode, open, axe, noSideways, bigEnough });
  const seen = async (on, what) => {
    await shot(what, on);
    await look(on);
  };
  const p = await as("committee");
  const choose = (name, value) => p.locator(`label:has([name="${name}"][value="${value}"])`).click();
  const representatives = (part) => p.locator(part, { hasText: t("body-villagers_rep_meeting") });
  const home = (await p.locator("a.brand").getAttribute("href")).split("-")[0];
  let matter;

  await step("the questions lead to the assembly, and everybody reads the answers", async () => {
    await p.goto(`${home}/matters?state=talking`);
    // The law fixes who decides a plan for sharing proceeds, whatever the answers.
    await p.locator('main a[href^="/m/"]', { hasNotText: "集体收益" }).first().click();
    await openDetails(p, "#about");
    await link(p, "competence-title").click();
    await p.waitForURL(/\/body$/);
    matter = new URL(p.url()).pathname.replace(/\/body$/, "");
    await seen(p, "questions");
    await choose("affair", "assistance");
    await answerUsually(p);
    await field(p, "competence-reason").fill("要定帮哪几户");
    await button(p, "competence-save").click();
    await says(p, t("competence-rounds"));
    await representatives("#others .t").waitFor();
    await anybody.goto(`${matter}/body`);
    await says(anybody, t("affair-assistance"));
    await seen(anybody, "public");
  });

  await step("the call form offers the assembly first and names the clause that bars the collective", async () => {
    await link(p, "prepare-meeting").click();
    assert.equal(await p.locator("[name=mode]:checked").inputValue(), "villagers_assembly.household");
    await seen(p, "call");
    await p.locator("summary", { hasText: t("competence-call-barred") }).click();
    assert.equal(await p.locator('[name=mode][value="collective_assembly.person"]').count(), 0);
    assert.match(await p.locator("details p", { hasText: t("body-collective_assembly") }).first().innerText(), /第二十八条|art\. 28/);
    await seen(p, "refused");
  });

  await step("an authorisation lets the representatives decide until it is withdrawn", async () => {
    await link(p, "competence-call-link").click();
    await link(p, "authorisations-link").click();
    await choose("affairs", "assistance");
    await field(p, "authorisation-given-on").fill(await day(-1));
    await field(p, "authorisation-until").fill(await day(300));
    await field(p, "step-document-field").fill("村民会议记录本第12页");
    await button(p, "authorisation-save").click();
    await p.waitForURL(/#a-/);
    const given = p.url();
    await p.goto(`${matter}/body`);
    await representatives("#lawful h3").waitFor();
    await p.goto(given);
    const own = p.locator(new URL(given).hash);
    await own.locator("summary").click();
    await field(own, "authorisation-reason").fill("村民会议收回了");
    await seen(p, "authorisations");
    await button(own, "authorisation-withdraw-go").click();
    await says(p, "村民会议收回了");
    await p.goto(`${matter}/body`);
    await representatives("#others .t").waitFor();
    await link(p, "competence-to-steps").click();
    await p.locator("summary", { hasText: t("step-also") }).click();
    await seen(p, "steps");
  });
}
