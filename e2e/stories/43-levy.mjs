// A household signs a levy and reads its part; the committee enters a receipt, which the supervision committee confirms.
import assert from "node:assert/strict";
import { photo, printed, walk } from "../walk.mjs";

export const name = "a levy is signed, amended and paid";
export const modes = ["plain"];

export async function run({ page: anybody, mode, open, step, shot, pdf, axe, noSideways, bigEnough }) {
  const { t, button, link, field, pick, says, look, as } = walk({ anybody, mode, open, axe, noSideways, bigEnough });
  const seen = async (on, what) => {
    await shot(what, on);
    await look(on);
  };
  const unfold = (on, key) => on.locator("summary", { hasText: t(key) }).first().click();
  /** From the search to the page of a matter's levy. */
  const levy = async (on, title) => {
    await on.goto(`/search?q=${encodeURIComponent(title)}`);
    await on.locator('main a[href^="/m/"]', { hasText: title }).first().click();
    await link(on, "levy-title").click();
    await on.locator('main a[href^="/levies/"]').click();
    await on.waitForURL(/\/levies\/[^/]+$/);
    return on.url();
  };
  const committee = await as("committee");

  await step("a household reads its part and signs on the phone", async () => {
    const resident = await as("resident");
    await levy(resident, "塆里装六盏路灯");
    await seen(resident, "posted");
    await link(resident, "levy-sign").click();
    await pick(resident, t("levy-opinion-other"));
    await button(resident, "levy-sign-send").click();
    await says(resident, t("levy-signed-own"));
    await unfold(resident, "levy-ask");
    await seen(resident, "own");
  });

  await step("the committee amends the plan, meets the cap, and marks labourers", async () => {
    const page = await levy(committee, "塆里装六盏路灯");
    await link(committee, "levy-signatures").click();
    await seen(committee, "signatures");
    await link(committee, "levy-signatures-print").click();
    await shot("tick-sheet", committee);
    await committee.goto(`${page}/keep`);
    await unfold(committee, "levy-edit");
    await seen(committee, "keep");
    await committee.locator("#amend-reason").fill("加一个工立灯杆");
    await button(committee, "levy-amend").click();
    await field(committee, "levy-each-days").fill("11");
    await pick(committee, t("levy-lawful"));
    await button(committee, "levy-save").click();
    await says(committee, "超过上限了");
    await seen(committee, "plan");
    await field(committee, "levy-each-days").fill("1");
    await button(committee, "levy-save").click();
    await link(committee, "levy-labourers").click();
    await committee.locator("label.pick").first().click();
    await button(committee, "levy-save-page").click();
    await says(committee, t("levy-labourers-count", { n: 1 }));
    await seen(committee, "labourers");
  });

  await step("a receipt is entered, confirmed, and shows in public as a sum", async () => {
    const page = await levy(committee, "门口塘清淤、砌坎");
    await committee.goto(`${page}/households`);
    const homes = await committee.locator('main a[href*="/households/"]').evaluateAll((all) => all.map((one) => one.href));
    for (const home of homes.reverse()) {
      await committee.goto(home);
      if ((await committee.locator("#money-amount").count()) > 0) break;
    }
    await committee.locator("#money-amount").fill("15");
    await committee.locator("#money-number").fill("0041701");
    await committee.locator("#money-photo").setInputFiles({ name: "receipt.png", mimeType: "image/png", buffer: photo() });
    await button(committee, "levy-money-send").click();
    await says(committee, "收据0041701已经记过了");
    await unfold(committee, "levy-marks");
    await seen(committee, "household");
    await committee.locator("#money-number").fill("0041777");
    await button(committee, "levy-money-send").click();
    await says(committee, t("levy-receipt-entered"));

    const supervision = await as("supervision");
    await supervision.goto(page);
    await supervision.locator('main a[href$="/checks"]').first().click();
    await seen(supervision, "checks");
    await button(supervision.locator("li", { hasText: "0041777" }), "levy-confirm").click();
    await says(supervision, t("levy-saved"));
    await anybody.goto(page);
    await says(anybody, t("levy-sum-came"));
    assert.doesNotMatch(await anybody.locator("main").innerText(), /00417/);
    await seen(anybody, "collecting");
    await link(anybody, "levy-sheet-print").click();
    await shot("sheet", anybody);
    assert.equal(await printed(anybody, pdf, "levy", { says: ["门口塘清淤、砌坎"] }), 1);
  });
}
