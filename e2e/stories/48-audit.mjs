// An auditor saves every table of a cash book and its bundle, and programs of others read them. The committee imports a journal.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { walk } from "../walk.mjs";

export const name = "tables of money out and in, and the audit bundle";
export const modes = ["nojs"];

const script = fileURLToPath(new URL("../formats/cash_files.py", import.meta.url));

export async function run({ page: anybody, mode, open, step, shot, axe, noSideways, bigEnough }) {
  const { t, button, link, field, says, look, as, day } = walk({ anybody, mode, open, axe, noSideways, bigEnough });
  const seen = async (on, what) => {
    await shot(what, on);
    await look(on);
  };
  await anybody.goto("/");
  const folder = await mkdtemp(join(tmpdir(), "wugong-audit-"));
  const save = async (on, control, file) => {
    const [download] = await Promise.all([on.waitForEvent("download"), control.click()]);
    await download.saveAs(join(folder, file));
  };
  const saveTables = async (on) => {
    for (const one of await on.locator('button[name=table]:not([value$="-csv"])').all()) await save(on, one, `${await one.getAttribute("value")}.xlsx`);
  };
  const [keeper, auditor] = [await as("committee"), await as("auditor")];
  const village = (await keeper.locator("a.brand").getAttribute("href")).split("/").pop().split("-")[0];
  await keeper.goto(`/cashbooks?at=${village}`);
  await link(keeper, "export-title").click();
  const files = keeper.url();

  try {
    await step("the committee saves every table; a price of work needs its document", async () => {
      await field(keeper, "export-from").fill(`${(await day()).slice(0, 4)}-01-01`);
      await keeper.locator("[name=price]").fill("45");
      await keeper.locator("button[value=drafts]").click();
      await says(keeper, t("refusal-day-price-no-document"));
      await seen(keeper, "files");
      await keeper.locator("[name=document]").fill("嘉财农〔2026〕8号");
      await saveTables(keeper);
    });
    await step("the auditor saves the county's forms, takes a bundle and draws a sample", async () => {
      await auditor.goto("/cash-reports");
      await field(auditor, "export-from").fill("2020-01-01");
      await button(auditor, "report-again").click();
      await seen(auditor, "reports");
      await saveTables(auditor);
      await link(auditor, "audit-bundle-title").click();
      await button(auditor, "audit-bundle-take").click();
      await save(auditor, link(auditor, "dossier-save").first(), "audit.zip");
      await seen(auditor, "bundle");
      await link(auditor, "sample-of", { list: t("audit-list-journal") }).first().click();
      await auditor.locator("[name=seed]").fill("35412663");
      await auditor.locator("[name=size]").fill("3");
      await button(auditor, "sample-draw").click();
      assert.equal(await auditor.locator("#drawn b").count(), 3);
      await seen(auditor, "sample");
    });
    await step("openpyxl and a checker in Python agree", async () => {
      const { stdout } = await promisify(execFile)(process.env.WUGONG_PYTHON ?? "python3", [script, folder], { timeout: 200_000 });
      console.log(`     ${stdout.trim()}`);
    });
    const compareTables = async (from) => {
      for (const table of ["balances", "journal", "bills", "months", "facilities", "offers", "levies"]) {
        await keeper.goto(files.replace("/files", `/compare/${table}`));
        await keeper.locator("input[type=file]").setInputFiles(join(from, `${table}.xlsx`));
        await button(keeper, "ledger-import-look").click();
        await says(keeper, "行都和账一样");
      }
      await seen(keeper, "compared");
    };
    await step("each table comes back without a difference", () => compareTables(folder));
    // The Python script creates this folder when LibreOffice has recalculated the workbooks.
    const resaved = join(folder, "office");
    await step("LibreOffice gets the same sums, and the tables that it saved come back without a difference", () => compareTables(resaved), {
      skipBecause: !existsSync(resaved) && "LibreOffice Calc is not installed",
    });
    await step("a pasted journal is previewed and booked", async () => {
      await keeper.goto(files);
      await link(keeper, "journal-import").click();
      await keeper.locator("textarea[name=table]").fill(`日期\t摘要\t收支项目\t收入\n${await day()}\t晒场租金\t租金\t0.12万`);
      await seen(keeper, "import");
      await button(keeper, "ledger-import-look").click();
      await says(keeper, t("journal-import-new", { n: 1 }));
      await seen(keeper, "preview");
      await button(keeper, "import-take").click();
      await says(keeper, "晒场租金");
    });
  } finally {
    await rm(folder, { recursive: true });
  }
}
