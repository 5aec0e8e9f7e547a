// One meeting hears two matters: one call, a signed sheet page by page, an amendment, and minutes to print.
import assert from "node:assert/strict";
import { acceptRoll, answerAffairs, walk } from "../walk.mjs";

export const name = "a meeting with two matters and its minutes";
export const modes = ["elder-nojs"];

export async function run({ page: anybody, mode, open, step, axe, noSideways, bigEnough, shot }) {
  const { t, button, link, field, pick, says, look, as, day, menu } = walk({ anybody, mode, open, axe, noSideways, bigEnough });
  await anybody.goto("/");
  const p = await as("committee");
  let there;
  const count = async (no) => {
    const form = p.locator('details[open] form[action$="/count"]');
    await field(form, "count-in-favour").fill(String(there - no));
    await field(form, "count-against").fill(String(no));
    await field(form, "count-abstained").fill("0");
    await button(form, "count-save").click();
  };

  await step("two matters of one hamlet are called together", async () => {
    await menu(p, "meetings");
    await link(p, "meetings-call").click();
    await look(p);
    await shot("choose", p);
    // A plan for sharing proceeds belongs to another body.
    const matters = p.locator("label.pick", { hasNotText: "集体收益" });
    const places = (await matters.locator("small").allInnerTexts()).map((note) => note.split(/[，,]/)[0]);
    const first = places.findIndex((place, at) => places.includes(place, at + 1));
    for (const at of [first, places.indexOf(places[first], first + 1)]) await matters.nth(at).click();
    await button(p, "agenda-next-day").click();
    await answerAffairs(p);
    await field(p, "call-convener").selectOption({ label: t("convener-villagers_committee") });
    await field(p, "call-venue").fill("晒谷场");
    await field(p, "call-notice-on").fill(await day(-15));
    await field(p, "call-held-on").fill(await day(-1));
    await p.locator("summary", { hasText: t("call-more") }).click();
    await pick(p, t("call-on-paper"));
    await shot("call", p);
    await button(p, "call-go").click();
    await acceptRoll(p);
    await link(p, "meeting-step-open").click();
    await field(p, "room-chair").fill("熊家老大");
    await button(p, "room-open").click();
  });
  await step("each page of the signed sheet takes its number of signatures", async () => {
    await shot("room", p);
    await link(p, "signed-page-title").click();
    await look(p);
    await p.locator("label.pick").nth(2).click();
    await shot("signed-page", p);
    while (p.url().includes("signed-page")) {
      const before = p.url();
      await p.locator("[name=signatures]").fill(String(await p.locator("[name=unit]:checked").count()));
      await button(p, "signed-page-go").click();
      await p.waitForURL((url) => url.href !== before);
    }
    await says(p, t("room-enough"));
    there = Number(/\d+/.exec(await p.locator(".tally").innerText())[0]);
  });
  await step("an amendment is voted on first, and the tellers are remembered", async () => {
    await link(p, "room-to-motions").click();
    await field(p, "motion-matter").selectOption({ index: 2 });
    await field(p, "motion-text").fill("每户出一半。");
    await p.locator('form[action$="/motions"] [name=affair]').selectOption("construction");
    await button(p, "motion-put").click();
    await p.locator("summary", { hasText: t("amendment-open") }).click();
    await field(p, "amendment-text").fill("每户出三成。");
    await p.locator('form[action$="/amend"] [name=affair]').selectOption("construction");
    await button(p, "amendment-put").click();
    await says(p, t("refusal-motion-amendment-first"));
    await look(p);
    await shot("amendment", p);
    await field(p, "count-teller").fill("熊家的会计");
    await field(p, "count-scrutineer").fill("杜家的代表");
    await count(0);
    await says(p, t("outcome-passed"));
    await count(1);
    await p.locator("summary", { hasText: t("count-again") }).nth(1).waitFor();
  });
  await step("the minutes hold what was said, an observer and a dissenter, and the public page holds no name", async () => {
    await link(p, "meeting-step-notes").click();
    await field(p, "notes-about").selectOption({ index: 4 });
    await field(p, "notes-point").fill("困难户可以出工不出钱。");
    await button(p, "notes-point-go").click();
    await says(p, t("minutes-said"));
    await field(p, "notes-observer").fill("镇政府王干事");
    await button(p, "notes-observer-go").click();
    await p.waitForURL(/#observers/);
    await field(p, "notes-dissenter").fill("杜老三");
    await pick(p, t("notes-own-wish"));
    await button(p, "notes-dissenter-go").click();
    await p.waitForURL(/#dissenters/);
    await look(p);
    await shot("notes", p);
    await link(p, "notes-read").click();
    for (const words of ["每户出三成。", "困难户可以出工不出钱。", "镇政府王干事", "杜老三"]) await says(p, words);
    await look(p, true);
    await shot("minutes", p);
    await anybody.goto(p.url().replace("/minutes", ""));
    await says(anybody, "困难户可以出工不出钱。");
    assert.doesNotMatch(await anybody.locator("main").innerText(), /杜老三|王干事/);
    await look(anybody);
    await shot("public", anybody);
  });
}
