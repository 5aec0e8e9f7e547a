// Holds the limits of docs/developing/navigation.md in the demo's fullest place, and takes the manual's pictures.
// WUGONG_MANUAL_PICTURES=1 writes them into docs/manual/pictures.
import assert from "node:assert/strict";
import { desk, out, phone } from "../browser.mjs";
import { printed, walk } from "../walk.mjs";

export const name = "menus, home, desk and manual";
export const needsFrames = true;

const pictures = process.env.WUGONG_MANUAL_PICTURES ? new URL("../../docs/manual/pictures/", import.meta.url).pathname : out;

/** For each role: the links to tap from its first page, the path that they must reach, and the name of its picture in the manual. */
const GOALS = {
  resident: [
    [["menu-section-say"], /^\/need$/, "say"],
    [["danger-door"], /^\/danger$/, "danger"],
    [["menu-section-say", "need-door-look-up"], /^\/look-up$/, "look-up"],
    [["menu-section-say", "need-door-contacts"], /^\/contacts$/],
    [["menu-section-public"], /\/public$/, "public"],
    [["menu-section-public", "cash-title"], /^\/cashbooks\/[^/]+$/, "cash"],
    [["menu-section-public", "cash-title", "menu-entry-levies"], /^\/levies$/],
    [["menu-section-matters", "menu-entry-facilities"], /^\/facilities$/],
    [["menu-section-matters", "menu-entry-asking"], /^\/surveys$/],
  ],
  committee: [
    [["talk-call"], /^\/talks\/call$/, "talk"],
    [["menu-section-meetings", "meetings-call"], /^\/meetings\/new$/],
    [["menu-section-money", "menu-entry-bills", "bill-new"], /\/bills\/new$/, "bill"],
    [["menu-section-money", "menu-entry-months"], /\/months$/],
    [["menu-section-public", "announcement-new"], /^\/announcements\/new$/, "announcement"],
    [["menu-section-roll"], /^\/roll$/, "roll"],
  ],
  township: [
    [["menu-section-matters", "menu-entry-complaints"], /^\/complaints$/],
    [["menu-section-settings", "menu-entry-lost_phone"], /^\/lost-phone$/],
    [["menu-section-money", "menu-entry-awards"], /^\/awards$/],
  ],
  county: [
    [["menu-section-overview"], /\/overview$/, "overview"],
    [["menu-section-overview", "menu-entry-programmes"], /^\/programmes/],
    [["menu-section-settings"], /^\/standings$/],
    [["menu-section-public", "menu-entry-rules"], /^\/rules$/],
  ],
};

/** Runs in the page. Measures it without the demo's strip. `bottom` is where the element `selector` ends. */
function measurePage(selector) {
  document.querySelector(".strip")?.remove();
  const count = (all) => [...document.querySelectorAll(all)].filter((one) => one.checkVisibility() && !one.matches(".skip")).length;
  return {
    screens: document.documentElement.scrollHeight / innerHeight,
    controls: count("a[href], button, summary"),
    solid: count(".btn.go"),
    bottom: document.querySelector(selector).getBoundingClientRect().bottom + scrollY,
  };
}

async function assertLimits(page, selector, limits) {
  const measured = await page.evaluate(measurePage, selector);
  console.log(`     ${new URL(page.url()).pathname} ${JSON.stringify(measured)}`);
  for (const [what, limit] of Object.entries({ solid: 1, ...limits })) assert.ok(measured[what] <= limit, `${what}: ${measured[what]} of at most ${limit}`);
}

