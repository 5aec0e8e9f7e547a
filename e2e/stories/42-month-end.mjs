// The reporter matches the bank's export and closes a month. The supervision committee checks it, and a villager asks at a line.
import assert from "node:assert/strict";
import { walk } from "../walk.mjs";

export const name = "a month is matched, closed and checked, and its sheet takes a question";
export const modes = ["plain"];

export async function run({ page: anybody, mode, open, step, shot, axe, noSideways, bigEnough }) {
  const { t, finish, button, link, field, pick, says, look, as, menu } = walk({ anybody, mode, open, axe, noSideways, bigEnough });
  const p = await as("committee");
  const seen = async (what, on = p) => {
    await shot(what, on);
    await look(on);
  };
  const tills = () => p.locator('main a[href*="/tills/"]');
  const booked = async (table) => Number((await table.locator(".closing:last-child td").innerText()).replaceAll(",", ""));
  let month = "";

  await step("the reporter sends an export with interest that the book lacks, and books it", async () => {
    await menu(p, "money", "months");
    await seen("months");
    const book = new URL(p.url()).pathname;
    await p.locator("main .items a").first().click();
    month = p.url();
    await seen("open");
    const [last] = (await (await p.request.get(new URL(`/api/v1${book}`, month).href)).json()).items;
    await tills().first().click();
    const balance = (await booked(p.locator("main table"))) + 3.25;
    const csv = `账户明细\n交易时间,收入金额,支出金额,账户余额,对方账号,交易用途\n${last.month}-21,3.25,,${balance.toFixed(2)},,结息\n`;
    await p.getByText(t("month-export")).click();
    await p.locator('input[name="file"]').setInputFiles({ name: "bank.csv", mimeType: "text/csv", buffer: Buffer.from(csv) });
    await button(p, "month-export-go").click();
    await says(p, t("bank-nature-interest"));
    await seen("unmatched");
    await link(p, "month-book").click();
    await seen("book");
    await button(p, "month-book").click();
  });
  await step("a typed balance leaves 100 yuan, which get their name, and the month closes", async () => {
    await field(p, "month-balance").fill(((await booked(p.locator("main table"))) - 100).toFixed(2));
    await button(p, "month-balance-go").click();
    await says(p, t("month-gap"));
    await seen("gap");
    await link(p, "month-name-gap").click();
    await pick(p, t("month-difference-not_paid_in"));
    await field(p, "month-reason").fill("租金的支票还没进账");
    await seen("name");
    await button(p, "month-name-go").click();
    await link(p, "month-back").click();
    const counted = await booked(p.locator("main table").last());
    await tills().last().click();
    await field(p, "month-count").fill(counted.toFixed(2));
    await button(p, "month-balance-go").click();
    await says(p, t("month-ready"));
    await seen("ready");
    await finish(p);
    await says(p, t("month-end-state-closed"));
  });
  await step("the supervision committee checks it, and a villager asks at a line of the sheet", async () => {
    const checker = await as("supervision");
    await checker.goto(month);
    await pick(checker, t("month-verdict-agreed"));
    await seen("check", checker);
    await button(checker, "month-check").click();
    await says(checker, t("month-closing"));
    await anybody.goto(checker.url());
    await link(anybody, "month-ask").first().click();
    await field(anybody, "question-text").fill("这笔钱是几年的？");
    await anybody.locator('form[action$="/ask"] button[type="submit"]').click();
    await says(anybody, t("question-sent"));
    await anybody.goto(checker.url());
    assert.equal(await anybody.locator("main li.wait").count(), 1);
    await seen("sheet", anybody);
    await link(anybody, "month-print").click();
    await shot("print", anybody);
    await look(anybody, true);
    await anybody.goBack();
    await link(anybody.locator("header"), "look-elder").click();
    await seen("elder", anybody);
  });
}
