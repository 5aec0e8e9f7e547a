// A yard meeting from the call to the sheet on the wall, held on two phones in flight mode. One of them is killed.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { arrived, phone, taken } from "../kit.mjs";
import { photo, printed, walk } from "../walk.mjs";

export const name = "a yard meeting without a network";
/** The kit fills its long lists after a frame. */
export const needsFrames = true;
export const workerModes = ["plain"];

export async function run({ page: anybody, browser, base, copy, mode, open, step, axe, noSideways, bigEnough, shot, pdf }) {
  const { t, button, link, field, says, look, as, day } = walk({ anybody, mode, open, axe, noSideways, bigEnough });
  let [phones, a, b, p] = [[]];
  const seen = async (name) => {
    await look(p);
    await shot(name, p);
  };
  const note = async (on, text) => {
    await field(on, "point-text").fill(text);
    await button(on, "kit-page-point-save").click();
    await on.locator("#said li", { hasText: text }).waitFor();
    await on.waitForFunction("document.getElementById('p-text').value === ''");
  };
  const enter = async () => {
    await p.locator("form[data-join] button[name=do][value=enter]").click();
    await p.waitForURL(/\/talks\//);
  };
  let id;

  try {
    await step("a facilitator calls it, and two phones take it by opening its page", async () => {
      // The call comes from a third browser: to a phone that holds a kit, the demo's passing day looks like a changed clock.
      const desk = await as("facilitator");
      await desk.goto("/work");
      await link(desk, "talk-call").click();
      await desk.locator("[name=evening]").nth(1).check();
      await desk.locator("[name=venue]").fill("晒谷场");
      await button(desk, "talk-call-send").click();
      await says(desk, t("talk-called-done"));
      id = new URL(desk.url()).pathname.split("/").pop();
      await anybody.goto("/demo");
      await anybody.locator('button[name=days][value="1"]').click();
      await desk.close();
      phones = await Promise.all([phone({ base, t, role: "facilitator", browser }), phone({ base, t, role: "facilitator" })]);
      [a, b] = phones;
      p = a.page;
      for (const one of phones) {
        await one.go(`/talks/${id}`);
        await taken(one.page);
      }
      await p.locator("#kit summary").click();
      await seen("taken");
      for (const one of phones) await one.flight(true);
    });

    await step("in flight mode the first phone notes points with a taker, a photo and a voice, and corrects them", async () => {
      await link(p, "kit-offer-open").click();
      await seen("open");
      await button(p, "room-open").click();
      await a.unsent(1);
      await button(p, "kit-page-point-save").click();
      await says(p, t("field-empty"));
      await note(p, "塘边的路早上有霜，娃娃上学滑得很");
      await p.locator("summary", { hasText: t("kit-page-point-more") }).click();
      await field(p, "point-by-when").fill(await day(5));
      await field(p, "point-text").fill("先拉一道绳子");
      await button(p, "kit-page-point-save").click();
      await says(p, t("point-due-needs-who"));
      await field(p, "point-taken-by").fill("理事会");
      await field(p, "kit-page-point-photo").setInputFiles({ name: "pond.png", mimeType: "image/png", buffer: photo() });
      await note(p, "先拉一道绳子");
      await p.locator("#said img").waitFor();
      await button(p, "need-voice-start").click();
      await p.getByRole("button", { name: `${t("need-voice-stop")} 0:01` }).click();
      await button(p, "need-voice-again").waitFor();
      await button(p, "kit-page-point-save").click();
      await p.locator("#said audio").waitFor();
      await note(p, "<b>记错了</b>");
      await button(p, "kit-say-strike").first().click();
      await p.locator("#said s", { hasText: "<b>记错了</b>" }).waitFor();
      await button(p.locator("#said li", { hasText: "绳子" }), "kit-say-correct").click();
      await field(p, "point-text").fill("先在塘角拉一道绳子");
      await button(p, "kit-page-point-change").click();
      await p.locator("#said li", { hasText: "先在塘角拉一道绳子" }).getByText("理事会").waitFor();
      await a.unsent(11);
      await seen("points");
    });

    await step("the second phone is killed, and has its points when it opens again without a network", async () => {
      await link(b.page, "kit-offer-open").click();
      await note(b.page, "塘边的路早上有霜，上学滑");
      await note(b.page, "东头的灯不亮");
      await b.kill();
      await b.go(`/kit/${id}`);
      await b.unsent(2);
      await says(b.page, "东头的灯不亮");
      await note(b.page, "垃圾桶太少");
      await link(b.page, "kit-page-end").click();
      await button(b.page, "kit-page-done").click();
      await b.unsent(4);
    });

    let lifebelt;
    await step("the yard agrees to what is read back, and the phone saves a file", async () => {
      await link(p, "kit-page-end").click();
      await p.locator("#minutes li").first().waitFor();
      assert.equal(await p.locator("#minutes li").count(), 3);
      await seen("back");
      await button(p, "kit-page-agreed").click();
      await button(p, "kit-page-done").click();
      await a.unsent(13);
      const [download] = await Promise.all([p.waitForEvent("download"), button(p, "kit-page-save").click()]);
      lifebelt = await readFile(await download.path());
      assert.equal(Object.keys(JSON.parse(lifebelt).files).length, 2);
      await seen("done");
      await p.goto(new URL("/kit/", p.url()).href);
      await says(p, t("kit-offer-unsent").replace("{title}", "").replace("{n}", "13"));
      await seen("list");
    });

    await step("a sign-out warns of what is unsent; then both phones send, and the file doubles nothing", async () => {
      const jottings = [await a.stored("jottings"), await b.stored("jottings")];
      // A talk that arrives whole and alone is entered at once, so the first phone's files wait for the second phone.
      let releaseFiles;
      const secondHasSent = new Promise((done) => (releaseFiles = done));
      await p.route("**/kit/*/files/*", (route) => secondHasSent.then(() => route.continue()));

      await a.flight(false);
      await a.go("/mine");
      await button(p.locator("main"), "nav-sign-out").click();
      await says(p, t("kit-offer-leave").replace("{n}", "13"));
      await link(p, "kit-offer-open").click();
      await b.flight(false);
      await b.unsent(0);
      releaseFiles();
      await a.unsent(0);
      assert.deepEqual(await a.stored("files"), [], "files go once they have arrived");
      await link(p, "kit-page-join").click();
      await p.locator("summary", { hasText: t("kit-lifebelt") }).click();
      await field(p, "kit-lifebelt-field").setInputFiles({ name: "kit.json", mimeType: "application/json", buffer: lifebelt });
      await button(p, "kit-lifebelt-send").click();
      assert.equal(await p.locator(".err").count(), 0);
      await arrived((await copy()).sql, jottings);
    });

    await step("two differences are settled, and the wall sheet prints", async () => {
      const difference = p.locator("fieldset[data-difference]");
      // The second phone did not note that the yard agreed.
      assert.equal(await difference.count(), 2);
      await difference.locator("label.pick:has([value=agreed])").click();
      assert.match(await difference.first().innerText(), /娃娃上学滑得很[^]*上学滑/);
      await difference.locator("label.pick:has([value=same])").click();
      await seen("join");
      await enter();
      await says(p, t("talk-is-agreed"));
      assert.equal(await p.locator("#points tr[id]").count(), 5);
      await link(p, "talk-wall").click();
      await shot("wall", p);
      assert.equal(await printed(p, pdf, "kit-wall", { qr: true, says: ["娃娃上学滑得很", "先在塘角拉一道绳子", "理事会", "垃圾桶太少"] }), 1);
      await b.page.reload();
      await says(b.page, t("kit-page-entered"));
      while ((await b.stored("jottings")).length > 0) await b.page.waitForTimeout(50);
    });

    await step("the blank talk holds a meeting that nobody called, in large English type", async () => {
      const en = walk({ anybody, mode: "en" });
      await a.go("/set?lang=en&look=elder&back=/work");
      await taken(p);
      await a.flight(true);
      await en.link(p, "kit-offer-open").click();
      await en.field(p, "kit-page-venue").fill("老槐树下");
      await seen("blank");
      await en.button(p, "room-open").click();
      await en.field(p, "point-text").fill("井盖松了");
      await en.button(p, "kit-page-point-save").click();
      await a.unsent(2);
      await en.link(p, "kit-page-end").click();
      await seen("blank-end");
      await en.button(p, "kit-page-agreed").click();
      await en.button(p, "kit-page-done").click();
      await a.flight(false);
      // One phone and no difference: the talk enters by itself.
      await p.locator("#entered").waitFor();
      await p.locator("a#meeting, #meeting a").click();
      await says(p, "井盖松了");
      await says(p, "老槐树下");
      assert.deepEqual(phones.flatMap((one) => one.errors), []);
    });
  } catch (e) {
    for (const [at, one] of phones.entries()) await shot(`failed-phone-${at}`, one.page).catch(() => {});
    throw e;
  } finally {
    for (const one of phones) await one.close();
  }
}
