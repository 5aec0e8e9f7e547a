// An announcement names a resident. The check stops it, the resident agrees, and later the township takes the sentence down on request.
import assert from "node:assert/strict";
import { walk } from "../walk.mjs";

export const name = "the wording of a public text";
export const modes = ["nojs"];

export async function run({ page: anybody, mode, open, step, shot, axe, noSideways, bigEnough }) {
  const { t, button, link, field, says, look, as } = walk({ anybody, mode, open, axe, noSideways, bigEnough });
  const [committee, resident, township] = [await as("committee"), await as("resident"), await as("township")];
  const seen = async (on, what) => {
    await shot(what, on);
    await look(on);
  };
  await resident.goto("/mine");
  const person = await resident.locator("h1").innerText();

  await step("the check stops a name and offers a masked text", async () => {
    await committee.goto("/announcements/new");
    await committee.locator("label.pick").first().click();
    await committee.locator("[name=title]").fill("周六清沟");
    await committee.locator("[name=plain]").fill(`周六早上清沟。铁锹找${person}借。`);
    await committee.locator("main form button.go").click();
    await says(committee, "某借");
    await seen(committee, "stopped");
    await button(committee, "wording-ask-go").click();
    await says(committee, t("clearance-state-waiting"));
    await township.goto("/work?kind=text_clear");
    await link(township, "wording-mine").first().click();
    await seen(township, "clearance");
  });
  await step("the resident agrees and the committee sends it", async () => {
    await resident.reload();
    await resident.locator('main .note a[href="/mine/texts"]').click();
    await seen(resident, "named");
    await button(resident, "wording-yes").click();
    await says(resident, t("clearance-state-agreed"));
    await committee.reload();
    await seen(committee, "held");
    await button(committee, "wording-send").click();
    await committee.waitForURL(/announcements/);
  });
  await step("the township takes the sentence down on request", async () => {
    await anybody.goto(committee.url());
    await link(anybody, "removal-link").click();
    await field(anybody, "removal-words").fill(`铁锹找${person}`);
    await seen(anybody, "request");
    await button(anybody, "removal-go").click();
    await seen(anybody, "slip");
    await township.goto("/work?kind=removal_decide");
    await link(township, "noun-removal").click();
    await field(township, "removal-answer").fill("本人不再同意，已撤。");
    await seen(township, "decision");
    await button(township, "removal-grant").click();
    await says(township, t("removal-state-granted"));
    await anybody.goto(committee.url());
    assert.ok(!(await anybody.content()).includes(person));
  });
}