export async function run({ page: anybody, mode, open, step, press, pdf, axe, noSideways, bigEnough }) {
  const { t, as, look } = walk({ anybody, mode, open, axe, noSideways, bigEnough });
  const takePicture = async (page, file) => {
    await page.evaluate(() => document.querySelector(".strip")?.remove());
    await page.screenshot({ path: `${pictures}${file}.jpg`, quality: 55 });
  };
  const people = {};
  for (const [role, goals] of Object.entries(GOALS)) {
    await step(`the ${role} reaches ${goals.length} everyday goals in at most three taps each`, async () => {
      const page = (people[role] = await as(role));
      for (const [taps, path, picture] of goals) {
        await page.goto(role === "resident" ? "/" : "/work");
        for (const key of taps) await page.locator("a").getByText(t(key), { exact: true }).first().click();
        await page.waitForURL((url) => path.test(url.pathname));
        if (picture) await takePicture(page, picture);
      }
    });
  }
  const { resident, committee } = people;
  await step("home fits two screens, also in large type", async () => {
    await resident.goto("/");
    await assertLimits(resident, ".doors", { screens: 2, controls: 35, bottom: 400 });
    await takePicture(resident, "home");
    await press(resident, "elder");
    await assertLimits(resident, ".doors", { screens: 2, controls: 22, bottom: 400 });
  });
  await step("the matter on home fits three screens in large type and else two and a half, and prints on two sheets", async () => {
    await resident.goto(await resident.locator("#settled .items a").getAttribute("href"));
    await assertLimits(resident, ".stages", { screens: 3, controls: 35 });
    await press(resident, "plain");
    await assertLimits(resident, ".stages .seal", { screens: 2.5, controls: 35, bottom: 450 });
    await assertLimits(resident, "#next .btn", { bottom: phone.height - 60 });
    await takePicture(resident, "matter");
    assert.ok((await pdf("matter", resident)) <= 2);
  });
  await step("each of the matter's tabs keeps the same limits", async () => {
    for (const tab of await resident.locator(".stages a").evaluateAll((all) => all.map((one) => one.href))) {
      await resident.goto(tab);
      await assertLimits(resident, ".stages [aria-current=page] .seal", { screens: 2.5, controls: 35, bottom: 450 });
    }
  });
  await step("a need is sorted within two and a half screens, and help opens beside the desk", async () => {
    await committee.goto("/needs/sort");
    await committee.goto(await committee.locator("main form a").first().getAttribute("href"));
    await assertLimits(committee, "#sort", { bottom: 2.5 * phone.height });
    await committee.goto("/work?help");
    await committee.locator(".help-panel h2").waitFor();
    await look(committee);
  });
  await step("the county's page fits four screens or two wide ones, and its map has one tint", async () => {
    const page = await open(mode, { startAt: "/" });
    await assertLimits(page, ".doors", { screens: 4 });
    await page.setViewportSize(desk);
    await assertLimits(page, ".doors", { screens: 2 });
    const tints = await page.locator(".regions .m-own").evaluateAll((all) => all.map((one) => getComputedStyle(one).fill + getComputedStyle(one).fillOpacity));
    assert.deepEqual([tints.length, new Set(tints).size], [8, 1]);
    await page.locator(".regions").getByText("官桥镇").click();
    await page.getByRole("heading", { name: "官桥镇", exact: true }).waitFor();
  });
  await step("the desk fits two wide screens with today's five rows on the first, and three and a half on a phone", async () => {
    await committee.goto("/work");
    assert.equal(await committee.locator("#today .tasks > li").count(), 5);
    await assertLimits(committee, "#today", { screens: 3.5 });
    await takePicture(committee, "desk");
    await committee.setViewportSize(desk);
    await assertLimits(committee, "#today", { screens: 2, bottom: desk.height });
    await axe(committee);
    await committee.setViewportSize(phone);
  });
  await step("a page links to its task, which prints on one sheet, as does the leaflet", async () => {
    await anybody.goto("/sign-in");
    await takePicture(anybody, "sign-in");
    await anybody.locator("footer").getByText(t("menu-entry-frame")).click();
    await anybody.waitForURL(/help\/sign-in/);
    await look(anybody);
    assert.equal(await pdf("task", anybody), 1);
    await committee.goto("/help");
    await committee.getByText(t("leaflet-title")).click();
    await committee.waitForURL(/leaflet/);
    assert.equal(await printed(committee, pdf, "leaflet", { qr: true, says: ["竹溪村"] }), 1);
  });
}
