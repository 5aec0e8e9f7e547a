// Pages that nobody finds by a link alone: what a slip opens, a card, a telephone that two people share, a link that opens once, and what
// stands between a form and its last press. Each is reached as whoever needs it reaches it, and looked at.
import assert from "node:assert/strict";
import { walk } from "../walk.mjs";

export const name = "pages in the corners";
export const modes = ["nojs", "elder-en"];

export async function run({ page: anybody, base, mode, open, step, axe, noSideways, bigEnough }) {
  const { t, button, link, field, pick, says, look, as, lookUp, phoned, telephone, menu } = walk({ anybody, mode, open, axe, noSideways, bigEnough });
  const p = await as("committee");
  const hrefs = (on, which) => on.locator(which).evaluateAll((all) => all.map((one) => one.getAttribute("href")));
  const code = async (on) => (await on.locator("main b.code").innerText()).replace(/\s+/g, " ").trim();
  let village;
  /** Two who live together, and somebody of another household. */
  let [together, other] = [[], null];

  await step("the committee looks at what a table would change on the roll before it takes it in", async () => {
    await menu(p, "roll");
    village = new URL(p.url()).searchParams.get("village");
    const hamlet = (await p.locator("main tbody td").first().innerText()).trim();
    const homes = await hrefs(p, "main tbody th a");
    await link(p, "roll-import").click();
    await field(p, "import-table").fill(`塆\t户\t姓名\t成年\n${hamlet}\t东头新屋\t柳新来\t是`);
    await button(p, "import-look").click();
    await says(p, t("import-preview"));
    await says(p, "柳新来");
    await look(p);
    for (const home of homes) {
      if (together.length > 1 && other) break;
      await p.goto(home);
      // A person has one line for each membership.
      const people = [...new Set(await hrefs(p, 'main ul.items a[href^="/roll/person/"]'))];
      if (people.length > 1 && together.length === 0) together = people;
      else other ??= people[0];
    }
    assert.ok(together.length > 1 && other, "nobody of this village lives together");
  });
  await step("a hamlet that was forgotten is added, and renamed where it is called otherwise", async () => {
    await p.goto(`/roll?village=${village}`);
    await link(p, "places-link").click();
    await look(p);
    const add = p.locator("#add");
    await field(add, "places-name").fill("");
    await button(add, "places-add-go").click();
    await p.locator("main .err").first().waitFor();
    await look(p);
    await field(add, "places-name").fill("桥头新塆");
    await button(add, "places-add-go").click();
    await says(p, t("places-done"));
    const one = p.locator("main ul.items > li").filter({ has: p.locator(".row b", { hasText: "桥头新塆" }) });
    await one.locator("summary").click();
    await look(p);
    await field(one, "places-name").fill("桥头塆");
    await button(one, "places-rename-go").click();
    await p.locator("main .row b", { hasText: "桥头塆" }).waitFor();
  });
  await step("a card is printed for somebody, and its code signs in", async () => {
    await p.goto(other);
    await p.locator("#card button").click();
    await look(p, true);
    const typed = await code(p);
    const who = await open();
    await who.goto("/sign-in");
    await link(who, "sign-in-by-card").click();
    await field(who, "sign-in-card").fill(typed);
    await button(who, "sign-in-go").click();
    await who.waitForURL((url) => !url.pathname.startsWith("/sign-in"));
    await who.goto("/mine");
    assert.equal(new URL(who.url()).pathname, "/mine", "somebody is signed in");
  });
  await step("a telephone that two people share asks who it is", async () => {
    for (const person of together.slice(0, 2)) {
      await p.goto(person);
      await telephone(p, "13900000909");
    }
    const who = await phoned("13900000909");
    await says(who, t("who-title"));
    await look(who);
    await who.locator('main form[action="/sign-in/who"] button').first().click();
    await who.waitForURL((url) => url.pathname !== "/sign-in/who");
  });
  await step("one that nobody knows asks for a name and a village", async () => {
    const who = await phoned("13900001234", look);
    await says(who, t("register-title"));
    await look(who);
    await field(who, "register-name").fill("柳回乡");
    await field(who, "register-village").selectOption({ index: 1 });
    await button(who, "register-go").click();
    await who.waitForURL((url) => url.pathname === "/mine");
    await look(who);
  });
  await step("whoever says that something is broken has a slip, and its code opens it again", async () => {
    await anybody.goto("/facilities?state=in_service");
    await anybody.locator('main a[href^="/f/"]').first().click();
    await link(anybody, "inspection-report").click();
    await pick(anybody, t("finding-defect"));
    await field(anybody, "inspection-words").fill("盖板裂了一块");
    await button(anybody, "inspection-send").click();
    await says(anybody, t("inspection-sent"));
    await look(anybody);
    const slip = new URL(anybody.url()).pathname;
    await lookUp(anybody, await code(anybody));
    await says(anybody, t("inspection-slip-open"));
    assert.equal(new URL(anybody.url()).pathname, slip);
  });
  await step("so has whoever asks about an announcement", async () => {
    await anybody.goto(`/announcements?at=${village}`);
    await anybody.locator('main a[href^="/announcements/"]').first().click();
    await link(anybody, "question-ask").click();
    await field(anybody, "question-text").fill("要带身份证吗");
    await button(anybody, "question-go").click();
    await says(anybody, t("question-sent"));
    await look(anybody);
  });
  await step("a new member of the committee sets the first password by a link that opens once", async () => {
    const township = await as("township");
    await menu(township, "settings");
    await township.locator(`main a[href^="/standings?"][href$="at=${village}"]`).click();
    const begin = township.locator("#begin");
    await begin.locator("label.pick").first().click();
    await field(begin, "standing-name").fill("熊新任");
    await field(begin, "standing-document").fill("补选结果公告");
    await button(begin, "standing-begin-go").click();
    await button(township, "standing-link-go").click();
    const made = new URL(await township.locator("#link .slip a").getAttribute("href"), base).pathname;
    await look(township);
    const who = await open();
    await who.goto(made);
    await look(who);
    await field(who, "password-new").fill("竹溪村的水很清很甜呀");
    await field(who, "password-again").fill("竹溪村的水很清很甜呀");
    await button(who, "password-go").click();
    await who.waitForURL((url) => url.pathname === "/work");
    assert.ok((await anybody.request.get(made)).status() >= 400, "the link opens nothing more");
  });
  await step("a helper asks somebody face to face, and from then on every page says for whom it is", async () => {
    const helper = await as("facilitator");
    await menu(helper, "matters", "helper");
    await field(helper, "helper-search").fill("柳建平");
    await button(helper, "helper-find").click();
    await helper.locator('main a[href^="/helper/"]').first().click();
    await look(helper);
    await pick(helper, t("errand-speak"));
    await pick(helper, t("helper-agreed-spoken"));
    await button(helper, "helper-go").click();
    await helper.locator(".strip.acting", { hasText: "柳建平" }).waitFor();
    await look(helper);
  });
}
