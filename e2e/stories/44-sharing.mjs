// A pond's rent comes in, the year closes, the members decide, the bank returns one payment, and a member in the city is paid.
import assert from "node:assert/strict";
import { signBill } from "../bill.mjs";
import { acceptRoll, photo, walk } from "../walk.mjs";

export const name = "a year's proceeds are decided and paid to the last member";
export const modes = ["plain"];

export async function run({ page: anybody, mode, open, step, shot, axe, noSideways, bigEnough }) {
  const { t, button, link, says, look, as, menu, day, pass, filled } = walk({ anybody, mode, open, axe, noSideways, bigEnough });
  const [p, township, supervision] = [await as("committee"), await as("township"), await as("supervision")];
  const seen = async (what, on = p) => {
    await shot(what, on);
    await look(on);
  };
  const fill = async (form, fields) => {
    for (const [key, value] of Object.entries(fields)) await form.locator(`[name=${key}]`).first().fill(value);
  };
  const choose = (form, key) => form.locator(`label:has([name=${key}])`).first().click();
  const send = async (form, fields = {}) => {
    await fill(form, fields);
    await Promise.all([form.page().waitForEvent("load"), form.locator("button[type=submit]").first().click()]);
    assert.deepEqual(await form.page().locator(".err:visible").allInnerTexts(), []);
  };
  const formTo = (end, on = p) => on.locator(`main form[action$="/${end}"]`).first();
  let plan, matter;
  const openStep = async (on, what) => {
    await on.goto(`${plan}/keep`);
    const fold = on.locator(`details:not([open]):has([name=step][value=${what}]) > summary`);
    if ((await fold.count()) > 0) await fold.click();
    return on.locator(`form:has([name=step][value=${what}])`);
  };

  await step("the rent comes in, and the township closes the year with it", async () => {
    await anybody.goto("/");
    await menu(p, "money", "sharing");
    const list = p.url();
    await p.locator('main a[href^="/distributions/"]').first().click();
    plan = p.url().replace("/keep", "");
    await p.goto(list.replace("/distributions", "/enter"));
    await p.locator("[name=item]").selectOption("rent");
    await send(formTo("enter"), { amount: "9000", words: "鱼塘去年的租金" });
    const result = await openStep(township, "result");
    await result.locator("input[name=photos]").setInputFiles({ name: "year.png", mimeType: "image/png", buffer: photo() });
    await send(result, { result: "40000", carried: "0" });
    const terms = await openStep(p, "plan");
    await choose(terms, "base");
    await seen("plan");
    await send(terms, { reserve_rate: "30", amount: "28000", key_day: await day() });
    await send(await openStep(supervision, "check"));
    await send(await openStep(p, "show"));
    await anybody.goto(plan);
    await says(anybody, "28,000");
    await seen("public", anybody);
    matter = await anybody.locator('main a[href^="/m/"]').first().getAttribute("href");
    const resident = await as("resident");
    await resident.goto(plan);
    await link(resident.locator("main"), "shares-mine").click();
    await says(resident, t("sharing-object"));
    await seen("mine", resident);
  });

  await step("two thirds of all members agree, and the township files it", async () => {
    await link(p, "sharing-convene").click();
    await link(p, "prepare-meeting").click();
    await p.locator("[name=convener]").selectOption("collective_board");
    await send(p.locator("form:has([name=venue])"), { venue: "村部", held_on: await day(11), accounts_on: await day() });
    await acceptRoll(p);
    await pass(5, 5, 1);
    await p.reload();
    const meeting = p.url();
    await link(p, "meeting-step-open").click();
    await send(formTo("open"), { chair: "葛家老大" });
    await filled(p);
    const [present] = /\d+/.exec(await p.locator(".tally").innerText());
    await p.goto(`${meeting}/motions`);
    await p.locator("[name=ballot_mode]").selectOption("hands");
    await formTo("motions").locator("[name=affair]").selectOption("collective_property");
    await send(formTo("motions"));
    await send(formTo("count"), { in_favour: present, against: "0", abstained: "0", teller: "柳会计", scrutineer: "任师傅" });
    await p.goto(`${matter}/resolve`);
    await formTo("resolve").locator("[name=who_acts]").selectOption("村委会");
    await send(formTo("resolve"), { deadline: await day(30) });
    const adopt = await openStep(p, "adopt");
    await choose(adopt, "resolution");
    await send(adopt);
    await send(await openStep(township, "file"));
  });

  await step("four sign one bill, and the payment that came back is sent again", async () => {
    await send(await openStep(p, "bill"));
    const [bill, witness] = [await link(p, "sharing-bill").getAttribute("href"), await as("facilitator")];
    await witness.goto(bill);
    await send(formTo("witness", witness));
    await signBill({ supervision, committee: township }, bill);
    await p.goto(`${plan}/lines`);
    const [owed] = /[\d,]+\.\d\d/.exec(await p.locator("main li, main tr", { hasText: "江远城" }).first().innerText());
    for (const part of ["signatures", "photos"]) {
      await p.goto(`${plan}/${part}`);
      await shot(part, p);
      await look(p, true);
    }
    for (const [amount, reference, numbers] of [["28000", "DF1", "1"], [owed, "DF2", ""]]) {
      const batch = await openStep(p, "send");
      await choose(batch, "till");
      await seen(reference);
      await send(batch, { amount, reference });
      const answer = await openStep(p, "answer");
      await answer.locator("label:has([name=batch])", { hasText: amount.replace("28000", "28,000") }).click();
      await choose(answer, "others");
      await send(answer, { numbers });
    }
    await anybody.goto(plan);
    await says(anybody, t("distribution-state-closed"));
    assert.doesNotMatch(await anybody.locator("main").innerText(), /江远城/);
  });
}
