// A newcomer takes the demo's tour. The browser's own language chooses the page's. WUGONG_MANUAL_PICTURES=1 renews docs/pictures.
import assert from "node:assert/strict";
import { out } from "../browser.mjs";
import { walk } from "../walk.mjs";

export const name = "the tour takes a new matter through the five stages, in both languages";
export const needsFrames = true;

const pictures = process.env.WUGONG_MANUAL_PICTURES ? new URL("../../docs/pictures/", import.meta.url).pathname : out;

/** Each step, and the ends of the actions of the forms that it sends. */
const STEPS = [
  ["raise", "/need"], ["answer", "/sort"], ["talk", "/talks/new"], ["job", "/job"], ["done", "/done"],
  ["approve", "/approve"], ["check", "/look", "/check"], ["pay", "/pay"], ["verdict", "/promises/"],
];

export async function run({ open, step, shot, axe, noSideways, bigEnough }) {
  for (const [mode, locale] of [["en", "en-GB"], ["plain", "zh-CN"]]) {
    const page = await open("plain", { locale });
    const { t, button, link, says, look } = walk({ anybody: page, mode, open, axe, noSideways, bigEnough });
    const picture = (file) => page.screenshot({ path: `${pictures}/${file}.jpg`, quality: 70, fullPage: true, clip: { x: 0, y: 0, ...page.viewportSize() } });
    const showsFiveStages = async () => {
      await says(page, t("summary-confirmed"));
      assert.equal(await page.locator(".stages .done").count(), 5);
      assert.equal(await page.locator("main .pics img").count(), 2);
      if (mode === "en") assert.doesNotMatch((await page.locator("h1, #summary").allInnerTexts()).join(), /\p{Script=Han}/u);
      await look(page);
    };

    await step(`${locale}: the first page leads to a finished matter`, async () => {
      await page.goto("/demo");
      await shot(`${mode}-first`, page);
      const start = await button(page, "tour-title").boundingBox();
      assert.ok(start.y + start.height < page.viewportSize().height, "the tour begins on the first screen");
      const year = await page.locator('main a[href^="/demo?to="]').last().boundingBox();
      assert.ok(year.y + year.height < page.viewportSize().height, "so does the county's year");
      await link(page, "tour-see").click();
      await showsFiveStages();
      await picture(mode === "en" ? "finished" : "finished-zh");
    });

    await step(`${locale}: each step sends a real form`, async () => {
      await page.goto("/demo");
      await button(page, "tour-title").click();

      for (const [key, ...actions] of STEPS) {
        await page.locator("#tour").getByText(t(`tour-text-${key}`)).waitFor();
        await page.waitForLoadState();
        if (mode === "en" && key === "job") await picture("tour");

        if (mode === "en") assert.doesNotMatch((await page.locator("[name=doer] option, [name=keeper] option").allInnerTexts()).join(), /\p{Script=Han}/u);

        const fill = button(page, "tour-fill");
        if (await fill.isVisible()) await fill.click();
        await fill.waitFor({ state: "hidden" });
        await shot(`${mode}-${key}`, page);
        await look(page);
        if (key === "raise") await page.locator('a[href="#send"]:visible').click();

        for (const action of actions) {
          await Promise.all([page.waitForEvent("load"), page.locator(`main form[action*="${action}"] button.go[type=submit]`).click()]);
          assert.deepEqual(await page.locator(".bad-sum").allInnerTexts(), [], key);
        }
        await button(page, "tour-next").click();
      }

      await showsFiveStages();
      await shot(`${mode}-end`, page);
      await button(page, "tour-stop").click();
      await page.locator("#tour").waitFor({ state: "detached" });
    });
  }
}
