// A doorstep job goes from the yard's yes to its photo. A larger budget goes to the township and gets offers and a contract.
import assert from "node:assert/strict";
import { photo, walk } from "../walk.mjs";

export const name = "each size of works takes its own procedure";

export async function run({ page: anybody, mode, open, step, shot, axe, noSideways, bigEnough }) {
  const { t, button, link, field, says, look, as } = walk({ anybody, mode, open, axe, noSideways, bigEnough });
  const seen = async (on, what) => {
    await shot(what, on);
    await look(on);
  };
  const committee = await as("committee");
  const at = (await committee.locator("a.brand").getAttribute("href")).replace("/p/", "");
  const picture = { name: "place.png", mimeType: "image/png", buffer: photo() };

  await step("a job opens from the talk that agreed to it, and ends with a photo", async () => {
    await committee.goto(`/doorstep?at=${at}`);
    await seen(committee, "jobs");
    await committee.getByRole("link", { name: "塘边装护栏" }).click();
    await seen(committee, "job-done");
    await committee.getByRole("link", { name: t("doorstep-talk-yes") }).click();
    await link(committee, "doorstep-new").click();
    await field(committee, "doorstep-title").fill("晒场的灯换定时开关");
    await field(committee, "doorstep-spot").fill("晒场");
    await field(committee, "doorstep-doer").selectOption("村委会");
    await field(committee, "doorstep-estimate-yuan").fill("4000");
    await button(committee, "doorstep-open").click();
    await committee.locator(".err").first().waitFor();
    await seen(committee, "job-new");
    await field(committee, "doorstep-estimate-yuan").fill("260");
    await button(committee, "doorstep-open").click();
    await says(committee, t("doorstep-state-agreed"));
    await seen(committee, "job-open");
    await committee.locator("input[type=file][name=after]").setInputFiles(picture);
    await button(committee, "doorstep-report-go").click();
    await says(committee, t("doorstep-state-done"));
  });
  await step("the county lowers its thresholds by form", async () => {
    const county = await as("county");
    await county.goto("/rules");
    await link(county, "overlay-thresholds").click();
    await field(county, "overlay-source").fill("青农办〔2026〕9号");
    for (const key of ["township", "tender"]) await field(county, `thresholds-${key}`).fill("0.5万");
    await field(county, "thresholds-offers").fill("2");
    await seen(county, "thresholds");
    await button(county, "overlay-preview").click();
    await button(county, "rules-activate-go").click();
    await county.waitForURL(/form-thresholds/);
  });
  let procedure;
  await step("a pasted change shows its procedure, and opens it", async () => {
    await committee.goto(`/projects?at=${at}&state=planned`);
    // The demo has this project on every day. The others vary with the date.
    await committee.locator("main th a", { hasText: "门口塘清淤" }).click();
    // Its budget is at the resolution's limit, and only a rise opens a procedure.
    for (const change of ["-600", "+600"]) {
      await link(committee, "project-order-title").click();
      await link(committee, "ledger-import-changes").click();
      await committee.locator("[name=table]").fill(`名称\t增减金额\n挖机、石料和水泥\t${change}\n`);
      await button(committee, "ledger-import-look").click();
      if (change === "+600") {
        await says(committee, t("outlook-tender", { n: 2 }));
        await seen(committee, "outlook");
      }
      await field(committee, "project-order-reason").fill("石料的价变了");
      await field(committee, "project-order-who").fill("理事会");
      await button(committee, "project-order-go").click();
    }
    await link(committee, "procedure-title").click();
    procedure = new URL(committee.url()).pathname;
    const township = await as("township");
    await township.goto(procedure);
    await seen(township, "review");
    await button(township, "appraisal-agree").click();
    await says(township, t("appraisal-state-approved"));
  });
  await step("offers stay sealed until the choice, and the contract follows", async () => {
    for (const [bidder, price] of [["青渡县宏达建筑队", "6,400"], ["周家施工队", "0.6万"]]) {
      await field(committee, "tender-bidder").fill(bidder);
      await field(committee, "tender-price").fill(price);
      await field(committee, "tender-days").fill("12");
      await button(committee, "tender-add-go").click();
      await committee.locator("#tender tbody").getByText(bidder).waitFor();
    }
    await anybody.goto(procedure);
    assert.equal(await anybody.getByText("周家施工队").count(), 0);
    await committee.locator("#choice label.pick", { hasText: "宏达" }).click();
    await field(committee, "tender-why").fill("有挖机，清过邻村的塘");
    await field(committee, "tender-chosen-by").fill("村两委");
    await seen(committee, "offers");
    await button(committee, "tender-choose").click();
    await field(committee, "contract-retention-yuan").fill("190");
    await field(committee, "contract-months").fill("12");
    await button(committee, "contract-sign").click();
    await says(committee, t("contract-signed"));
    await anybody.reload();
    await says(anybody, "周家施工队");
    await seen(anybody, "contract");
  });
}
