// The committee sorts a need to the water station. The station keeps silent, the need climbs, and the township answers.
import { chooseConcern, walk } from "../walk.mjs";

export const name = "a need goes to its office and climbs";
export const modes = ["nojs", "elder-en"];

export async function run({ page: anybody, mode, open, step, shot, axe, noSideways, bigEnough }) {
  const { t, button, link, says, look, as, pass } = walk({ anybody, mode, open, axe, noSideways, bigEnough });
  const seen = async (on, what) => {
    await shot(what, on);
    await look(on);
  };
  let hamlet, slip, referral;

  await step("the county names the office for water in a hamlet", async () => {
    const [resident, county] = [await as("resident"), await as("county")];
    await resident.goto("/");
    hamlet = (await resident.locator("a.brand").getAttribute("href")).split("/").pop();
    await county.goto(`/remits?at=${hamlet}`);
    await county.locator("[name=category]").selectOption("water");
    await county.locator("[name=office]").selectOption({ label: "官桥镇公路养护站" });
    await button(county, "remits-send").click();
    await says(county, t("remits-done"));
    await seen(county, "table");
  });
  await step("the committee sorts a need to the guessed office, then hands it to another", async () => {
    await anybody.goto(`/need?at=${hamlet}&door=need`);
    await anybody.locator("[name=what]").fill("自来水停水三天了");
    await chooseConcern(anybody);
    await anybody.locator("main form button.go").click();
    await anybody.waitForURL(/\/s\//);
    slip = new URL(anybody.url()).pathname;
    const committee = await as("committee");
    await committee.goto("/needs");
    await committee.getByRole("link", { name: "自来水停水三天了" }).click();
    await link(committee, "referral-hand").click();
    await committee.locator("[name=office]").selectOption({ label: "官桥镇水管站" });
    await committee.locator("[name=why]").fill("水管归水管站。");
    await button(committee, "referral-hand-send").click();
    await committee.waitForURL(/handed/);
    referral = new URL(committee.url()).pathname;
  });
  await step("the deadline passes, and the township answers", async () => {
    await pass(16);
    const township = await as("township");
    // The worker notices the new day with its next turn.
    for (let tries = 0; tries < 240 && !(await township.locator("[name=reply]").count()); tries++) {
      await township.waitForTimeout(500);
      await township.goto(referral);
    }
    await seen(township, "climbed");
    await anybody.goto(slip);
    await seen(anybody, "slip");
    await township.locator("label:has([name=adoption][value=adopted])").click();
    await township.locator("[name=reply]").fill("今天下午通水。");
    await button(township, "needs-answer-send").click();
    await township.waitForURL(/answered/);
    await anybody.goto(slip);
    await says(anybody, "今天下午通水。");
  });
}
