// Somebody who neither reads nor writes hears an announcement and asks about it by voice. A headless browser has no voices, so a stand-in
// for `speechSynthesis` notes what it is given.
import assert from "node:assert/strict";
import { walk } from "../walk.mjs";

export const name = "voice and ears";

function standIn() {
  const speech = Object.assign(new EventTarget(), { voices: [], said: [], getVoices: () => speech.voices, speak: (one) => speech.said.push(one), cancel: () => {} });
  speech.load = (...voices) => speech.voices.push(...voices) && speech.dispatchEvent(new Event("voiceschanged"));
  Object.defineProperty(window, "speechSynthesis", { value: speech });
  window.SpeechSynthesisUtterance = class { constructor(text) { this.text = text; } };
}

export async function run({ page, base, mode, open, step, axe, noSideways, bigEnough, shot }) {
  const { t, button, link, field, says, look, as, menu } = walk({ anybody: page, mode, open, axe, noSideways, bigEnough });
  await page.addInitScript(standIn);
  await page.context().grantPermissions(["microphone"], { origin: base });
  const local = () => page.evaluate(`speechSynthesis.load({ lang: "zh_CN_#Hans", localService: true })`);
  const marked = async () => (await page.locator("mark.spoken").allTextContents()).join("").trim();
  /** Lets the voice read to the end, and returns its sentences. Each is marked while it is said. */
  const hear = async () => {
    await button(page, "aloud-read").click();
    const all = [];
    while (await button(page, "aloud-stop").isVisible()) {
      all.push(await page.evaluate(`speechSynthesis.said.at(-1).text`));
      assert.equal(await marked(), all.at(-1));
      await page.evaluate(`speechSynthesis.said.at(-1).onend()`);
    }
    return all;
  };
  const committee = await as("committee");
  let notice;

  await step("the button waits for a voice on the phone itself", async () => {
    await committee.goto("/announcements/new");
    await committee.locator("[name=title]").fill("周三停水");
    await committee.locator("[name=plain]").fill("早上8点停水。请先接好1.5吨水！");
    await committee.locator("[name=until]").fill(new Date(Date.now() + 5 * 86_400_000).toISOString().slice(0, 10));
    await committee.locator("main .btn.go").click();
    await link(committee, "announcement-loud").waitFor();
    notice = committee.url();
    await page.goto(notice);
    await page.evaluate(`speechSynthesis.load({ lang: "zh-CN", localService: false }, { lang: "en-US", localService: true })`);
    assert.equal(await button(page, "aloud-read").isVisible(), false);
    await local();
    await look(page);
  });
  await step("an announcement is read sentence by sentence, and stops when told", async () => {
    const before = await page.locator("main").innerHTML();
    assert.deepEqual(await hear(), ["周三停水", "早上8点停水。", "请先接好1.5吨水！"]);
    assert.ok(await page.evaluate(`speechSynthesis.said.every((one) => one.voice.localService && one.lang === "zh-CN")`));
    await button(page, "aloud-read").click();
    await page.evaluate(`speechSynthesis.said.at(-1).onend()`);
    await shot("reading", page, { fullPage: false });
    await button(page, "aloud-stop").click();
    await page.evaluate(`speechSynthesis.said.at(-1).onend()`);
    assert.equal(await page.evaluate(`speechSynthesis.said.length`), 5);
    assert.equal(await page.locator("main").innerHTML(), before);
  });
  await step("saying it comes first, and a recording alone is a question", async () => {
    await link(page, "question-ask").click();
    assert.equal(await page.locator("main form").locator("button:visible, input:visible, textarea").first().innerText(), t("need-voice-start"));
    await look(page);
    await shot("ask");
    await button(page, "need-voice-start").click();
    await page.getByRole("button", { name: new RegExp(`${t("need-voice-stop")} 0:(0[1-9]|[1-5]\\d)`) }).click({ timeout: 60_000 });
    await button(page, "need-voice-again").waitFor();
    await button(page, "question-go").click();
    await says(page, t("need-spoken"));
  });
  await step("the committee plays it, writes it down and answers; the slip is read aloud", async () => {
    await committee.reload();
    await link(committee, "question-handle").click();
    await committee.locator("main audio").evaluate((audio) => new Promise((done, fail) => Object.assign(audio, { onloadeddata: done, onerror: fail, preload: "auto" }).load()).then(() => {}));
    await committee.getByText(t("transcript-title")).click();
    await field(committee, "transcript-heard").fill("几点来水");
    await look(committee);
    await shot("transcript", committee);
    await button(committee, "transcript-save").click();
    await field(committee, "question-public-text").fill("几点来水？");
    await field(committee, "question-answer").fill("下午5点来水。");
    await button(committee, "question-answer-go").click();
    await says(committee, "下午5点来水。");
    await page.reload();
    await local();
    const said = await hear();
    assert.ok(said.includes("（照录音记）几点来水") && said.includes("下午5点来水。"), said.join("|"));
  });
  await step("the announcer has today's text among the village's notices", async () => {
    await page.goto("/p/429921100201");
    await menu(page, "public", "notices");
    await link(page, "loud-today").click();
    await says(page, "请先接好1.5吨水！");
    await local();
    await look(page, true);
    await shot("today");
  });
}
