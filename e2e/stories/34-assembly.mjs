// An assembly of 500 households without a network: two doors, 3,000 jottings, a killed phone. It prints its times and asserts none of them.
import assert from "node:assert/strict";
import { arrived, phone, taken } from "../kit.mjs";
import { photo, walk } from "../walk.mjs";

export const name = "an assembly on two phones";
/** The kit fills its long lists after a frame. */
export const needsFrames = true;
export const workerModes = ["plain"];

const HOUSEHOLDS = 500;
const JOTTINGS = 3000;
/** Households that the second door marks, and those that are kept for timing a tap. */
const SECOND = 12;
const TIMED = 20;

/** Made-up households with two adults each. */
function table(hamlet, n) {
  const [families, firsts, seconds] = ["赵钱孙周吴冯陈褚卫蒋", "春夏秋冬金木水火", "山河海林田园松竹梅兰"];
  const rows = Array.from({ length: n }, (_, i) => {
    const head = families[i % 10] + firsts[Math.floor(i / 10) % 8] + seconds[Math.floor(i / 80)];
    return [head, `${head.slice(0, 2)}芳`].map((person, at) => `${hamlet}\t${head}家\t${person}\t是\t${at === 0 ? "户主" : "配偶"}`).join("\n");
  });
  return ["塆\t户\t姓名\t成年\t与户主关系", ...rows].join("\n");
}

/** Runs in the page: appends corrections of who came until the kit has `goal` jottings. By taps, 2,500 of them would take a minute. */
function corrections([meeting, units, goal]) {
  return new Promise((done) => {
    indexedDB.open("wugong.kit").onsuccess = ({ target: { result: db } }) => {
      const tx = db.transaction(["own", "jottings"], "readwrite");
      tx.oncomplete = () => done(db.close());
      tx.objectStore("own").get(meeting).onsuccess = ({ target: { result: own } }) => {
        for (let n = own.last + 1; n <= goal; n += 1) {
          const [unit, adults] = units[n % units.length];
          const who = adults[Math.floor(n / units.length) % adults.length] ?? null;
          tx.objectStore("jottings").add({ v: 1, id: crypto.randomUUID(), n, at: Date.now(), what: "came", unit, who }, [meeting, n]);
        }
        tx.objectStore("own").put({ ...own, last: goal }, meeting);
      };
    };
  });
}

/** Runs in the page: taps households that have no mark. Gives the milliseconds to the end of the frames that show the ring and the mark. */
async function timedTaps(n) {
  const [rings, marks] = [[], []];
  const frame = () => new Promise((done) => requestAnimationFrame(() => setTimeout(() => done(performance.now()))));
  for (const tap of [...document.querySelectorAll('#units [aria-pressed="false"]')].slice(0, n)) {
    tap.scrollIntoView({ block: "center" });
    await frame();
    // A thumb needs longer than this to reach the next name.
    await new Promise((done) => setTimeout(done, 100));
    const marked = new Promise((done) => new MutationObserver(done).observe(tap, { attributeFilter: ["aria-pressed"] })).then(frame);
    const began = performance.now();
    tap.click();
    if (getComputedStyle(tap).boxShadow === "none") throw new Error("the tap shows no ring");
    rings.push((await frame()) - began);
    marks.push((await marked) - began);
  }
  return [rings, marks].map((times) => times.sort((a, b) => a - b));
}

