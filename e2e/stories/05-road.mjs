// The matter of the second story goes on, from its resolution to what is shared of it: a road is planned, paid for and built, looked after,
// judged and written up. One matter all the way, so that in the end one walks from the plate on the road back to the first slip, and from the
// slip forward to the case. Without scripts the same way is walked over HTTP, by the tests in Rust.
// The money is that of the road at Shenjiadian in Zhijiang: planned at 150,000 yuan, half of it given, half an award. Here it costs 140,000.
import assert from "node:assert/strict";
import { payBill, signBill, writeBill } from "../bill.mjs";
import { photo, printed, walk } from "../walk.mjs";

export const name = "the same matter from the resolution to the case";
export const after = "02-matter.mjs";

export async function run({ page: anybody, before: { number, codes, spot }, command, mode, open, step, axe, noSideways, bigEnough, shot, pdf, press }) {
  const { t, finish, button, link, field, pick, says, unfold, look, as, pass, day, lookUp, menu } = walk({ anybody, mode, open, axe, noSideways, bigEnough });
  const [p, second, township, resident] = [await as("committee"), await as("supervision"), await as("township"), await as("resident")];
  const matter = `/m/${number}`;
  // Who lives there and who watches over it are old, and read large type.
  await second.goto("/mine");
  for (const one of [second, resident]) await press(one, "elder");
  let [project, facility, person, claim, billed] = ["", "", "", "", ""];

  const named = (on, name) => on.locator(`[name="${name}"]`);
  /** A form that was sent too early or wrong comes back and says so above its fields. */
  const refused = (on) => on.locator(".bad-sum").first().waitFor();
  /** Somebody reads on the matter's own page, every part of it unfolded. */
  const reads = async (key) => {
    await anybody.goto(`${matter}?all=1`);
    await unfold(anybody);
    if (key) await anybody.locator("main .chain").getByRole("link", { name: t(key) }).first().click();
  };

  /** The township writes down a payment of the award, and supervision sees it on the account. */
  const arrives = async (amount, voucher) => {
    await township.goto(claim);
    await link(township, "payment-new").click();
    await says(township, t("payment-due", { money: `${amount}元` }));
    await field(township, "payment-amount").fill("999999999");
    await field(township, "payment-office").fill("官桥镇财政所");
    await field(township, "payment-voucher").fill(voucher);
    await button(township, "payment-enter").click();
    await refused(township);
    assert.equal(await field(township, "payment-office").inputValue(), "官桥镇财政所", "nothing typed is lost");
    await look(township);
    await field(township, "payment-amount").fill(amount);
    await button(township, "payment-enter").click();
    await says(township, t("payment-state-entered"));
    await second.goto(claim);
    const confirm = second.locator(`form[action="${claim}/confirm"] button`);
    await look(second);
    await confirm.click();
    await confirm.waitFor({ state: "detached" });
  };

  // ---- 8. A project grows out of the resolution, and the gate before building ----

  await step("the committee finds what was decided, and each gate says what is missing and cannot be opened", async () => {
    await anybody.goto("/");
    await p.locator("header.top .brand").click();
    await menu(p, "matters");
    await p.locator('main [name=q]').fill(number);
    await p.locator('main [name=q]').press("Enter");
    await p.locator(`main th a[href="/m/${number}"]`).click();
    await p.locator(".stages").getByRole("link", { name: t("stage-build") }).click();
    await says(p, t("condition-funding"));
    await look(p);
    for (const stage of ["build", "manage", "evaluate", "share"]) {
      await p.goto(`${matter}/stages/${stage}`);
      await says(p, t("gate-missing-note"));
    }
  });
  await step("the county adopts its scheme: one yuan for one, an advance at the start, a twentieth held back for a month", async () => {
    const county = await as("county");
    await county.goto("/overlays/award");
    const typed = { scheme: "塆路奖补", source: "青财〔2026〕9号", rate: "100", "pay-begin": "30", "pay-acceptance": "65", retention: "5", months: "1" };
    for (const [name, value] of Object.entries(typed)) await named(county, name).fill(value);
    await named(county, "approval").selectOption("either");
    await county.locator("label.pick:has([name=needs-acceptance])").click();
    await shot("scheme", county);
    await button(county, "overlay-preview").click();
    await says(county, t("award-advances"));
    await county.locator("button[name=step][value=adopt]").click();
    await county.waitForURL(/\/rules\/form-award-/);
  });
  await step("a project says what is built, what it costs and where it comes from: money, labour and things apart", async () => {
    await p.goto(matter);
    await link(p, "job-begin").click();
    await link(p, "job-full-plan").click();
    await button(p, "project-keep").click();
    await refused(p);
    await look(p);
    await field(p, "project-title").fill("晒场边水泥路");
    await field(p, "project-what").fill("修晒场边水泥路180米，两边做排水沟");
    await field(p, "project-spot").fill("晒场边到祠堂");
    await field(p, "project-lead").selectOption("村委会");
    await pick(p, t("nature-new"));
    await pick(p, t("purpose-public"));
    await field(p, "project-scale").fill("长180米，宽3.5米");
    await field(p, "project-from").fill(await day(0));
    await field(p, "project-until").fill(await day(40));
    const row = async (kind, n, values) => {
      for (const [part, value] of Object.entries(values)) {
        const at = named(p, `${kind}-${n}-${part}`);
        if (part === "cover" || part === "kind") await at.selectOption(value);
        else await at.fill(value);
      }
    };
    await row("line", 1, { name: "混凝土", cover: "money", amount: "120,000" });
    await row("line", 2, { name: "边沟", quantity: "360米", cover: "money", amount: "３００００" });
    await row("line", 3, { name: "清淤搬料", cover: "labour", amount: "14" });
    await row("line", 4, { name: "石料", quantity: "22方", cover: "things" });
    await row("source", 1, { kind: "resident_cash", whose: "46户", amount: "75000" });
    await row("source", 2, { kind: "fiscal_award", whose: "县农业农村局", amount: "75000" });
    await button(p, "project-sources-more").click();
    assert.equal(await named(p, "line-2-quantity").inputValue(), "360米", "nothing typed is lost");
    await row("source", 3, { kind: "resident_labour", amount: "14" });
    await row("source", 4, { kind: "in_kind", whose: "石料22方" });
    await field(p, "project-upkeep").fill("理事会轮流扫，每年雨季前清沟一次");
    await field(p, "project-safety").fill("葛守田，监督小组");
    await button(p, "project-keep").click();
    await says(p, t("project-not-covered"));
    await look(p);
    await button(p, "project-publish").click();
    await says(p, t("project-three-apart"));
    project = new URL(p.url()).pathname;
    await says(p, t("award-to-raise", { money: "75,000元" }));
    await look(p);
    await shot("project", p);
  });
  await step("an award that is only hoped for pays nothing: the gate stays shut, the township lets it pass for all to see", async () => {
    const gate = `${matter}/stages/build`;
    await p.goto(gate);
    await says(p, t("gate-missing-note"));
    await township.goto(gate);
    await township.locator("select[name=condition]").selectOption({ label: t("condition-funding") });
    await field(township, "waiver-name").fill("李国平 副镇长");
    await button(township, "waiver-put").click();
    await township.locator(".err").first().waitFor();
    assert.equal(await field(township, "waiver-name").inputValue(), "李国平 副镇长");
    await look(township);
    await field(township, "waiver-reason").fill("奖补批文下月到，汛期不等人");
    await button(township, "waiver-put").click();
    await says(township, "同意先特批。理由：奖补批文下月到，汛期不等人");
    await link(township, "waiver-register-read").click();
    await says(township, "李国平 副镇长");
    await look(township);
    await p.goto(matter);
    await reads();
    await says(anybody, "李国平 副镇长");
    await look(anybody);
  });

  // ---- 9. What people give, each gift seen by a second person ----

  /** The list of what was promised and what waits, where the committee writes gifts down. */
  const gifts = async () => {
    await p.goto(project);
    await link(p, "book-read").click();
    await link(p, "gift-list-title").click();
  };
  /** A second person has seen the same, and whoever wrote it down is not asked. */
  const confirmed = async () => {
    const gift = new URL(p.url()).pathname;
    assert.equal(await button(p, "gift-confirm").count(), 0, "whoever entered it does not confirm it");
    await second.goto(gift);
    await button(second, "gift-confirm").click();
  };
  const receipt = async (n) => {
    await field(p, "gift-receipt").fill(n);
    await field(p, "gift-account").selectOption("collective");
    await field(p, "gift-account-name").fill("竹溪村经济合作社");
  };
  await step("a resident promises money on the phone; it is written down when it comes, and a second person sees the receipt", async () => {
    await resident.goto(matter);
    await unfold(resident);
    await resident.locator("main .chain").getByRole("link", { name: t("project-read") }).first().click();
    await link(resident, "pledge-title").click();
    await look(resident);
    await link(resident, "gift-cash").click();
    await field(resident, "gift-amount").fill("300");
    person = (await resident.locator("label.pick", { hasText: t("pledge-named-note") }).innerText()).split("\n")[0].replace(/^.*[:：]\s*/, "").trim();
    await look(resident);
    await button(resident, "pledge-go").click();
    await says(resident, t("pledge-done"));
    await gifts();
    await look(p);
    await p.locator("main ul.items a", { hasText: "300" }).first().click();
    await receipt("000901");
    await look(p);
    await button(p, "gift-receive").click();
    await confirmed();
    await look(second);
  });
  await step("so it goes with money, days of work and stones that came without a phone, and the three never stand in one sum", async () => {
    const gave = {
      cash: async () => { await field(p, "gift-amount").fill("74700"); await receipt("000902"); },
      labour: async () => { await field(p, "gift-task").fill("清淤搬料"); await field(p, "gift-people-n").fill("11"); await field(p, "gift-days").fill("14"); },
      thing: async () => { await field(p, "gift-item").fill("石料"); await field(p, "gift-quantity").fill("22方"); },
    };
    for (const [kind, fill] of Object.entries(gave)) {
      await gifts();
      await link(p, "gift-enter", { kind: t(`gift-${kind}`) }).click();
      await pick(p, t("giver-is-unnamed"));
      await pick(p, t(`gift-arrived-${kind}`));
      await fill();
      await look(p);
      await button(p, "gift-keep").click();
      await confirmed();
    }
    await reads("book-read");
    await says(anybody, t("book-title-cash", { n: "75,000", unit: "元" }));
    await says(anybody, t("book-title-labour", { n: "14", unit: "工日" }));
    await says(anybody, t("project-three-apart"));
    assert.doesNotMatch(await anybody.locator("main").innerText(), /75,01[45]/, "no sum of money, work and things");
    await look(anybody);
    await shot("book", anybody);
  });

  // ---- 10. Works diary, the advance, bills, acceptance, defects ----

  await step("works begin, and their diary has a photo", async () => {
    await p.goto(`${project}/state`);
    await field(p, "project-begun").fill(await day(0));
    await button(p, "project-begin").click();
    await p.goto(`${project}/works`);
    await link(p, "works-new").click();
    await field(p, "works-progress").fill("路面浇完，盖草帘洒水");
    await named(p, "photo").setInputFiles({ name: "road.png", mimeType: "image/png", buffer: photo() });
    await look(p);
    await button(p, "works-keep").click();
    await reads("works-read");
    await says(anybody, "路面浇完，盖草帘洒水");
    await anybody.locator("main img.photo").first().waitFor();
    await look(anybody);
    await shot("works", anybody);
  });
  await step("the village claims an advance on its budget, by one scheme; the township sees all other money and approves", async () => {
    await anybody.goto("/awards");
    await field(anybody, "award-cash").fill("5.5万");
    await field(anybody, "award-planned").fill("150000");
    await button(anybody, "award-reckon").click();
    await says(anybody, t("award-to-raise", { money: "20,000元" }));
    await look(anybody);
    await shot("calculator", anybody);
    await p.goto(project);
    await link(p, "award-raised").click();
    await says(p, t("award-ready-advance"));
    await look(p);
    await link(p.locator('[id^="s-form-award-"]'), "claim-by-this").click();
    await field(p, "claim-account-name").fill("");
    await button(p, "claim-send").click();
    await refused(p);
    await look(p);
    await pick(p, t("fund-account-collective"));
    await field(p, "claim-account-name").fill("竹溪村经济合作社");
    await button(p, "claim-send").click();
    await says(p, t("claim-provisional"));
    claim = new URL(p.url()).pathname;
    assert.equal(await button(p, "claim-approve").count(), 0, "whoever claims does not approve");
    await township.goto(claim);
    assert.match(await township.locator("#sources table").innerText(), /150,000[^]*75,000[^]*75,000/);
    await look(township);
    await shot("claim", township);
    await button(township, "claim-approve").click();
    await link(township, "payment-new").waitFor();
    await arrives("22,500", "记账31号");
  });
  await step("own money bridges the rest, and three bills are signed and paid", async () => {
    await p.goto(`${project}/award`);
    await says(p, t("refusal-claim-apart", { document: "青财〔2026〕9号" }));
    await link(p, "bridge-new").click();
    await field(p, "bridge-amount").fill("6万");
    await p.locator("label.pick:has([name=resolution])").first().click();
    await button(p, "bridge-book").click();
    await says(p, t("refusal-bridge-above-award", { most: "52,500元" }));
    await look(p);
    await shot("bridge", p);
    await field(p, "bridge-amount").fill("42500");
    await button(p, "bridge-book").click();
    await says(p, t("bridge-owed", { money: "42,500元" }));
    await look(p);
    await shot("award", p);
    const facilitator = await as("facilitator");
    const bills = [["混凝土150方", "75000", "gifts", "混凝土"], ["混凝土70方", "35000", "award", "混凝土"], ["边沟360米", "30000", "award", "边沟"]];
    for (const [n, [purpose, amount, purse, line]] of bills.entries()) {
      await facilitator.goto(project);
      await link(facilitator, "bill-list").click();
      await link(facilitator, "bill-new").click();
      const paper = { name: "bill.png", mimeType: "image/png", buffer: photo(0x50 + 16 * n) };
      const bill = await writeBill(facilitator, { photo: paper, purpose, payee: "官桥建材站", amount, receipt: `051${n}`, purse: t(`purse-${purse}`), line });
      await signBill({ supervision: second, committee: p }, bill);
      await payBill(p, { reference: `ZZ051${n}` });
    }
    billed = await day(0);
    await p.goto(`${project}/state`);
    await field(p, "project-built").fill(await day(0));
    await button(p, "project-finish").click();
    await look(p);
  });
  await step("the acceptance says planned beside actual, what residents say, and what is to be mended by a day", async () => {
    await p.goto(`${project}/acceptance`);
    await link(p, "acceptance-new").click();
    for (const [n, amount] of [[1, "110,000"], [2, "30000"], [3, "14.5"]]) await named(p, `amount-${n}`).fill(amount);
    await field(p, "acceptance-quality").fill("平整，水往沟里走");
    await field(p, "acceptance-members").fill("村委会主任、监督小组三人");
    await field(p, "acceptance-content").fill("40");
    await field(p, "acceptance-asked").fill("46");
    await pick(p, t("verdict-conditional"));
    await button(p, "acceptance-enter").click();
    await named(p, "defect-1-what").fill("盖板缺两块");
    await named(p, "defect-1-due").fill(await day(10));
    await named(p, "defect-1-owner").fill("施工队");
    await named(p, "photo").setInputFiles({ name: "paper.png", mimeType: "image/png", buffer: photo() });
    await look(p);
    await button(p, "acceptance-enter").click();
    await second.goto(`${project}/acceptance`);
    await look(second);
    await button(second, "acceptance-confirm").click();
    await reads("acceptance-read");
    await says(anybody, t("acceptance-opinion-say", { asked: 46, content: 40 }));
    await says(anybody, "盖板缺两块");
    await look(anybody);
    await shot("acceptance", anybody);
  });
  await step("what was wrong is mended and looked at again by somebody else; only then is the road accepted", async () => {
    await p.goto(`${project}/acceptance`);
    await button(p, "defect-mended").click();
    assert.equal(await button(p, "defect-rechecked").count(), 0, "whoever mended it does not recheck it");
    await second.goto(`${project}/acceptance`);
    await look(second);
    await button(second, "defect-rechecked").click();
    await anybody.reload();
    await says(anybody, t("acceptance-passed"));
    await look(anybody);
  });

  // ---- 11. The award follows the cost, and the final account follows the cash book ----

  await step("the road was cheaper, so the award shrinks; its next payment repays the bridge", async () => {
    await township.goto("/work?kind=claim_settle");
    await township.locator(`main a.btn[href="${claim}"]`).click();
    await says(township, t("claim-afresh", { money: "65,000元" }));
    await look(township);
    await shot("settle", township);
    await button(township, "claim-settle").click();
    await says(township, t("claim-head-settled", { money: "75,000元", state: t("claim-state-approved"), settled: "65,000元" }));
    await arrives("39,250", "记账32号");
    await shot("settled", second);
    await anybody.goto(project);
    await says(anybody, t("project-award-paid", { money: "61,750元" }));
    await look(anybody);
  });
  await step("the final account types no money; supervision checks it and it hangs out", async () => {
    await p.goto(`${project}/account`);
    await link(p, "final-account-new").click();
    await says(p, t("final-account-by-cash", { money: "140,000元" }));
    assert.equal(await p.locator('[name="amount-1"], [name^="voucher-"]').count(), 0);
    assert.equal(await field(p, "final-account-rest-use").inputValue(), t("bridge-owed", { money: "3,250元" }));
    await look(p);
    await shot("account-form", p);
    await button(p, "final-account-enter").click();
    await says(p, t("final-account-state-entered"));
    await second.goto(`${project}/account`);
    await field(second, "final-account-note").fill("和票据一致");
    await look(second);
    await button(second, "final-account-check").click();
    await reads("final-account-read");
    await says(anybody, "和票据一致");
    await says(anybody, "110,000");
    await says(anybody, t("final-account-short", { money: "3,250元" }));
    await says(anybody, t("project-three-apart"));
    await look(anybody);
    await shot("account", anybody);
    await link(anybody, "final-account-print").click();
    await look(anybody, true);
    assert.match(await anybody.locator("h1").innerText(), new RegExp(t("final-account-sheet")));
  });
  await step("whoever finds it wrong says so, and the answer hangs beside it; a slip of paper is written down for somebody", async () => {
    await anybody.goto(`${project}/account`);
    await link(anybody, "objection-make").click();
    await field(anybody, "objection-text").fill("石料少算了两车");
    await look(anybody);
    await button(anybody, "objection-go").click();
    await says(anybody, t("objection-arrived-unnamed"));
    await p.goto(`${project}/account`);
    await link(p, "objection-handle").click();
    await says(p, "石料少算了两车");
    await pick(p, t("objection-outcome-stays"));
    await field(p, "answer-objection-text").fill("过磅单上是二十二方，没有少算。");
    await button(p, "answer-objection-go").click();
    await anybody.goto(`${project}/account`);
    await link(anybody, "answers-print").click();
    await says(anybody, "过磅单上是二十二方");
    await look(anybody, true);
    await second.goto(`${project}/account`);
    await link(second, "objection-record").click();
    await look(second);
  });

  // ---- 12. The road as a facility: custodian, plate, convention, turns by choice ----

  await step("what was built is entered with who looks after it, and its plate leads there", async () => {
    await p.goto(matter);
    await link(p, "facility-enter").click();
    await button(p, "facility-enter").click();
    await refused(p);
    await look(p);
    const project = p.locator("label.pick", { has: p.locator("input[name=project]") }).first();
    await project.click();
    await field(p, "facility-name").fill("晒场边水泥路");
    await field(p, "facility-kind").selectOption("road");
    await field(p, "facility-spot").fill("晒场边到祠堂");
    await field(p, "facility-at").fill("113.9123，29.97");
    await field(p, "facility-datum").selectOption("wgs84");
    await field(p, "facility-owner").fill("村集体");
    await field(p, "facility-user").fill("晒场边各户");
    await field(p, "facility-manager").selectOption("柳塆理事会");
    await field(p, "facility-contact").fill("值班电话 0715-6300000");
    await field(p, "facility-standard").fill("路面干净，边沟通畅");
    await pick(p, t("upkeep-mode-self_managed"));
    await button(p, "facility-enter").click();
    facility = new URL(p.url()).pathname;
    assert.match(facility, /^\/f\//);
    await reads("facility-read");
    await says(anybody, "柳塆理事会");
    await look(anybody);
    await shot("facility", anybody);
    await link(anybody, "plate-print").click();
    await look(anybody, true);
    assert.equal(await printed(anybody, pdf, "plate", { qr: true, says: [facility.replace("/f/", ""), "柳塆理事会"] }), 1);
  });
  await step("users agree on its upkeep; a fine in it is refused with the law", async () => {
    await p.goto(facility);
    await link(p, "convention-write").click();
    await field(p, "convention-parties").fill("晒场边各户和理事会");
    await field(p, "convention-area").fill("晒场边的路和边沟");
    await field(p, "convention-what").fill("扫路清沟");
    await field(p, "convention-how-often").fill("每周一次");
    await field(p, "convention-money").fill("每户自愿凑，账贴在墙上");
    await field(p, "convention-trouble").fill("不来的罚款50元");
    await field(p, "convention-from").fill(await day(0));
    await field(p, "convention-agreed-by").fill("塆会");
    await button(p, "convention-keep").click();
    await refused(p);
    assert.equal(await p.locator('[name="area"]').inputValue(), "晒场边的路和边沟", "nothing typed is lost");
    await look(p);
    await field(p, "wording-typed").fill("先找理事会说，说不好再找村委会");
    await button(p, "wording-rewrite-go").click();
    await button(p, "convention-force").waitFor();
    await look(p);
    await button(p, "convention-force").click();
    await says(p, "扫路清沟");
    await look(p);
  });
  await step("a resident takes a turn by choice and steps back again, and nobody else reads who comes", async () => {
    await p.goto(facility);
    await link(p, "roster-open").click();
    await field(p, "roster-what").fill("扫路轮值");
    await field(p, "roster-task").fill("扫路");
    await field(p, "roster-from").fill(await day(2));
    await p.locator("label.pick").first().click();
    await field(p, "roster-times").fill("3");
    await field(p, "roster-people").fill("2");
    await look(p);
    await button(p, "roster-open").click();
    const roster = new URL(p.url()).pathname;
    await resident.goto(roster);
    const turn = resident.locator("main ul.items > li").first();
    if (await turn.locator("summary").count()) await turn.locator("summary").first().click();
    await turn.locator('form[action$="/take"] button').click();
    await says(resident, t("roster-mine"));
    await look(resident);
    await anybody.goto(roster);
    assert.equal(await anybody.getByText(t("roster-mine")).count(), 0);
    await look(anybody);
    await resident.locator('form[action$="/leave"] button').first().click();
    await says(resident, t("roster-done-left"));
  });

  // ---- 13. Everybody is asked without names, and what is wrong is put right ----

  let survey;
  await step("everybody is asked without names, on the phone and on paper, and nothing is seen before the last day", async () => {
    await p.goto(matter);
    await link(p, "survey-make").click();
    await field(p, "survey-own").fill("路好不好走");
    await field(p, "survey-agreed-by").fill("塆会");
    await field(p, "survey-agreed-on").fill(await day(0));
    await pick(p, t("survey-frame-household"));
    await field(p, "survey-from").fill(await day(0));
    await field(p, "survey-until").fill(await day(1));
    await look(p);
    await button(p, "survey-make-go").click();
    survey = new URL(p.url()).pathname;
    assert.match(survey, /^\/surveys\//);
    await resident.goto(survey);
    await link(resident, "survey-answer").click();
    for (const n of [1, 2, 3, 4]) await resident.locator("label.pick", { has: resident.locator(`input[name=pick-${n}][value="5"]`) }).click();
    await look(resident);
    await button(resident, "survey-send").click();
    await says(resident, t("survey-thanks"));
    await look(resident);
    await p.goto(survey);
    await link(p, "survey-keep").click();
    await field(p, "survey-sheets").fill("55\n4");
    await button(p, "survey-sheets-put").click();
    await refused(p);
    await look(p);
    await field(p, "survey-sheets").fill("5 5 4 4\n4 4 4 3\n5 5 5 5\n3 3 4 2\n4 5 5 4\n5 4 4 4\n4 4 5 5\n2 3 3 1\n5 5 5 4\n4 4 4 4\n5 5 5 5");
    await button(p, "survey-sheets-put").click();
    await anybody.goto(survey);
    await says(anybody, t("survey-not-counted"));
    await look(anybody);
    await anybody.goto(`${survey}/sheet`);
    await look(anybody, true);
  });
  await step("after the last day it is counted and shown with how many of how many", async () => {
    await anybody.goto("/");
    await pass(1, 1);
    await p.goto(`${survey}/keep`);
    await finish(p, "survey-close");
    await anybody.goto(survey);
    await anybody.locator("details", { hasText: t("survey-root") }).locator("summary").click();
    await says(anybody, t("survey-root"));
    assert.ok((await anybody.locator("main summary", { hasText: t("survey-steps") }).count()) >= 4, "every item with its steps");
    await look(anybody);
    await shot("survey", anybody);
  });
  await step("what is wrong is put right until a day, and somebody else looks again", async () => {
    await p.goto(`${survey}/keep`);
    await link(p, "rectification-make").click();
    await field(p, "rectification-issue").fill("转弯的地方天黑看不清");
    await named(p, "cause").selectOption("survey");
    await field(p, "rectification-owner").fill("村委会");
    await field(p, "rectification-due").fill(await day(10));
    await look(p);
    await button(p, "rectification-put").click();
    const at = new URL(p.url()).pathname;
    assert.match(at, /^\/rectifications\//);
    await field(p, "rectification-evidence").fill("装了两根反光桩");
    await button(p, "rectification-do-put").click();
    await second.goto(at);
    await field(second, "rectification-finding").fill("晚上去看了，照得到");
    await pick(second, new RegExp(`^\\s*${t("rectification-right-yes")}`));
    await look(second);
    await button(second, "rectification-recheck-put").click();
    await anybody.goto(at);
    await says(anybody, t("rectification-state-closed"));
    await look(anybody);
  });

  // ---- 14. Who has something of it, the case, and thanks ----

  await step("who has something of it stands in counts, also who gave nothing; the case says what did not work", async () => {
    await p.goto(matter);
    await link(p, "benefit-title").click();
    for (const [key, n] of [["households", "46"], ["persons", "171"], ["gave-nothing", "9"]]) await field(p, `benefit-${key}`).fill(n);
    await field(p, "benefit-basis").fill("照户册数的");
    await look(p);
    await button(p, "benefit-put").click();
    await p.goto(matter);
    await link(p, "case-write").click();
    const texts = { title: "晒场边修路", problem: "一下雨就淹", process: "开了三次会", money: "花了14万元", result: "不淹了", contact: "村委会" };
    for (const [key, text] of Object.entries(texts)) await field(p, `case-${key}`).fill(text);
    await button(p, "case-keep").click();
    await refused(p);
    assert.equal(await field(p, "case-process").inputValue(), "开了三次会", "nothing typed is lost");
    await look(p);
    await field(p, "case-failed").fill("头一批沟盖板太薄，换过一回");
    await button(p, "case-keep").click();
    await finish(p, "case-publish");
    await anybody.goto("/cases?q=沟盖板");
    await anybody.locator("main").getByRole("link", { name: texts.title }).first().click();
    await says(anybody, "头一批沟盖板太薄");
    await look(anybody);
    await shot("case", anybody);
  });
  await step("thanks stand there after a yes with its day, and go when the person says so", async () => {
    await p.goto(matter);
    await link(p, "honour-title").click();
    await pick(p, t("honour-whom-resident"));
    await field(p, "honour-name").fill(person);
    await field(p, "honour-words").fill("出工排名第一");
    await button(p, "honour-put").click();
    await refused(p);
    assert.equal(await field(p, "honour-name").inputValue(), person, "nothing typed is lost");
    await field(p, "honour-words").fill("借了三天水泵");
    await button(p, "honour-put").click();
    await reads();
    assert.equal(await anybody.getByText("借了三天水泵").count(), 0, "nobody reads it before the yes");
    // Nobody said yes on a day that is yet to come: the form says so beside that day and keeps it.
    const spoken = p.locator("main ul.items li", { hasText: person });
    const wrong = await day(3);
    await field(spoken, "honour-spoken-day").fill(wrong);
    await button(spoken, "honour-spoken").click();
    await spoken.locator(".err").waitFor();
    assert.equal(await field(spoken, "honour-spoken-day").inputValue(), wrong, "what was typed is kept");
    await look(p);
    await shot("thanks", p);
    await field(spoken, "honour-spoken-day").fill(await day(0));
    await button(spoken, "honour-spoken").click();
    await reads();
    await says(anybody, "借了三天水泵");
    await look(anybody);
    await resident.goto("/mine/honours");
    await look(resident);
    await button(resident, "mine-honour-remove").click();
    await reads();
    assert.equal(await anybody.getByText("借了三天水泵").count(), 0, "it is gone with one press");
  });

  // ---- 15. The month end, and the retention ----

  await step("the month of the bills is compared with the bank and closed, and its sheet names them", async () => {
    await anybody.goto("/");
    await pass(16, 16);
    await p.goto(project);
    await link(p, "cash-project-read").click();
    const months = `${/\/cashbooks\/[0-9a-f-]{36}/.exec(p.url())[0]}/months`;
    // Months close in order, so the older ones go first.
    for (let closed = 0; ; closed += 1) {
      assert.ok(closed < 4, `the month of ${billed} was never closed`);
      await p.goto(months);
      await p.locator("main ul.items a").first().click();
      await p.waitForURL(/\/month-ends\//);
      const month = new URL(p.url()).pathname;
      for (const till of await p.locator('main a[href*="/tills/"]').evaluateAll((all) => all.map((one) => one.pathname))) {
        await p.goto(till);
        const form = p.locator('form[action$="/balance"]');
        await named(form, "balance").fill(await p.locator("main .closing:last-child td").first().innerText());
        await Promise.all([p.waitForResponse((answer) => answer.request().method() === "POST"), form.locator("button").click()]);
      }
      await p.goto(month);
      await finish(p);
      await p.locator('form[action$="/close"]').waitFor({ state: "detached" });
      await second.goto(month);
      await second.locator("label.pick:has([name=verdict][value=agreed])").click();
      await button(second, "month-check").click();
      await button(second, "month-check").waitFor({ state: "detached" });
      await anybody.goto(`${month}/sheet`);
      if ((await anybody.getByText("混凝土150方").count()) > 0) break;
    }
    await look(anybody);
    await shot("month", anybody);
  });
  await step("the retention is released and repays the last of the bridge", async () => {
    await arrives("3,250", "记账40号");
    await anybody.goto(`${project}/award`);
    await says(anybody, t("bridge-all-repaid"));
    await anybody.goto(project);
    await says(anybody, t("project-award-paid", { money: "65,000元" }));
  });

  // ---- Both ways along the chain ----

  await step("from the plate on the road one walks back to the first word", async () => {
    await lookUp(anybody, facility.replace("/f/", ""));
    for (const path of ["/projects/", "/r/", "/m/"]) await anybody.locator(`:is(#back, #related) a[href^="${path}"]`).first().click();
    const first = new URL(anybody.url()).hash;
    assert.match(first, /^#need-/);
    assert.match(await anybody.locator(first).innerText(), new RegExp(spot));
    await look(anybody);
    await shot("matter", anybody);
  });
  await step("and from the first slip forward to the case", async () => {
    await lookUp(anybody, codes[0]);
    await anybody.getByRole("link", { name: number }).click();
    await unfold(anybody);
    await anybody.locator("main .chain").getByRole("link", { name: t("case-read") }).first().click();
    await says(anybody, "头一批沟盖板太薄");
    await look(anybody);
  });
  await step("and nothing of the whole record was altered", async () => {
    assert.match((await command("verify")).stdout, /Nothing was changed/);
  }, { skipBecause: !command && "WUGONG_BASE gives no access to the demo's data" });
}
