// Every page of the site that the demo can show, found as people find it: by the links of the first page and what they lead to, as a visitor
// and as everybody whom one can play. Each kind of page is looked at once for whoever meets it first, and again where it has other forms.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { makeViewer } from "../browser.mjs";
import { evaluate } from "../devtools.mjs";
import { crawlerHeaders, walk } from "../walk.mjs";

export const name = "every page";
export const isLong = true;

/** Routes that no link of an untouched demo leads to, and why. Whoever adds a page makes the demo show it, or writes the reason here. */
const UNSEEN = {
  "/steps/{id}": "only a form that staff have sent leaves a step, and the crawl sends none",
  "/needs/{id}/voice": "a recording, which its page plays",
  "/complaints/{id}/voice": "the demo has no spoken complaint",
  "/needs/{id}/note": "only a few of the needs are private; the same sheet is seen at a complaint",
  "/audit-bundles/{id}": "there once somebody took a bundle, as in the story of the audit",
  "/dossiers/{id}": "there once somebody took a dossier",
  "/projects/{id}/rest": "while ended works hold money, which none of the demo's do",
  "/r/{id}/payments": "while an overturned resolution has unpaid bills",
  "/bills/{id}/slips": "once a bill with many payees is signed; the stories over HTTP print them",
  "/month-ends/{id}/list": "in a book that is signed on paper, which none of the demo's is",
  "/bills/{id}/correct": "only from a bill that is not yet approved, which the crawl misses on some days; the stories over HTTP open it",
  "/m/{number}/resolve": "between a count and its resolution, which the crawl can miss; the story of one matter opens it",
  "/meetings/{id}/resolve": "as above; the stories over HTTP open it",
  "/final-accounts/{id}/answers": "after an objection to an account; the story of the road makes one",
  "/final-accounts/{id}/object-for": "while an account hangs out; the story of the road opens it",
  "/levies/{id}/answers": "after an objection to a levy's plan; the same sheet is seen at a posting",
  "/levies/{id}/edit": "while a levy is a draft; the story of the levy amends one",
  "/levies/{id}/labourers": "as above",
  "/levies/{id}/review": "after the vote; the stories over HTTP open it",
  "/levies/{id}/approve": "as above",
  "/reliefs/{id}/photo": "the demo has no written request",
  "/set": "a switch and no page; the first story presses it",
  "/MP_verify_{name}": "a text file that WeChat's server reads",
  "/in-browser": "a private download by a short-lived link",
  "/sign-in/wechat": "needs a county's WeChat account, which the Rust tests mock",
  "/mine/wechat": "needs a county's WeChat account, which the Rust tests mock",
  "/open311/v2/services/{file}": "for programs; the story of Open311 has a client read it",
  "/open311/v2/requests/{file}": "as above",
  "/open311/v2/tokens/{file}": "for a partner's program; the stories over HTTP read it",
  "/meetings/{id}/join": "once a phone has sent something; the stories of the kit open it",
  "/kit/worker.js": "the kit's script asks for it, as in the story of the kit",
  "/assets/{name}": "style, script and icon",
  "/sign-in/who": "for a phone that several people share; the story of the corners has one",
  "/staff-link/{token}": "opens once, for whom it was made; the story of the corners does",
  "/terms/{id}": "only a few organisations have an account; the story of the office gives one",
  "/helper/{resident}": "follows a search for a name, as in the story of the corners",
  "/follow-ups": "two weeks after a mend, for a raiser without a phone; the stories over HTTP carry the question",
  "/objections/{id}/voice": "the demo has no spoken objection",
  "/questions/{id}/voice": "the demo has no spoken question; the story of voice and ears asks one",
  "/outbox": "the script links to it while something waits, as in the story of the outbox",
  "/outbox/writer": "the script asks it before it sends",
  "/worker.js": "the service worker",
  "/faults/{id}/voice": "the demo has no spoken fault",
  "/works/{id}": "the demo has no spoken note in a diary; the story of the works together speaks one",
  "/works/{id}/voice": "as above",
  "/s/{code}/photo": "a picture, not a page",
  "/referrals/{id}/voice": "the demo has no spoken danger",
  "/needs/{id}/photo": "only a few of the needs have a photo; the story of the map sends one",
  "/referrals/{id}/photo": "as above",
  "/complaints/{id}/photo": "the demo has no complaint with a photo",
  "/needs/{id}/option": "only a few of the needs are ideas; the story of the danger makes one an option",
  "/talks/{id}/point/{point}/voice": "a recording, which its page plays",
  "/talks/{id}/point/{point}/photo": "a picture, which its page shows",
  "/visits/new": "follows a resident's yes, as in the story of we too",
  "/terms/{id}/factors": "found by the staff name of an organisation's account",
  "/factors/app": "after a confirmation; the story of signing in gives one",
  "/sign-in/provider": "the demo has no identity provider; the story of signing in brings one",
  "/sign-in/provider/back": "as above",
  "/reports/{code}": "for whoever has the slip of a report, as in the story of the corners",
  "/p/{code}/week/card.jpg": "a picture, which its page shows",
  "/m/{number}/card.jpg": "as above",
  "/talks/{id}/card.jpg": "as above",
  "/meetings/{id}/card.jpg": "as above",
  "/card.jpg": "as above",
  "/q/{code}": "for whoever has the slip of a question, as in the story of the corners",
  "/clearances/{id}": "after the check stopped a text; the story of the wording does that",
  "/removal/{code}": "the slip of a request to take words down, as in the story of the wording",
  "/doubts/{code}": "the slip of a neighbour's no; the stories over HTTP open it",
  "/promises/{id}/doubt": "for a resident of the place, after finished work; the stories over HTTP open it",
  "/removals/{id}": "after such a request, as in the story of the wording",
  "/faults/{id}/photo": "the demo reports no fault with a photo",
  "/promises/{id}/photo": "the demo keeps no promise with a photo; the story of the promises takes one",
  "/f/{number}/photo/{n}": "the demo has no photo of a facility",
  "/m/{number}/facility": "in the third stage",
  "/projects/{id}/edit": "a draft; the story of the road writes one",
  "/projects/{id}/done": "a small project under way; it shares its fields with the report of a doorstep job",
  "/talks/{id}/doorstep": "linked from one of many talks; the story of the procedure fills it in",
  "/projects/{id}/account/new": "after an acceptance; the story of the road fills it in",
  "/projects/{id}/account/import": "linked from the form above; the other imports of a project show the same page",
  "/projects/{id}/acceptance/import": "linked from the form of an acceptance; the other imports of a project show the same page",
  "/doorstep/{id}/photo/{n}": "a picture, which its page shows",
  "/conventions/{id}/edit": "a draft; the story of the road writes one",
  "/meetings/{id}/annex/{annex}": "the demo has no photo of signed minutes; the story of the minutes takes one",
  "/meetings/{id}/point/{point}/voice": "the demo records no speaker",
  "/meetings/{id}/point/{point}/photo": "as above",
  "/meetings/{id}/call": "after a meeting was put off; the story of meetings does that",
  "/record/proof": "a file behind a button; the story of the witness saves it",
  "/ideas/{id}/review": "while a proposal waits; the story of the county sends one",
  "/panels/{id}/advice": "after a draw; that story writes the advice",
  "/m/{number}/findings/{id}": "once there is advice; that story answers it",
  "/ideas/{id}/signatures": "the demo has no backed petition",
  "/conversations/{id}/refusals": "the demo has no refusal that waits",
  "/activities/{id}": "from an organisation's list of activities, which the crawl misses on some days; the stories over HTTP open it",
  "/activities/{id}/files/{file}": "the demo's activities have no files",
  "/panels/{id}/book.json": "with two tables, once lists are published; the story of the vote does that",
  "/panels/{id}/categories.csv": "as above",
  "/panels/{id}/respondents.csv": "as above",
  "/panels/{id}/recount": "as above; that story counts there",
  "/panels/{id}/print": "as above; that story looks at them",
  "/conversations/{id}/result.json": "with its picture after the last day, which the story of the vote waits for",
  "/conversations/{id}/map.svg": "as above",
  "/m/{number}/survey": "the story of the road walks there, and to the next seven",
  "/distributions/{id}/signatures": "only while a distribution is paid: 44-sharing",
  "/distributions/{id}/photos": "only while a distribution is paid: 44-sharing",
  "/upkeep-awards/{id}": "the demo has none",
  "/surveys/{id}/paper": "for the host of a running survey; the story of the survey goes there, and to the next two",
  "/surveys/{id}/visit": "as above",
  "/surveys/{id}/score": "while judges score",
  "/surveys/{id}/object": "while a selection is posted; a posting's objection shows the same page, as do the next two",
  "/surveys/{id}/object-for": "as above",
  "/surveys/{id}/answers": "as above",
  "/surveys/{id}/sheet": "while it is asked",
  "/surveys/{id}/answer": "while it is asked",
  "/surveys/{id}/keep": "while it is asked",
  "/surveys/{id}/collectors": "while it is asked",
  "/announcements/{id}/files": "no announcement of the demo has a file",
  "/announcements/{id}/files/{file}": "as above",
  "/month-ends/{id}/tills/{till}/name": "while a difference has no name, as in the story of the month end",
  "/month-ends/{id}/tills/{till}/book": "the same",
  "/surveys/{id}/photos": "while it is asked; the story of the paper takes photos there",
  "/meetings/{id}/motion/{motion}/ballot": "of a secret motion; the story of the paper puts one",
  "/meetings/{id}/motion/{motion}/photos": "as above",
  "/m/{number}/rectify": "in the fourth stage",
  "/m/{number}/benefit": "in the fifth stage",
  "/m/{number}/case": "in the fifth stage",
  "/m/{number}/honour": "in the fifth stage",
};