export async function run({ page: anybody, browser, base, copy, mode, open, step, axe, noSideways, bigEnough, shot }) {
  const { t, button, link, field, pick, says, look, day, menu } = walk({ anybody, mode, open, axe, noSideways, bigEnough });
  const phones = await Promise.all([phone({ base, t, role: "committee", browser }), phone({ base, t, role: "committee" })]);
  const [a, b] = phones;
  const p = a.page;
  const household = (on, at) => on.locator("#units button").nth(at);
  const there = (n, on = p) => on.locator("#there", { hasText: new RegExp(`^${n}$`) }).waitFor();
  const seen = async (name) => {
    await look(p);
    await shot(name, p, { fullPage: false });
  };
  let meeting;
  let id;

  try {
    await step("a meeting gets a roll of 500 households, and two phones take it with one press each", async () => {
      await menu(p, "meetings");
      await p.locator("main tbody tr").filter({ hasNotText: t("meeting-state-open") }).getByRole("link", { name: new RegExp(`^${t("body-group_meeting")}`) }).first().click();
      meeting = new URL(p.url()).pathname;
      id = meeting.split("/").pop();
      const hamlet = (await p.locator("header.top .brand b").innerText()).trim();
      const held = (await (await p.request.get(new URL(`/api/v1${meeting}`, p.url()).href)).json()).day;
      await a.go(`${meeting}/roll`);
      const before = Number(await p.locator("main nav.tabs b").first().innerText());
      await menu(p, "roll");
      await link(p, "roll-import").click();
      await field(p, "import-table").evaluate((area, text) => (area.value = text), table(hamlet, HOUSEHOLDS - before));
      await button(p, "import-look").click();
      await button(p, "import-take").click();
      await a.go(`${meeting}/freeze`);
      await button(p, "roll-freeze-go").click();
      await anybody.goto("/demo");
      for (let left = (Date.parse(held) - Date.parse(await day())) / 86_400_000; left > 0; left -= 1) await anybody.locator('button[name=days][value="1"]').click();
      for (const one of phones) {
        await one.go(meeting);
        await button(one.page, "kit-offer-take").waitFor();
        assert.deepEqual(await one.stored("names", `wugong.names:${id}`), [], "no name is stored before the press");
        await button(one.page, "kit-offer-take").click();
        await taken(one.page);
      }
      await look(p);
      await shot("taken", p);
      assert.equal((await a.stored("names", `wugong.names:${id}`))[0].length, HOUSEHOLDS);
      for (const one of phones) {
        await one.flight(true);
        await link(one.page, "kit-offer-open").click();
        await there(0, one.page);
      }
    });

    await step("one tap marks a household, and only the panel of a later tap takes the mark away", async () => {
      await p.locator("summary", { hasText: t("kit-page-open") }).click();
      await button(p, "room-open").click();
      await says(p, t("field-empty"));
      await field(p, "room-chair").fill("熊家老大");
      await button(p, "room-open").click();
      await p.locator("#opening").waitFor({ state: "hidden" });
      await household(p, 0).evaluate((tap) => (tap.click(), tap.click()));
      await there(1);
      await a.unsent(2);
      await field(p, "kit-page-search").fill("zcs");
      await p.locator("#units button", { hasText: "赵春山" }).click();
      await there(2);
      await p.waitForTimeout(1000);
      await p.locator("#units button", { hasText: "赵春山" }).click();
      await p.locator("#who").getByRole("button", { name: "赵春芳" }).waitFor();
      await there(2);
      await seen("who");
      await button(p, "room-mark-mistaken").click();
      await there(1);
      await field(p, "kit-page-search").fill("");
      await seen("door");
    });

    await step("a failed write says to use paper and shows no mark", async () => {
      await p.evaluate(() => {
        const { transaction } = IDBDatabase.prototype;
        IDBDatabase.prototype.transaction = () => { throw new DOMException("lost", "UnknownError"); };
        window.mend = () => (IDBDatabase.prototype.transaction = transaction);
      });
      await household(p, 1).click();
      await says(p, t("kit-page-paper"));
      await seen("paper");
      assert.equal(await household(p, 1).getAttribute("aria-pressed"), "false");
      await p.evaluate("mend()");
      await household(p, 1).click();
      await there(2);
      assert.ok(await p.locator("#alarm").isHidden());
    });

    await step("the second door taps in two tabs at once, is killed, and has every mark when it opens again without a network", async () => {
      const tabs = [b.page, await b.tab()];
      await b.go(`/kit/${id}`, tabs[1]);
      for (const tab of tabs) await household(tab, 2 + SECOND).waitFor();
      await Promise.all(tabs.map((tab, own) => tab.locator("#units button").evaluateAll((all, [own, n]) => all.slice(2, 2 + n).forEach((tap, at) => at % 2 === own && tap.click()), [own, SECOND])));
      for (const tab of tabs) await there(SECOND, tab);
      await b.kill();
      await b.go(`/kit/${id}`);
      await there(SECOND, b.page);
      await b.unsent(SECOND);
      await link(b.page, "kit-page-end").click();
      await button(b.page, "kit-page-done").click();
      await b.unsent(SECOND + 1);
    });

    await step("the first door marks whole pages of the signed sheet, and corrects who came until it has 3,000 jottings", async () => {
      await pick(p, t("kit-page-by-sheet"));
      const size = (await a.stored("packs")).find((pack) => pack.meeting.id === id).page;
      // The first pages stay for the second door and for the timed taps.
      const kept = Math.ceil((2 + SECOND + TIMED) / size);
      const pages = Math.ceil(HOUSEHOLDS / size);
      for (let at = kept; at < pages; at += 1) {
        await p.locator("#parts button").nth(at).dispatchEvent("click");
        await p.locator("#all-came:enabled").dispatchEvent("click");
        await there(2 + Math.min(HOUSEHOLDS, (at + 1) * size) - kept * size);
      }
      await p.locator("#parts button").nth(pages - 2).click();
      await seen("sheet");
      await household(p, 0).click();
      await p.locator("#adults button").first().click();
      await p.locator("#units button", { hasNotText: t("kit-say-somebody") }).waitFor();
      const [roll] = await a.stored("names", `wugong.names:${id}`);
      await p.evaluate(corrections, [id, roll.slice(kept * size).map(([unit, , , , adults]) => [unit, adults.map(([who]) => who)]), JOTTINGS]);
      await p.reload();
      await a.unsent(JOTTINGS);
    });

    await step("a tap is timed on a processor that is six times slower", async () => {
      await household(p, 2 + SECOND + TIMED).waitFor();
      // The second door's households are set aside, so that no household is marked twice.
      await p.locator("#units button").evaluateAll((all, n) => all.slice(2, 2 + n).forEach((tap) => tap.remove()), SECOND);
      const tools = await p.context().newCDPSession(p);
      await tools.send("Emulation.setCPUThrottlingRate", { rate: 6 });
      const timed = await p.evaluate(timedTaps, TIMED);
      await tools.send("Emulation.setCPUThrottlingRate", { rate: 1 });
      assert.equal(timed[1].length, TIMED);
      const [ring, mark] = timed.map((times) => `${times[TIMED / 2].toFixed(0)} ms (median), ${times.at(-1).toFixed(0)} ms (worst)`);
      console.log(`     a tap, 6 times slower: answered in ${ring}, goal 100 ms; stored and marked in ${mark}`);
      await p.reload();
      await p.locator("summary", { hasText: t("kit-page-other-door") }).click();
      const here = Number(await p.locator("#there").innerText());
      await field(p, "kit-page-other-units").fill("１２");
      await there(here + SECOND);
      await p.locator("#short", { hasText: t("kit-say-enough") }).waitFor();
    });

    let came;
    await step("an amendment passes by hands, then its motion on two piles of ballots", async () => {
      came = Number(await p.locator("#there").innerText());
      await p.locator("summary", { hasText: t("kit-page-observers") }).click();
      await field(p, "kit-page-observer").fill("镇里的小周");
      await button(p, "kit-page-observer-save").click();
      await link(p, "kit-page-votes").click();
      await field(p, "motion-text").fill("修一条路，每户自愿出一天工。");
      await field(p, "motion-mode").selectOption({ label: t("ballot-mode-secret") });
      await field(p, "competence-affair").selectOption("construction");
      await button(p, "motion-put").click();
      await button(p, "kit-say-amend").click();
      await field(p, "motion-text").fill("修路带水沟，每户自愿出两天工。");
      await field(p, "motion-mode").selectOption({ label: t("ballot-mode-hands") });
      await field(p, "competence-affair").selectOption("construction");
      await button(p, "motion-put").click();
      await says(p, t("refusal-motion-amendment-first"));
      await link(p, "count-now").click();
      const type = async (yes, no) => {
        await field(p, "count-in-favour").fill(String(yes));
        await field(p, "count-against").fill(String(no));
      };
      await type(came, 3);
      await says(p, t("kit-say-over").replace("{n}", "3"));
      await type("很多", 20);
      await field(p, "count-teller").fill("熊会计");
      await field(p, "count-scrutineer").fill("熊 会计");
      await button(p, "count-save").click();
      await says(p, t("kit-say-number"));
      await says(p, t("refusal-motion-same-teller"));
      await type(400, 20);
      await field(p, "count-scrutineer").fill("杜代表");
      await seen("count");
      await button(p, "count-save").click();
      for (const pile of ["A", "B"]) {
        await p.locator("#motions li", { hasNotText: t("kit-say-amendment") }).getByRole("link").click();
        await p.locator("#counted", { hasText: "修路带水沟" }).waitFor();
        assert.deepEqual([await field(p, "kit-page-pile").inputValue(), await field(p, "count-scrutineer").inputValue()], ["", "杜代表"]);
        await field(p, "kit-page-pile").selectOption(pile);
        if (pile === "A") {
          await p.locator("summary", { hasText: t("motion-recuse-open") }).click();
          await field(p, "motion-recuse-who").selectOption({ index: 1 });
          await button(p, "motion-recuse").click();
          await p.locator("#stood:not(:empty)").waitFor();
        }
        await type(150, 40);
        await button(p, "count-save").click();
      }
      await p.locator("#motions li", { hasText: t("kit-say-tally").replace("{yes}", "300").replace("{no}", "80").replace("{abstained}", "0") }).getByText(t("outcome-passed")).waitFor();
      await seen("votes");
    });

    let jottings;
    await step("the meeting is read back and closed, and both phones send by themselves", async () => {
      await link(p, "kit-page-end").click();
      await says(p, t("kit-say-lacks-sheet"));
      await field(p, "kit-page-sheet").setInputFiles({ name: "sheet.png", mimeType: "image/png", buffer: photo() });
      await p.locator("#sheets:not(:empty)").waitFor();
      await button(p, "kit-page-agreed").click();
      await says(p, t("kit-say-lacks-nothing"));
      await seen("end");
      jottings = [await a.stored("jottings"), await b.stored("jottings")];
      const began = Date.now();
      await a.flight(false);
      await a.unsent(0);
      console.log(`     ${jottings[0].length} jottings and a photo arrived in ${((Date.now() - began) / 1000).toFixed(1)} s; goal 10 s`);
      await b.land();
      await b.unsent(0);
      await arrived((await copy()).sql, jottings);
      await link(b.page, "kit-page-join").waitFor();
      while ((await b.stored("own")).find((own) => own.meeting === id).forget !== null) await b.page.waitForTimeout(50);
      assert.deepEqual(await b.stored("names", `wugong.names:${id}`), [], "a finished phone forgets the names");
    });

    await step("the meeting is entered with every household once", async () => {
      await a.go(`${meeting}/join`);
      await shot("join", p);
      assert.equal(await p.locator("fieldset[data-difference]").count(), 0);
      const began = Date.now();
      await p.locator("form[data-join] button[name=do][value=enter]").click();
      await p.waitForURL((url) => url.pathname === meeting);
      console.log(`     entered in ${((Date.now() - began) / 1000).toFixed(1)} s`);
      await says(p, "修路带水沟");
      const { sql } = await copy();
      const hex = id.replaceAll("-", "");
      const own = `lower(hex(meeting_id)) = '${hex}' OR meeting_id = '${id}'`;
      assert.deepEqual(await sql(`SELECT count(*) FROM attendance WHERE state = 'there' AND (${own})`), [String(came)]);
      assert.deepEqual(await sql(`SELECT outcome FROM motion WHERE ${own}`), ["passed", "passed"]);
    });

    await step("signing out deletes the names", async () => {
      assert.equal((await a.stored("names", `wugong.names:${id}`)).length, 1);
      await a.go("/mine");
      await button(p, "nav-sign-out").click();
      await link(p, "menu-section-say").waitFor();
      assert.deepEqual(await a.stored("names", `wugong.names:${id}`), []);
      await a.go(`/kit/${id}`);
      await says(p, t("kit-page-entered"));
      assert.deepEqual(phones.flatMap((one) => one.errors), []);
    });
  } catch (e) {
    for (const [at, one] of phones.entries()) await shot(`failed-phone-${at}`, one.page).catch(() => {});
    throw e;
  } finally {
    for (const one of phones) await one.close();
  }
}
