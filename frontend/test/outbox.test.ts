import assert from "node:assert/strict";
import { test } from "node:test";
import { ends, voiceFor } from "../src/aloud";
import { type Content, goes, isOwn, isResultAt, type Letter, same, verdict } from "../src/outbox/letter";

const DAY = 86_400_000;
const letter = (writer: string): Letter => ({ id: "1", action: "/need", key: "k", writer, label: "", at: 0, state: "waiting", result: "" });

test("only our own server's answer settles a letter", () => {
  assert.deepEqual([204, 403, 409, 422].map((status) => verdict(status, true)), ["arrived", "refused", "refused", "refused"]);
  for (const status of [408, 429, 500, 503]) assert.equal(verdict(status, true), "waiting");
  for (const status of [0, 200, 204, 404, 511]) assert.equal(verdict(status, false), "waiting");
});

test("a letter goes under its writer's sign-in, and not after its key may be forgotten", () => {
  assert.deepEqual(["", "a", "a+x", "b"].map((now) => goes(letter("a"), now, DAY)), [false, true, false, false]);
  assert.deepEqual(["a", "a+x", "a+y"].map((now) => goes(letter("a+x"), now, DAY)), [false, true, false]);
  assert.deepEqual(["", "a", "a+y", "b"].map((now) => isOwn(letter("a+x"), now)), [false, true, true, false]);
  assert.deepEqual([-400, 60, 61].map((days) => goes(letter(""), "b", days * DAY)), [true, true, false]);
  assert.equal(goes({ ...letter(""), state: "refused" }, "", 0), false);
});

test("a letter knows its slip under another path, and no other slip", () => {
  const isAt = (result: string, here: string): boolean => isResultAt({ ...letter(""), result }, new URL(here, "https://x.test"));
  const pages = ["/s/aa", "/s/bb#123456789012", "/s/bb#123456789013", "/look-up"];
  assert.deepEqual(pages.map((here) => isAt("/s/aa#123456789012", here)), [true, true, false, false]);
  assert.deepEqual(["/talks/1?slip=a", "/talks/1?slip=b"].map((here) => isAt("/talks/1?slip=a", here)), [true, false]);
  assert.equal(isAt("/postings/1#objections", "/postings/2#objections"), false);
});

test("two recordings of one length are two letters", () => {
  const said = (byte: number): Content => [["what", ""], ["say", { name: "v", type: "", bytes: Uint8Array.of(1, byte).buffer }]];
  assert.deepEqual([same(said(1), said(1)), same(said(1), said(2)), same(said(1), said(1).slice(0, 1))], [true, false, false]);
});

test("only a Mandarin voice on the phone itself reads Chinese", () => {
  const voice = (lang: string, localService = true): { lang: string; localService: boolean } => ({ lang, localService });
  assert.equal(voiceFor([voice("zh-CN", false), voice("zh-HK"), voice("yue-HK"), voice("en-US")], "zh"), null);
  assert.equal(voiceFor([voice("zh-TW"), voice("zh_CN_#Hans")], "zh")?.lang, "zh_CN_#Hans");
  assert.equal(voiceFor([voice("zh-TW"), voice("en-GB")], "en")?.lang, "en-GB");
});

test("a sentence ends at its stop, and a long one at a comma", () => {
  assert.deepEqual(ends("他说：“花了3.5万。”好，行！"), [12, 16]);
  assert.deepEqual(ends("It is 3.5 km. Come"), [13]);
  assert.deepEqual(ends(`${"长".repeat(70)}，短，完`), [71]);
});
