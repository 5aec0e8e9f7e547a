// A keeper pastes lists from the chat group: who comes and who gives. A visitor takes the cards.
import assert from "node:assert/strict";
import { walk } from "../walk.mjs";

export const name = "lists from the chat group, and cards for it";
export const modes = ["plain"];

export async function run({ page: anybody, mode, open, step, shot, axe, noSideways, bigEnough }) {
  const { t, button, link, field, says, look, as } = walk({ anybody, mode, open, axe, noSideways, bigEnough });
  const seen = async (on, what) => {
    await shot(what, on);
    await look(on);
  };
  const p = await as("committee");
  const village = (await p.locator("a.brand").getAttribute("href")).split("/").pop().split("-")[0];
  const hrefs = (on, selector) => on.locator(selector).evaluateAll((all) => all.map((one) => one.getAttribute("href")));
  /** Opens the first of these pages that takes a list and whose form `fits`. */
  const toForm = async (pages, fits = async () => true) => {
    for (const page of pages) {
      await p.goto(page);
      if (!(await link(p, "chat-list-paste").count())) continue;
      await link(p, "chat-list-paste").click();
      if (await fits()) return page;
    }
    throw new Error(`none takes a list: ${pages}`);
  };
  const paste = async (entries) => {
    await field(p, "chat-list-field").fill(`#接龙\n请大家接龙\n例 张三\n\n${entries.map((one, n) => `${n + 1}. ${one}`).join("\n")}`);
    await button(p, "chat-list-read").click();
    await says(p, t("chat-list-not-yet"));
  };
  await p.goto("/helper?q=葛");
  const names = (await p.locator('main li a[href^="/helper/"]').allInnerTexts()).map((one) => /\p{Script=Han}+/u.exec(one)[0]).slice(0, 14);
  let meeting;

  await step("who comes: a nickname is asked about, and the number stands on the meeting's page", async () => {
    await p.goto(`/meetings?at=${village}`);
    // The next meeting may be that of a hamlet in which none of these people live.
    meeting = await toForm(await hrefs(p, 'main a[href^="/talks/"]:not([href*="new"]), main a[href^="/meetings/"]:not([href*="new"])'), async () => {
      await p.locator("summary", { hasText: t("chat-list-begin") }).click();
      await seen(p, "paste");
      await paste([...names.slice(1).map((one) => `${one} 2人`), "🌸岁月静好 13800138000", `${names[0].slice(1)} 可能来`]);
      return (await field(p, "chat-list-name").count()) < names.length;
    });
    await seen(p, "review");
    await field(p, "chat-list-name").first().fill("没这个人");
    await button(p, "chat-list-again").click();
    await says(p, t("chat-list-name-unknown"));
    await field(p, "chat-list-name").first().fill("");
    await button(p, "chat-list-take-sums").click();
    await p.waitForURL(/#chat$/);
    assert.match(await p.locator("#chat").innerText(), /\d/);
    await seen(p, "coming");
  });
  await step("who gives: pledges enter the book", async () => {
    await p.goto(`/projects?at=${village}`);
    await toForm((await hrefs(p, 'main a[href^="/projects/"]')).map((one) => `${one}/book`));
    await paste([`${names[0]}家 两百元`, `${names[1]} 出工两天 水泥7包`, `${names[2]} 一点心意`, ...names.slice(3, 6).map((one) => `${one} 两车沙子`)]);
    await seen(p, "pledges");
    await button(p, "chat-list-take-giving").click();
    await p.waitForURL(/\/gifts$/);
    await says(p, "沙子");
  });
  await step("a visitor takes the invitation and the card of a list", async () => {
    for (const [what, page] of [["invitation", meeting], ["card", `/projects?at=${village}`]]) {
      await anybody.goto(page);
      await shot(`${what}-page`, anybody);
      await link(anybody, "share-card-title").first().click();
      assert.equal(await anybody.locator("img.share-card").evaluate((img) => img.decode().then(() => img.naturalWidth)), 720);
      await seen(anybody, what);
    }
  });
}
