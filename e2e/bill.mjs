// A bill in the browser, for every story that spends money.

/**
 * Fills in and sends the open form of a new bill, and answers the bill's path. A witness has signed its paper.
 * `photo` is a file for `setInputFiles` that no other bill has. `purse` is a text in the label of the purse.
 */
export async function writeBill(on, { photo, purpose, payee, amount, receipt, purse, line }) {
  await on.locator("input[name=photos]").setInputFiles(photo);
  for (const [name, value] of Object.entries({ purpose, payee, amount, receipt, witness: "任师傅" })) {
    await on.locator(`[name=${name}]`).fill(value);
  }
  await on.locator("label.pick:has([name=purse])", { hasText: purse }).first().click();
  if (line) await on.locator("[name=line]").selectOption(line);
  await on.locator("main form .btn.go").click();
  await on.waitForURL(/^[^?]*\/bills\/[0-9a-f-]{36}/);
  return new URL(on.url()).pathname;
}

const submitStep = async (on, step) => {
  const form = on.locator(`form[action$="/${step}"]`);
  await form.locator("button").first().click();
  await form.waitFor({ state: "detached" });
};

/** The committee notes the bodies of the band, and supervision checks. The committee names the first resolution if one is needed, and approves. */
export async function signBill({ supervision, committee }, bill) {
  await committee.goto(bill);
  const bodies = await committee.locator("label.pick:has([name=body])").all();
  for (const body of bodies) await body.click();
  if (bodies.length > 0) {
    await committee.locator("[name=minutes]").fill("会议记录本第12页");
    await submitStep(committee, "agreed");
  }

  await supervision.goto(bill);
  await submitStep(supervision, "check");

  await committee.goto(bill);
  const resolution = committee.locator("label.pick:has([name=resolution])").first();
  if ((await resolution.count()) > 0) {
    await resolution.click();
    await submitStep(committee, "resolution");
  }
  await submitStep(committee, "approve");
}

/** Enters the transfer on the open page of an approved bill. Without `amount` it pays the whole bill. */
export async function payBill(committee, { reference, amount }) {
  if (amount) await committee.locator("[name=amount]").fill(amount);
  await committee.locator("[name=reference]").fill(reference);
  await submitStep(committee, "pay");
}
