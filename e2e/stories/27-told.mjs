// The week reaches the loudspeaker, the chat group and a phone. Two weeks after an answer, the raiser says "not mended".
import assert from "node:assert/strict";
import { chooseConcern, walk } from "../walk.mjs";

export const name = "the week is told, and a raiser is asked whether it is mended";
export const modes = ["plain", "elder-en"];

const LAMP = "碾坊的灯不亮";

export async function run({ page: anybody, mode, open, step, shot, axe, noSideways, bigEnough }) {
  const { t, button, field, says, look, as, pass, menu } = walk({ anybody, mode, open, axe, noSideways, bigEnough });
  const seen = async (on, what, sheet) => {
    await shot(what, on);
    await look(on, sheet);
  };
  const choose = (on, name, value) => on.locator(`label:has([name=${name}][value="${value}"])`).click();
  let p = await as("resident");
  const home = await p.locator("a.brand").getAttribute("href");
  const tap = async (key) => {
    await p.goto(home);
    await menu(p, "public", "notices");
    await p.locator(".page-head a", { hasText: t(key) }).click();
    await p.waitForLoadState();
  };

  let slip;
  await step("the notices lead to the loudspeaker's text and to the card", async () => {
    await tap("loud-today");
    await p.getByRole("link", { name: t("loud-week") }).click();
    await says(p, t("week-loud-open"));
    await seen(p, "loud", true);
    await tap("week-share");
    assert.equal(await p.locator("img.share-card").evaluate((img) => img.decode().then(() => img.naturalWidth)), 720);
    await button(p, "share-card-copy").click();
    await says(p, t("share-card-copied"));
    await seen(p, "card");
  });
  await step("the household asks for the weekly message, and stops it without signing in", async () => {
    await menu(p, "mine");
    await p.getByText(t("subscription-title"), { exact: true }).click();
    await field(p, "subscription-phone").fill("13900004321");
    await button(p, "subscription-start").click();
    await says(p, t("subscription-on"));
    await seen(p, "messages");
    await anybody.goto("/stop");
    await field(anybody, "subscription-phone").fill("13900004321");
    await button(anybody, "subscription-stop").click();
    await says(anybody, t("subscription-stopped"));
    await seen(anybody, "stop");
  });
  await step("the raiser leaves a number, and the committee reports the lamp done", async () => {
    await p.goto(`/need?at=${home.split("/").pop()}&door=need`);
    await p.locator("[name=what]").fill(LAMP);
    await chooseConcern(p);
    await p.locator("[name=who][value=named]").check();
    await p.locator("main form button.go").last().click();
    await p.locator("#ask-me summary").click();
    await field(p, "subscription-phone").fill("13900004321");
    await seen(p, "offer");
    await button(p, "follow-up-agree").click();
    await says(p, t("follow-up-agreed"));
    slip = p.url();
    const committee = await as("committee");
    await committee.goto("/needs");
    await committee.getByRole("link", { name: LAMP }).click();
    await choose(committee, "outcome", "do");
    await committee.locator("[name=title]").fill("碾坊的灯");
    await committee.locator("#sort [name=reply]").fill("灯泡换了。");
    await choose(committee, "is_done", "1");
    await button(committee, "needs-answer-send").click();
    await committee.waitForURL(/answered/);
  });
  await step("two weeks later the raiser says no", async () => {
    await pass(16);
    p = await as("resident");
    await p.goto("/mine");
    await seen(p, "mine");
    await p.goto(slip);
    await says(p, t("need-slip-done"));
    await seen(p, "question");
    await button(p, "promise-verdict-not").click();
    await says(p, t("promise-disputed"));
    const committee = await as("committee");
    await committee.goto("/follow-ups");
    await seen(committee, "carry");
  });
}
