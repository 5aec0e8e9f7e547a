// A committee gives a council an account and a facility. The council mends a fault in its own name.
import assert from "node:assert/strict";
import { printed, walk } from "../walk.mjs";

export const name = "an organisation signs in and keeps a facility";
export const modes = ["nojs", "elder-en"];

export async function run({ page: anybody, mode, open, step, shot, pdf, axe, noSideways, bigEnough }) {
  const { t, button, link, says, look, as, day, menu } = walk({ anybody, mode, open, axe, noSideways, bigEnough });
  const seen = async (on, what) => {
    await shot(what, on);
    await look(on);
  };
  const council = "西头管水小组";
  const committee = await as("committee");
  const clerk = await open();
  let village, facility;

  await step("the committee registers a council and gives it an account", async () => {
    await anybody.goto("/");
    village = (await committee.locator("a.brand").getAttribute("href")).split("/").pop();
    await committee.goto(`/organisations/new?at=${village}`);
    await committee.locator("[name=kind]").selectOption("villagers_council");
    await committee.locator("[name=name]").fill(council);
    await committee.locator("main form button.go").click();
    await committee.locator(".banner .drop summary").click();
    await link(committee, "terms-title").click();
    await button(committee, "term-give").click();
    await seen(committee, "terms");
    await committee.locator("[name=name]").fill("葛值班");
    await button(committee, "term-give").click();
    await button(committee, "standing-link-go").click();
    await committee.locator("#hand-over summary").click();
    await seen(committee, "term");
    await clerk.goto(new URL(await committee.locator("#link .slip a").getAttribute("href")).pathname);
    for (const field of ["password", "again"]) await clerk.locator(`[name=${field}]`).fill("xi tou guan shui 36 hu");
    await clerk.locator("main form button.go").click();
    await clerk.waitForURL(/work\/organisation/);
  });
  await step("the council takes over a facility, and the matrix goes on paper", async () => {
    await committee.goto(`/facilities?at=${village}`);
    await committee.locator('main a[href^="/f/"]').first().click();
    facility = new URL(committee.url()).pathname;
    await link(committee, "matrix-link").click();
    await committee.locator('main a[href^="/responsibilities/"]').first().click();
    await committee.locator("[name=office]").selectOption({ label: council });
    await seen(committee, "line");
    await button(committee, "matrix-hand-go").click();
    await committee.locator("label:has([name=role][value=check])").click();
    await committee.locator("[name=office]").selectOption({ label: council });
    await committee.locator("[name=day]").fill(await day(3));
    await button(committee, "remits-send").click();
    await says(committee, t("refusal-responsibility-checks-itself"));
    await seen(committee, "matrix");
    await link(committee, "matrix-print").click();
    await shot("sheet", committee);
    assert.equal(await printed(committee, pdf, "matrix", { qr: true, says: [council] }), 1);
  });
  await step("a fault reaches the council, which mends it in its own name", async () => {
    await anybody.goto(facility);
    await seen(anybody, "facility");
    await link(anybody, "inspection-report").click();
    await anybody.locator("[name=words]").fill("盖板翘起来了");
    await anybody.locator("main form button.go").click();
    await says(anybody, council);
    await clerk.reload();
    await seen(clerk, "list");
    await clerk.locator('#waits a[href^="/referrals/"]').click();
    await clerk.locator("label:has([name=outcome][value=mended])").click();
    await clerk.locator("[name=answer]").fill("盖板换好了。");
    await seen(clerk, "fault");
    await button(clerk, "needs-answer-send").click();
    await clerk.waitForURL(/answered/);
    await anybody.reload();
    await says(anybody, "盖板换好了。");
    assert.ok(!(await anybody.content()).includes("葛值班"));
    for (const [path, what] of [[`${facility}/edit`, "upkeep"], ["/mine", "mine"], ["/mine/contact", "contact"]]) {
      await clerk.goto(path);
      await seen(clerk, what);
    }
  });
  await step("the demo's office has late work, and everybody finds whom to ask", async () => {
    const office = await as("office");
    assert.ok((await office.locator("#waits .late").count()) > 0);
    await seen(office, "demo-list");
    await office.locator("#waits li:has(.late) a").first().click();
    await link(office, "referral-public").click();
    await says(office, t("referral-where"));
    await seen(office, "climbed");
    await office.locator("#trail a").click();
    await seen(office, "organisation");
    await anybody.goto(`/p/${village}`);
    await menu(anybody, "say");
    await anybody.getByText(t("need-door-contacts"), { exact: true }).click();
    await seen(anybody, "contacts");
  });
}
