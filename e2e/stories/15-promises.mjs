// An answer promises gravel. The day passes, a neighbour reminds the committee, and the raiser, who has only a slip, says "not yet" once.
import assert from "node:assert/strict";
import { chooseConcern, photo, walk } from "../walk.mjs";

export const name = "a promise, from the answer to the raiser's yes";
export const modes = ["nojs", "elder-en"];

const GRAVEL = "明天拉两车碎石垫上。";

export async function run({ page: anybody, mode, open, step, shot, axe, noSideways, bigEnough }) {
  const { t, button, link, field, says, look, as, pass, day } = walk({ anybody, mode, open, axe, noSideways, bigEnough });
  const seen = async (on, what) => {
    await shot(what, on);
    await look(on);
  };
  const choose = (on, name, value) => on.locator(`label:has([name=${name}][value=${value}])`).click();
  let committee = await as("committee");
  let slip, promise;

  await step("the committee answers a need and names a day", async () => {
    const neighbour = await as("resident");
    await neighbour.goto("/");
    const hamlet = (await neighbour.locator("a.brand").getAttribute("href")).split("/").pop();
    await anybody.goto(`/need?at=${hamlet}&door=need`);
    await anybody.locator("[name=what]").fill("碾坊门口有个大坑");
    await anybody.locator("[name=where]").fill("碾坊");
    await chooseConcern(anybody);
    await anybody.locator("main form button.go").click();
    await anybody.waitForURL(/\/s\//);
    slip = new URL(anybody.url()).pathname;
    await committee.goto("/needs");
    await committee.getByRole("link", { name: "碾坊门口有个大坑" }).click();
    await choose(committee, "outcome", "do");
    await committee.locator("[name=title]").fill("碾坊门口的坑");
    await committee.locator("#sort [name=reply]").fill(GRAVEL);
    await committee.locator("details:has([name=due]) > summary").click();
    await field(committee, "promise-answer-day").fill(await day(1));
    await button(committee, "needs-answer-send").click();
    await committee.waitForURL(/answered/);
    await anybody.goto(slip);
    promise = await anybody.locator('#promises a[href^="/promises/"]').first().getAttribute("href");
  });
  await step("the day passes, a neighbour reminds them, and the township sees that somebody did", async () => {
    await pass(1, 1);
    const [resident, township] = [await as("resident"), await as("township")];
    await resident.goto(promise);
    await button(resident, "promise-remind").click();
    await says(resident, t("promise-reminded"));
    await seen(resident, "reminded");
    await resident.locator('main a[href^="/promises?at="]').click();
    await resident.locator("main tbody .tag.late").first().waitFor();
    await seen(resident, "list");
    await township.goto(promise);
    await says(township, t("promise-reminders-few", { least: 5 }));
  });
  await step("the committee calls it done, and the raiser puts it back", async () => {
    committee = await as("committee");
    await committee.goto(promise);
    await committee.locator('main .btn[href$="/done"]').click();
    await button(committee, "promise-done").click();
    await says(committee, t("refusal-promise-nothing-shown"));
    await seen(committee, "report");
    await field(committee, "promise-note").fill("拉了一车。");
    await button(committee, "promise-done").click();
    await says(committee, t("promise-saved"));
    await anybody.goto(slip);
    await button(anybody, "promise-verdict-not").click();
    await anybody.locator("#promises .wait").waitFor();
  });
  await step("a photo convinces the raiser", async () => {
    await committee.goto(`${promise}/done`);
    await field(committee, "promise-photo").setInputFiles({ name: "lane.png", mimeType: "image/png", buffer: photo() });
    await button(committee, "promise-done").click();
    await says(committee, t("promise-saved"));
    await anybody.goto(slip);
    await anybody.getByAltText(t("promise-photo-alt")).waitFor();
    await seen(anybody, "asked");
    await button(anybody, "promise-verdict-done").click();
    await says(anybody, t("promise-state-confirmed"));
    assert.equal(await anybody.locator("#promises .wait").count(), 0);
  });
}
