// What people write stands on the phone until it arrives. The phone reaches the demo through a line that the story can cut or falsify,
// because the browser's own offline switch does not reach a service worker.
import assert from "node:assert/strict";
import { createServer, request } from "node:http";
import { phone } from "../browser.mjs";
import { chooseConcern, photo, walk } from "../walk.mjs";

export const name = "the outbox";
export const workerModes = ["plain"];

/** A slip has its code in the fragment. Any other answer is known by its path. */
const identify = (address) => address.match(/#\d{12}$/)?.[0] ?? address.split(/[?#]/)[0];

const VILLAGE = "429921100201";
const FORM = `/need?at=${VILLAGE}-H01&door=need`;
const dashed = (hex) => hex.replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");

/** A proxy. `state`: up; down (no connection); hotel (answers every form with a page of its own); deaf (a form arrives, its answer does not). */
async function line(base) {
  const own = { state: "up", slips: [], swallowed: 0 };
  const server = createServer((from, to) => {
    const letter = "x-outbox" in from.headers;
    const { state } = own;
    if (state === "down") return from.socket.destroy();
    if (state === "hotel" && letter) return from.resume().on("end", () => to.end("<h1>Sign in to the hotel</h1>", () => (own.swallowed += 1)));
    const onward = request(base + from.url, { method: from.method, headers: from.headers }, (answer) => {
      if (letter && answer.statusCode === 204) own.slips.push(identify(answer.headers.location));
      if (state === "deaf" && letter) return answer.resume() && from.socket.destroy();
      answer.pipe(to.writeHead(answer.statusCode, answer.headers));
    });
    from.pipe(onward.on("error", () => to.destroy()));
  });
  await new Promise((up) => server.listen(0, "127.0.0.1", up));
  const close = () => server.close().closeAllConnections();
  return Object.assign(own, { base: `http://127.0.0.1:${server.address().port}`, close });
}

export async function run({ page: anybody, browser, base, sql, mode, open, step, axe, noSideways, bigEnough, shot }) {
  const { t, button, link, field, pick, says, look } = walk({ anybody, mode, open, axe, noSideways, bigEnough });
  const net = await line(base);
  const context = await browser.newContext({ baseURL: net.base, viewport: phone, locale: "zh-CN", permissions: ["microphone"] });
  context.setDefaultTimeout(15_000);
  const errors = [];
  context.on("weberror", (e) => errors.push(e.error().message));
  let p = await context.newPage();
  const rows = () => p.locator("[data-letters] li");
  /** Lets the phone try again until something holds. */
  const until = async (holds) => {
    for (let n = 0; !(await holds()); n += 1) {
      assert.ok(n < 100, `never at ${p.url()}: ${holds}`);
      await p.evaluate(`dispatchEvent(new Event("online"))`);
      await p.waitForTimeout(150);
    }
  };
  /** A slip deletes its letter after it has loaded. Leaving it at once would abort that transaction. */
  const untilOutboxIsEmpty = () => until(() => p.evaluate(() => new Promise((resolve) => {
    indexedDB.open("wugong.outbox").onsuccess = ({ target: { result: db } }) => {
      db.transaction("letters").objectStore("letters").count().onsuccess = ({ target }) => resolve(target.result === 0);
      db.close();
    };
  })));
  const record = async () => {
    await button(p, "need-voice-start").click();
    await p.getByRole("button", { name: new RegExp(`${t("need-voice-stop")} 0:(0[1-9]|[1-5]\\d)`) }).click({ timeout: 60_000 });
    await button(p, "need-voice-again").waitFor();
  };
  const send = async (what) => {
    if (await link(p, "need-back").count()) await link(p, "need-back").click();
    await field(p, "need-what").fill(what);
    await chooseConcern(p);
    await button(p, "need-send").click();
    await says(p, t("outbox-kept"));
  };
  /** Sends a form without a network, loses its first answer, and expects one new row in a table. */
  const once = async (path, table, press) => {
    const count = async () => Number((await sql(`SELECT count(*) FROM ${table}`))[0]);
    const [before, slips] = [await count(), net.slips.length];
    await p.goto(path);
    net.state = "down";
    await press();
    await says(p, t("outbox-kept"));
    net.state = "deaf";
    await until(() => net.slips.length > slips);
    net.state = "up";
    await p.goto("/outbox");
    await link(p, "outbox-result").click();
    await p.waitForURL((url) => identify(url.pathname + url.hash) === net.slips[slips]);
    await p.waitForLoadState();
    await untilOutboxIsEmpty();
    assert.equal(await count(), before + 1);
  };
  const signIn = async (role) => {
    await context.clearCookies();
    await p.goto("/demo");
    await p.getByRole("button", { name: t(`demo-${role}-title`) }).click();
    await p.waitForURL((url) => !url.pathname.startsWith("/demo"));
  };

  try {
    await step("without a network a need with its place, voice and photo is kept, and the form is free for the next", async () => {
      await p.goto(FORM);
      await until(() => p.evaluate(`navigator.serviceWorker.ready.then(() => caches.match("/outbox", { ignoreVary: true })).then(Boolean)`));
      net.state = "down";
      await context.setOffline(true);
      await record();
      await p.locator("[name=photo]").setInputFiles({ name: "a.png", mimeType: "image/png", buffer: photo() });
      await p.locator("main canvas").waitFor();
      await field(p, "need-where").fill("塘边");
      await send("塘埂塌了");
      await says(p, t("outbox-unsent").replace("{n}", "1"));
      assert.equal(await field(p, "need-what").inputValue(), "");
      assert.equal(await p.locator("main canvas, main audio:visible").count(), 0);
      await shot("kept", p);
    });
    await step("the page is closed and the server stays away: our page lists what waits and takes another need", async () => {
      await p.evaluate(`localStorage["wugong.kits"] = JSON.stringify([{ meeting: "m-1", title: "塘边夜话", day: "2026-04-12", unsent: 3 }])`);
      await p.close();
      await context.setOffline(false);
      p = await context.newPage();
      await p.goto("/meetings");
      await says(p, t("offline-page"));
      await says(p, t("outbox-waiting"));
      assert.equal(await p.getByRole("link", { name: "塘边夜话" }).getAttribute("href"), "/kit/m-1");
      assert.ok(!(await p.content()).includes("塘埂塌了"));
      await says(p, t("need-at", { name: "柳塆" }));
      await look(p);
      await shot("offline", p);
      await send("桥头的灯不亮");
      await p.goto("/meetings/m-1/roll", { waitUntil: "commit" });
      await p.waitForURL("**/kit/m-1");
      await p.evaluate(`localStorage.removeItem("wugong.kits")`);
    });
    let pondSlip;
    await step("a hotel's page and a lost answer lose nothing and double nothing", async () => {
      net.state = "hotel";
      await until(() => net.swallowed >= 2);
      net.state = "deaf";
      await until(() => net.slips.length >= 2);
      assert.equal(await rows().filter({ hasText: t("outbox-waiting") }).count(), 2);
      net.state = "up";
      await until(async () => (await link(p, "outbox-result").count()) === 2);
      assert.ok(net.slips.length > 2 && new Set(net.slips).size === 2, net.slips.join());
      await link(p, "outbox-result").first().click();
      await says(p, "塘埂塌了");
      await says(p, t("need-photo-came"));
      // Either letter can reach the server first, depending on when the network returns.
      pondSlip = new URL(p.url()).hash;
      await link(p.locator(".unsent"), "outbox-look").click();
      await says(p, "桥头的灯不亮");
      await untilOutboxIsEmpty();
    });
    await step("another form that fails ends on our page too", async () => {
      await p.goto("/look-up");
      await field(p, "need-look-up-code").fill(pondSlip.slice(1));
      net.state = "down";
      await button(p, "need-look-up-send").click();
      await says(p, t("offline-form"));
      await says(p, t("outbox-empty"));
      net.state = "up";
      await button(p, "offline-retry").click();
      await says(p, "塘埂塌了");
    });
    await step("a later refusal says why, and the form comes back with its recording", async () => {
      await p.goto(FORM);
      net.state = "down";
      await record();
      await send("长".repeat(1001));
      net.state = "up";
      await p.goto("/");
      await says(p, t("outbox-refused"));
      await link(p.locator(".unsent"), "outbox-look").click();
      await says(p, t("refusal-text-too-long"));
      await button(p, "outbox-content").click();
      await p.locator("main audio").waitFor();
      await look(p);
      await shot("refused", p);
      await button(p, "outbox-reopen").click();
      await says(p, t("need-voice-kept"));
      await field(p, "need-what").fill("沟太长");
      await chooseConcern(p);
      await button(p, "need-send").click();
      await says(p, t("need-sent"));
      await untilOutboxIsEmpty();
      await p.goto("/outbox");
      await says(p, t("outbox-empty"));
    });
    await step("what one person wrote is neither shown to the next nor sent in their name", async () => {
      await signIn("resident");
      await p.goto(FORM);
      net.state = "down";
      await send("我家门口的坑");
      await p.goto("about:blank");
      net.state = "up";
      const before = net.slips.length;
      await signIn("committee");
      await Promise.all([p.waitForResponse("**/outbox/writer"), p.goto("/outbox")]);
      await says(p, t("outbox-theirs"));
      assert.equal(await rows().getByRole("button").count(), 0);
      assert.equal(net.slips.length, before);
      await signIn("resident");
      await says(p, t("outbox-arrived"));
      await shot("arrived", p);
      // The browser was closed meanwhile, so the slip opens by its code and under a new path.
      await context.clearCookies({ name: "slip_key" });
      await link(p.locator(".unsent"), "outbox-look").click();
      await says(p, "我家门口的坑");
      await untilOutboxIsEmpty();
      assert.equal(new Set(net.slips.slice(before)).size, 1);
    });
    await step("an objection, a pledge and a fault wait on the phone, and each counts once although its answer is lost", async () => {
      const [posting] = await sql(`SELECT lower(hex(x.id)) FROM posting x JOIN place p ON p.id = x.place_id WHERE p.code LIKE '${VILLAGE}%' AND x.state = 'up' ORDER BY x.created_at DESC`);
      const [project] = await sql(`SELECT lower(hex(x.id)) FROM project x JOIN matter m ON m.id = x.matter_id JOIN place p ON p.id = m.place_id WHERE p.code = '${VILLAGE}-H01' AND x.state = 'building'`);
      const [facility] = await sql(`SELECT number FROM facility x JOIN place p ON p.id = x.place_id WHERE p.code = '${VILLAGE}-H01' AND x.state = 'in_service'`);
      await once(`/postings/${dashed(posting)}/object`, "objection", async () => {
        await field(p, "objection-text").fill("栏杆太矮");
        await p.locator("label:has([name=who][value=unnamed])").click();
        await button(p, "objection-go").click();
      });
      await once(`/projects/${dashed(project)}/pledge?kind=cash`, "contribution", async () => {
        await field(p, "gift-amount").fill("200");
        await button(p, "pledge-go").click();
      });
      await once(`/f/${facility}/report`, "inspection", async () => {
        await record();
        await button(p, "inspection-send").click();
      });
    });
    await step("a helper's letter whose answer is lost is found, although the consent is over", async () => {
      await signIn("facilitator");
      await p.goto("/helper?q=葛");
      await p.locator('main a[href^="/helper/"]').first().click();
      await p.locator("label:has([name=errand][value=speak])").click();
      await pick(p, t("helper-agreed-spoken"));
      await button(p, "helper-go").click();
      await p.locator("[data-writer*='+']").waitFor({ state: "attached" });
      await once(FORM, "need", async () => {
        await field(p, "need-what").fill("水缸见底了");
        await chooseConcern(p);
        await button(p, "need-send").click();
      });
    });
    await step("a point of a talk waits too, and one that names a person comes back with the check's page", async () => {
      const [person] = await sql(`SELECT r.name FROM resident r JOIN membership m ON m.resident_id = r.id JOIN place p ON p.id = m.place_id WHERE p.code = '${VILLAGE}-H03' AND length(r.name) = 3`);
      await p.goto("/demo");
      await link(p, "demo-talk-go").click();
      await link(p, "talk-hold").click();
      await button(p, "point-next").waitFor();
      const page = p.url();
      const note = async (text) => {
        await field(p, "point-text").fill(text);
        await button(p, "point-next").click();
      };
      await once(page, "point", () => note("路灯再装一盏"));
      await p.goto(page);
      net.state = "down";
      await note(`${person}家的狗咬人`);
      await says(p, t("outbox-kept"));
      net.state = "up";
      await p.goto("/outbox");
      await button(p, "outbox-reopen").click();
      await says(p, "某家的狗咬人");
      await shot("stopped", p);
      assert.deepEqual(errors, []);
    });
  } finally {
    await context.close();
    net.close();
  }
}
