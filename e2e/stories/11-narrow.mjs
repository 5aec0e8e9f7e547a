// One page of every kind that anybody can reach, on the narrowest phone: in English, whose words are long, and in the largest type.
import assert from "node:assert/strict";
import { makeViewer } from "../browser.mjs";
import { evaluate } from "../devtools.mjs";
import { crawlerHeaders, walk } from "../walk.mjs";

export const name = "no page stands out at the side";
export const modes = ["en"];
export const isLong = true;

/** Addresses that this story skips: files, photos, switches and the demo's controls. */
const ELSEWHERE = /[?&]as=|^\/(set|demo|sign-out)|\/photo\b|\/paper\/\d|\.(ics|atom|json|geojson|csv|pb|svg|mp3|m4a|png)\b/;
/** Pages of one kind differ by ids, numbers and codes alone. */
const kind = (path) =>
  path.split("?")[0].replace(/[0-9a-f]{8}-[0-9a-f-]{27}/g, "*").replace(/[A-Z]{1,4}-20\d\d-\d+/g, "#").replace(/\d{9,12}(-H\d+)?/g, "@");

async function everyKind(page, base, noSideways) {
  await page.setViewportSize({ width: 320, height: 640 });
  const queue = ["/", "/projects", "/resolutions", "/coverage", "/open"];
  const known = new Set(queue);
  const seen = new Map();
  const wide = [];
  const show = makeViewer(page);
  let headers = await crawlerHeaders(page);
  let tables = 0;
  for (let path = queue.shift(); path; path = queue.shift()) {
    const times = seen.get(kind(path)) ?? 0;
    if (times >= 2) continue;
    seen.set(kind(path), times + 1);
    const answer = await fetch(new URL(path, base), { headers, redirect: "manual" });
    const html = await answer.text();
    if (answer.status === 200 && !answer.headers.get("content-type")?.includes("html")) continue;
    await show(answer, html);
    if (answer.status !== 200 || answer.headers.has("set-cookie")) headers = await crawlerHeaders(page);
    await noSideways(page, []).catch((error) => wide.push(error.message));
    const found = await evaluate(page, () => ({
      tables: document.querySelectorAll("table").length,
      links: [...document.querySelectorAll('a[href^="/"]:not([download])')].map((one) => one.getAttribute("href").split("#")[0]),
    }));
    tables += found.tables;
    for (const href of found.links) {
      if (known.has(href) || ELSEWHERE.test(href)) continue;
      known.add(href);
      queue.push(href);
    }
  }
  assert.deepEqual(wide, []);
  assert.ok(tables > 20, `only ${tables} tables were seen`);
}

export async function run({ page, base, mode, open, press, step, axe, noSideways, bigEnough }) {
  await step("in English for the committee, which has most forms", async () => {
    const { as } = walk({ anybody: page, mode, open, axe, noSideways, bigEnough });
    await everyKind(await as("committee"), base, noSideways);
  });
  await step("in English and in the largest type", async () => {
    const large = await open("max");
    await press(large, "en");
    await everyKind(large, base, noSideways);
  });
}
