// A matter and the week's sheet for the notice board, on paper. No script helps with either.
import assert from "node:assert/strict";
import { printed, walk } from "../walk.mjs";

export const name = "a matter and the sheet for the board, printed";
export const modes = ["nojs", "elder-en"];

export async function run({ page: anybody, mode, open, step, pdf, axe, noSideways, bigEnough }) {
  const { t, look, as } = walk({ anybody, mode, open, axe, noSideways, bigEnough });
  const p = await as("resident");
  const home = await p.locator("a.brand").getAttribute("href");

  await step("a printed matter shows the steps that the screen folds", async () => {
    await p.goto(home);
    await p.locator("#settled .items a").first().click();
    await look(p);
    const folded = p.locator("main .chain .fold .entry:not(.opt) .say");
    const shown = async () => new Set(await folded.evaluateAll((all) => all.map((one) => one.checkVisibility())));
    assert.deepEqual(await shown(), new Set([false]), "the screen folds earlier steps");
    await p.emulateMedia({ media: "print" });
    assert.deepEqual(await shown(), new Set([true]), "the paper shows them all");
    await p.emulateMedia({ media: null });
    assert.ok((await pdf("matter", p)) >= 1);
  });
  await step("the whole history is one tap away, and an old anchor finds its step there", async () => {
    const matter = p.url();
    await p.getByRole("link", { name: t("matter-whole") }).click();
    await look(p);
    const anchor = await p.locator("#decide .entry[id]:not(.opt)").first().getAttribute("id");
    if (mode === "nojs") return assert.ok((await pdf("history", p)) <= 2);
    await p.goto(`${matter}#${anchor}`, { waitUntil: "commit" });
    await p.waitForURL(`${matter}?all=1#${anchor}`);
    await p.locator(`[id="${anchor}"]`).waitFor();
  });
  await step("the week fits on one sheet, with its days and a QR code", async () => {
    await p.goto(`${home}/week`);
    await look(p, true);
    assert.ok((await p.locator("table.days tr").count()) > 0, "the demo has something on this week");
    assert.equal(await printed(p, pdf, "week", { qr: true, says: [t("week-offline"), t("week-ask")] }), 1);
  });
}
