// A bill goes from a photo of its paper through four signatures and the payment to the township's agency.
import assert from "node:assert/strict";
import { payBill, signBill, writeBill } from "../bill.mjs";
import { photo, walk } from "../walk.mjs";

export const name = "a bill from its paper to the agency";
export const modes = ["plain"];
/** The photos of a bill load lazily. */
export const needsFrames = true;

export async function run({ page: anybody, mode, open, step, shot, axe, noSideways, bigEnough }) {
  const { t, button, link, field, says, look, as } = walk({ anybody, mode, open, axe, noSideways, bigEnough });
  const seen = async (on, what, paper = false) => {
    await shot(what, on);
    await look(on, paper);
  };
  const [facilitator, supervision, committee, township] = await Promise.all(["facilitator", "supervision", "committee", "township"].map(as));
  let bill;

  await step("supervision finds the gravel in its work list and sees the delivery note", async () => {
    await supervision.goto("/work?kind=bill_check");
    await supervision.locator('main a[href^="/bills/"]').first().click();
    await says(supervision, t("bill-your-turn"));
    const note = supervision.locator(".bill img");
    await note.scrollIntoViewIfNeeded();
    await note.evaluate((img) => img.decode());
    await seen(supervision, "check");
  });

  await step("a second load of gravel counts with the first", async () => {
    await facilitator.goto(supervision.url());
    await facilitator.locator('.facts a[href^="/projects/"]').click();
    await link(facilitator, "bill-list").click();
    await seen(facilitator, "list");
    await link(facilitator, "bill-new").click();
    await seen(facilitator, "form");
    const paper = { name: "paper.png", mimeType: "image/png", buffer: photo(0x41) };
    bill = await writeBill(facilitator, { photo: paper, purpose: "碎石30方", payee: "石矶砂石场", amount: "2100", receipt: "0731", purse: t("purse-gifts") });
    await says(facilitator, "10,500");
    await committee.goto(bill);
    await seen(committee, "split");
  });

  await step("it is signed, and paid for less", async () => {
    await signBill({ supervision, committee }, bill);
    await seen(committee, "pay");
    await payBill(committee, { reference: "ZZ0731", amount: "2000" });
    await anybody.goto(bill);
    await says(anybody, "任师傅");
    assert.equal(await anybody.locator("main img").count(), 0);
    await seen(anybody, "public");
  });

  await step("the bundle prints with its papers, and the agency takes the bill", async () => {
    await link(committee, "bundle-title").click();
    await seen(committee, "bundles");
    await button(committee, "bundle-go").click();
    await committee.waitForURL(/\/bundles\/\d+$/);
    assert.ok(await committee.locator(".leaf img").evaluateAll((all) => all.length > 1 && all.every((img) => img.naturalWidth > 0)));
    await seen(committee, "bundle", true);
    await township.goto(bill);
    await seen(township, "agency");
    await field(township, "bill-voucher").fill("记字第9号");
    await button(township, "bill-take").click();
    await township.waitForURL((url) => url.pathname !== bill);
    await anybody.reload();
    await says(anybody, t("bill-state-taken"));
  });
}
