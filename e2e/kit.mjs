// Simulated phones for the stories of the offline kit. Each reaches the demo through its own TCP proxy, which the story can cut, because
// the browser's offline emulation does not apply to a service worker.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { chromium } from "playwright-core";
import { flags, phone as screen, program } from "./browser.mjs";
import { setPageClocks } from "./clock.mjs";

async function startProxy(base) {
  const sockets = new Set();
  let up = true;
  const server = createServer((from) => {
    if (!up) return from.destroy();
    const to = connect(Number(new URL(base).port), "127.0.0.1");
    for (const [one, other] of [[from, to], [to, from]]) {
      sockets.add(one);
      one.setNoDelay().on("error", () => other.destroy()).on("close", () => sockets.delete(one)).pipe(other);
    }
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const setConnected = (now) => {
    up = now;
    if (!up) sockets.forEach((one) => one.destroy());
  };
  return { base: `http://127.0.0.1:${server.address().port}`, setConnected, close: () => (setConnected(false), server.close()) };
}

/** Starts a separate browser process with a profile on disk, so that stored data survive a kill. */
async function spawnBrowser(profile) {
  const child = spawn(program, [...flags, "--remote-debugging-port=0", `--user-data-dir=${profile}`, "about:blank"], { detached: true, stdio: ["ignore", "ignore", "pipe"] });
  const exited = once(child, "exit");
  let log = "";
  const address = await new Promise((found, fail) => {
    child.stderr.on("data", (chunk) => (log += chunk, /ws:\/\/\S+(?=\s)/.exec(log)?.forEach(found)));
    exited.then(() => fail(new Error(`the browser ended: ${log}`)), fail);
  });
  const browser = await chromium.connectOverCDP(address);
  const kill = async () => {
    if (child.exitCode === null && child.signalCode === null) process.kill(-child.pid, "SIGKILL");
    await exited;
    await browser.close().catch(() => {});
  };
  return { context: await setPageClocks(browser.contexts()[0]), kill };
}

/**
 * A phone that is signed in as a role of the demo. Without `browser` it has a process of its own, and `kill()` ends that with SIGKILL and
 * starts it again. `page` is its open tab, `errors` holds its script errors, and `close()` ends it.
 */
export async function phone({ base, t, role, browser }) {
  const proxy = await startProxy(base);
  const profile = browser ? null : await mkdtemp(join(tmpdir(), "wugong-phone-"));
  let [running, online] = [null, true];
  // A page that a service worker opened misses the emulation, and would wait up to a minute for its next try.
  // A page that is loading just now tries by itself.
  const announceNetwork = () => Promise.allSettled(running.context.pages().map((page) => page.evaluate(() => dispatchEvent(new Event("online")))));
  const own = {
    errors: [],
    go: (path, page = own.page) => page.goto(proxy.base + path),
    tab: async () => {
      const page = await running.context.newPage();
      page.setDefaultTimeout(20_000);
      page.on("pageerror", (e) => own.errors.push(e.message));
      page.on("console", (m) => m.type() === "error" && !/Failed to load resource/.test(m.text()) && own.errors.push(m.text()));
      await page.setViewportSize(screen);
      return page;
    },
    flight: async (on) => {
      online = !on;
      proxy.setConnected(online);
      await running.context.setOffline(on);
      if (online) await announceNetwork();
    },
    /** Ends flight mode as a real phone does: the page hears of it first, and its first request fails. */
    land: async () => {
      online = true;
      await running.context.setOffline(false);
      await Promise.all([own.page.waitForEvent("requestfailed"), announceNetwork()]);
      proxy.setConnected(true);
    },
    kill: async () => {
      await running.kill();
      await startPhone();
    },
    /** Waits until the top line counts so many unsent jottings and files. */
    unsent: (n, page = own.page) => page.locator(`#unsent[data-unsent="${n}"]`).waitFor(),
    /** What a store of the kit's database holds. */
    stored: (store, name = "wugong.kit") => own.page.evaluate(([name, store]) => new Promise((done) => {
      indexedDB.open(name).onsuccess = ({ target: { result: db } }) => {
        if (!db.objectStoreNames.contains(store)) return db.close(), indexedDB.deleteDatabase(name), done([]);
        db.transaction(store).objectStore(store).getAll().onsuccess = ({ target }) => (db.close(), done(target.result));
      };
    }), [name, store]),
    close: async () => {
      await running.kill();
      proxy.close();
      if (profile) await rm(profile, { recursive: true, force: true, maxRetries: 3 });
    },
  };
  async function startPhone() {
    const context = await browser?.newContext({ viewport: screen, locale: "zh-CN", timezoneId: "Asia/Shanghai", permissions: ["microphone"] });
    running = context ? { context, kill: () => context.close() } : await spawnBrowser(profile);
    own.page = await own.tab();
    await running.context.setOffline(!online);
  }
  await startPhone();
  await own.go("/demo");
  await own.page.getByRole("button", { name: t(`demo-${role}-title`) }).click();
  await own.page.waitForURL((url) => !url.pathname.startsWith("/demo"));
  return own;
}

/** Waits until the offer on a usual page says that the meeting is stored and opens without a network. */
export async function taken(page) {
  for (const name of ["pack", "offline"]) await page.locator(`#kit [data-yes=${name}]:not([hidden])`).waitFor({ state: "attached" });
}

/** Asserts that the server holds each phone's jottings exactly once: `phones` are lists of jottings, `sql` runs on a copy of the demo. */
export async function arrived(sql, phones) {
  const rows = (await sql("SELECT body FROM jotting")).map((body) => JSON.parse(body));
  const sent = phones.flat();
  const ids = new Set(sent.map(({ id }) => id));
  const byId = (a, b) => (a.id < b.id ? -1 : 1);
  assert.equal(ids.size, sent.length);
  for (const own of phones) assert.deepEqual(own.map(({ n }) => n), own.map((_, at) => at + 1));
  assert.deepEqual(rows.filter(({ id }) => ids.has(id)).sort(byId), sent.sort(byId));
}
