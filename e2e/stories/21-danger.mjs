// A stranger reports a live wire, and it stands on top of the lists until it is answered. An idea becomes an option.
import assert from "node:assert/strict";
import { chooseConcern, openDetails, walk } from "../walk.mjs";

export const name = "a danger has a road of its own, and an idea becomes an option";
export const modes = ["nojs", "elder-en"];

const IDEA = "门口搭个雨棚";

export async function run({ page: anybody, mode, open, step, shot, axe, noSideways, bigEnough }) {
  const { t, button, link, field, pick, says, look, as, menu } = walk({ anybody, mode, open, axe, noSideways, bigEnough });
  const seen = async (on, what) => {
    await shot(what, on);
    await look(on);
  };
  const committee = await as("committee");
  await committee.goto("/work");
  const home = await committee.locator("a.brand").getAttribute("href");

  await step("the committee publishes its duty phone", async () => {
    await menu(committee, "roll", "contacts");
    await link(committee, "noun-duty_phone").click();
    await field(committee, "duty-phone-number").fill("13900000110");
    await pick(committee, t("duty-phone-show"));
    await button(committee, "duty-phone-save").click();
    await says(committee, t("duty-phone-done"));
    await seen(committee, "duty");
  });
  await step("one tap leads to the numbers and the form, and the slip says who was alerted", async () => {
    await anybody.goto(home);
    await seen(anybody, "home");
    await link(anybody, "danger-door").click();
    for (const number of ["119", "13900000110"]) assert.equal(await anybody.locator(`main a[href="tel:${number}"]`).count(), 1);
    await pick(anybody, t("hazard-wire"));
    await anybody.locator("[name=what]").fill("桥头的电线掉了");
    await seen(anybody, "form");
    await button(anybody, "danger-send").click();
    await says(anybody, t("danger-is", { what: t("hazard-wire") }));
    for (let n = 0; n < 100 && (await link(anybody, "danger-again").count()) > 0; n += 1) {
      await anybody.waitForTimeout(200);
      await anybody.reload();
    }
    await says(anybody, t("danger-alert-no_gateway", { who: "官桥镇供电所" }));
    await seen(anybody, "slip");
  });
  await step("the township finds it on top of its list and answers", async () => {
    const township = await as("township");
    await township.goto("/work");
    await seen(township, "work");
    await township.locator("#dangers").getByRole("link", { name: t("hazard-wire") }).click();
    await pick(township, new RegExp(`^${t("need-outcome-do")}$`));
    await township.locator("[name=reply]").fill("线接好了。");
    await seen(township, "answer");
    await button(township, "needs-answer-send").click();
    await says(township, t("referral-done-answered"));
    await anybody.reload();
    await says(anybody, t("danger-not-removed"));
    await township.locator("#progress summary").first().click();
    await township.locator("#progress [name=note]").fill("换了新线。");
    await button(township, "referral-step-repaired").click();
    await says(township, t("referral-done-progress"));
    await anybody.reload();
    await says(anybody, t("danger-was", { what: t("hazard-wire") }));
    await township.goto("/work");
    await menu(township, "matters", "needs");
    await seen(township, "heard");
  });
  await step("an idea for an open topic becomes one of its options", async () => {
    await anybody.goto(home);
    await menu(anybody, "matters");
    await link(anybody, "idea-of-matter").click();
    await seen(anybody, "pool");
    await anybody.getByRole("link", { name: /^空教室改成图书角/ }).click();
    await seen(anybody, "matter");
    await openDetails(anybody, "#actions");
    await link(anybody, "idea-give-for").click();
    await anybody.locator("[name=what]").fill(IDEA);
    await seen(anybody, "idea");
    await chooseConcern(anybody);
    await button(anybody, "need-send").click();
    await says(anybody, t("idea-sent"));
    await committee.goto("/needs");
    await committee.getByRole("link", { name: IDEA }).click();
    await seen(committee, "need");
    await link(committee, "idea-to-option").click();
    const typed = { option_title: "加雨棚", cost: "600", benefits: "等娃的家长", pays: "村集体", upkeep: "村委会", feasibility: "一天搭好" };
    for (const [name, text] of Object.entries(typed)) await committee.locator(`[name=${name}]`).fill(text);
    await seen(committee, "option");
    await button(committee, "option-save").click();
    await says(committee, t("needs-done-option"));
    await anybody.reload();
    await says(anybody, t("idea-fate-stands"));
    await seen(anybody, "became");
  });
}