/** How often one route is asked for as one person: pages of one kind lead to different things. */
const TURNS = { "/m/{number}": 60, "/projects/{id}": 15, "/meetings/{id}": 15, "/matrix/{kind}/{key}": 15 };
const TURNS_MAX = 6;
/** How many forms of one kind of page are laid out. Another day changes what pages say and link to, not their layout. */
const LOOKS_MAX = process.env.WUGONG_E2E_NOW ? 0 : 2;

/** What programs read stands beside the pages and is linked from none: `/open` says how its addresses are made. */
const BESIDE = [
  [/^\/p\/([^/?]+)$/, ["/p/$1/feed.atom", "/p/$1/public.atom", "/p/$1/meetings.ics", "/p/$1/facilities.geojson", "/p/$1/matters.geojson", "/api/v1/places/$1"]],
  [/^\/m\/([^/?]+)$/, ["/m/$1/feed.atom"]],
  [/^\/rosters\/([^/?]+)$/, ["/rosters/$1/turns.ics"]],
  [/^\/(postings|surveys)\/(?!new)([^/?]+)$/, ["/api/v1/$1/$2"]],
];

/** The authorisation matrix names every route of the site; a test in Rust sees to that. */
const matrix = readFileSync(new URL("../../crates/wugong/tests/it/matrix.rs", import.meta.url), "utf8");
const routes = [...matrix.matchAll(/(?<![.\w])get\(\s*"([^"]+)"/g)]
  .map(([, path]) => ({ path, parts: path.split("{").length, like: new RegExp(`^${path.replaceAll(".", "\\.").replace(/\{\w+\}/g, "[^/]+")}$`) }))
  .sort((a, b) => a.parts - b.parts);
const routesByPath = new Map();
function routeOf(href) {
  const path = href.replace(/\?.*/, "");
  if (!routesByPath.has(path)) routesByPath.set(path, routes.find(({ like }) => like.test(path))?.path);
  return routesByPath.get(path);
}

/** On a Chinese page, a label that is one lower-case Latin word is a field's name, a stored value or a translation key. */
function findRawLabels(html) {
  const labels = [...html.matchAll(/<(label|legend|button|option|summary|dt|th|h[1-3])\b[^>]*>(.*?)<\/\1>/gs)];
  return labels.map(([, , inner]) => inner.replace(/<code>.*?<\/code>|<[^>]*>/g, "").trim()).filter((text) => /^[a-z][a-z_-]+$/.test(text));
}

export async function run({ page: anybody, base, mode, open, step, axe, noSideways, bigEnough }) {
  const { t, as } = walk({ anybody, mode, open, axe, noSideways, bigEnough });
  const seen = new Set();
  const looked = new Map();
  const lost = [];

  /** Follows the links from the first page on, the route asked for least often first. */
  const follow = async (who) => {
    const asked = new Map();
    const known = new Set();
    const waiting = new Map();
    const meet = (href) => {
      // The switches of the look would change it for everything that follows; what they do stands in the first story.
      if (known.has(href) || /^\/(assets|set)\b/.test(href)) return;
      known.add(href);
      // A matter's whole history has the links of all its views. 16-print and 20-map look at the others.
      const matter = href.match(/^(\/m\/[^/?]+)\?(all|map)=1$/)?.[1];
      if (matter) return meet(matter);
      const route = routeOf(href);
      if (!route) lost.push(`${href} is no route`);
      else waiting.set(route, [...(waiting.get(route) ?? []), href]);
      for (const [like, others] of BESIDE) if (like.test(href)) others.forEach((other) => meet(href.replace(like, other)));
    };
    const headers = await crawlerHeaders(who);
    const show = makeViewer(who);
    for (const href of ["/", "/open", "/api/v1/openapi.json"]) meet(href);
    for (;;) {
      const times = (route) => asked.get(route) ?? 0;
      const route = [...waiting.keys()].filter((one) => times(one) < (TURNS[one] ?? TURNS_MAX)).sort((a, b) => times(a) - times(b))[0];
      if (!route) return;
      const [href, ...rest] = waiting.get(route);
      if (rest.length > 0) waiting.set(route, rest);
      else waiting.delete(route);
      asked.set(route, times(route) + 1);
      const answer = await fetch(new URL(href.replace(/^\/m\/[^/?]+$/, "$&?all=1"), base), { headers, redirect: "manual" });
      if (answer.status >= 400) lost.push(`${answer.status} ${href}`);
      const onward = answer.headers.get("location");
      if (onward) meet(onward.replace(/#.*/, ""));
      if (answer.status !== 200) { await answer.arrayBuffer(); continue; }
      seen.add(route);
      const kind = answer.headers.get("content-type") ?? "";
      if (kind.startsWith("application/json")) {
        for (const [, path] of (await answer.text()).matchAll(/"(\/[^"{}#]*)/g)) if (routeOf(path)) meet(path);
      }
      if (!kind.startsWith("text/html")) continue;
      const html = await answer.text();
      if (!html.includes(t("demo-strip"))) lost.push(`${href} does not say that this is a demo`);
      lost.push(...findRawLabels(html).map((label) => `${route} has the label ${label}`));
      if (!route.startsWith("/kit/") && !html.includes('<nav class="menu"')) lost.push(`${href} has no menu`);
      const paths = (pattern) => [...html.matchAll(pattern)].map(([, path]) => path.replaceAll("&amp;", "&"));
      paths(/(?:href|src)="(\/[^"#]*)/g).forEach(meet);
      // What one can do there makes the page another one, and not about what.
      const forms = [...new Set(paths(/<form[^>]* action="([^"?]*)/g).map((path) => path.replace(/[0-9a-f]{8}-[0-9a-f-]{27}|[A-Z]{2,}-\d{4}-\d+/g, "")))].sort().join(" ");
      const looks = looked.get(route) ?? new Set();
      looked.set(route, looks);
      if (looks.has(forms) || looks.size >= LOOKS_MAX) continue;
      looks.add(forms);
      await show(answer, html);
      const strip = await evaluate(who, () => [...document.querySelectorAll(".strip")].filter((one) => one.checkVisibility()).map((one) => one.textContent).join());
      assert.ok(strip.includes(t("demo-strip")), `${href} does not show that this is a demo`);
      const solid = await evaluate(who, () => [...document.querySelectorAll(".btn.go")].filter((one) => one.checkVisibility()).map((one) => one.textContent));
      if (solid.length > 1) lost.push(`${route} has several solid buttons: ${solid.slice(0, 4)}`);
      await axe(who);
      await noSideways(who);
      // Papers to print are not for fingers.
      if (!/class="[^"]*\ba[4-6]\b/.test(html)) await bigEnough(who);
    }
  };

  await step("a visitor finds pages that everybody can read and use", () => follow(anybody));
  for (const role of ["resident", "elder", "facilitator", "committee", "supervision", "township", "county", "auditor", "office"]) {
    await step(`so does whoever plays the ${role}`, async () => follow(await as(role)));
  }
  await step("no link leads to nothing, and each page was seen or has its reason not to be", async () => {
    assert.deepEqual(lost, []);
    const unseen = routes.map(({ path }) => path).filter((path) => !seen.has(path));
    console.log(`     not seen: ${unseen.join(" ")}`);
    assert.deepEqual(unseen.filter((path) => !(path in UNSEEN)), [], "neither seen nor listed with a reason");
    console.log(`     no longer needs a reason: ${Object.keys(UNSEEN).filter((path) => !unseen.includes(path)).join(" ") || "-"}`);
  });
}
