// Staff sign in with counterparts that we did not write: `otpauth` as the app, Chromium's virtual authenticator as the passkey, and the
// certified `oidc-provider` as the county's identity provider.
import assert from "node:assert/strict";
import { generateKeyPairSync } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import Provider from "oidc-provider";
import { TOTP, URI } from "otpauth";
import { phone } from "../browser.mjs";
import { startDemo } from "../demo.mjs";
import { walk } from "../walk.mjs";

export const name = "staff sign in with a second factor and through the county's provider";

const PASSWORD = "竹溪村的水很清很甜呀";
const SECRET = "a secret: with + odd/signs";

/** A provider on this machine whose page asks whether the user gave a second factor. `rotate` gives it a new key of that algorithm. */
async function identityProvider() {
  let provider;
  const server = createServer(async (request, response) => {
    // The browser counts a cookie's expiry from this header, which Node would take from the machine's clock.
    response.setHeader("date", new Date().toUTCString());
    const [path, amr] = request.url.split("?amr=");
    if (!path.startsWith("/interaction/")) return provider.callback()(request, response);
    if (!amr) return response.setHeader("content-type", "text/html").end('<a href="?amr=pwd">password</a> <a href="?amr=mfa">two factors</a>');
    const grant = new provider.Grant({ accountId: "u-4711", clientId: "wugong" });
    grant.addOIDCScope("openid");
    return provider.interactionFinished(request, response, { login: { accountId: "u-4711", amr: [amr] }, consent: { grantId: await grant.save() } });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  // Another site than 127.0.0.1, so that the way back has to pass the cookies' SameSite.
  const issuer = `http://localhost:${server.address().port}`;
  const rotate = (base, alg) => {
    const { privateKey } = alg === "RS256" ? generateKeyPairSync("rsa", { modulusLength: 2048 }) : generateKeyPairSync("ec", { namedCurve: "P-256" });
    provider = new Provider(issuer, {
      clients: [{ client_id: "wugong", client_secret: SECRET, redirect_uris: [`${base}/sign-in/provider/back`], id_token_signed_response_alg: alg }],
      jwks: { keys: [privateKey.export({ format: "jwk" })] },
      claims: { openid: ["sub", "amr"] },
      cookies: { keys: [SECRET] },
      pkce: { required: () => true },
      features: { devInteractions: { enabled: false } },
      findAccount: (_, sub) => ({ accountId: sub, claims: () => ({ sub }) }),
      renderError: (context, out) => { context.body = out; },
      ttl: { AccessToken: 600, Grant: 600, IdToken: 600, Interaction: 600, Session: 600 },
    });
  };
  const stop = () => {
    server.close();
    server.closeAllConnections();
  };
  return { issuer, rotate, stop };
}

export async function run({ page: anybody, browser, mode, open, step, shot, pdf, press, axe, noSideways, bigEnough }) {
  const { t, button, link, field, pick, says } = walk({ anybody, mode, open, axe, noSideways, bigEnough });
  const provider = await identityProvider();
  const site = await startDemo(["--oidc-issuer", provider.issuer, "--oidc-client-id", "wugong", "--oidc-client-secret", SECRET, "--oidc-amr", "mfa"]);
  const contexts = [];
  /** Readers of `open` may not leave their demo's origin, and these have to. */
  const reader = async (more = {}) => {
    const context = await browser.newContext({ baseURL: site.base, viewport: phone, locale: "zh-CN", ...more });
    context.setDefaultTimeout(15_000);
    contexts.push(context);
    return context.newPage();
  };
  const seen = async (on, what) => {
    await shot(what, on);
    await axe(on);
    await noSideways(on);
    await bigEnough(on);
  };
  const oneTimeLink = async (login) => /\/staff-link\/\w+/.exec((await site.command("county", "link", login)).stdout)[0];
  const byPassword = async (on) => {
    await on.context().clearCookies();
    await on.goto("/sign-in?by=staff");
    await field(on, "sign-in-login").fill("demo-county");
    await field(on, "sign-in-password").fill(PASSWORD);
    await button(on, "sign-in-go").click();
  };
  const typeCode = async (on, code, key = "sign-in-go") => {
    await field(on, "factor-code").fill(code);
    await button(on, key).click();
  };
  const confirm = async (on) => {
    await field(on, "sign-in-password").fill(PASSWORD);
    await button(on, "factor-confirm-password").click();
  };
  const throughProvider = async (on, key, how) => {
    await link(on, key, { name: t("provider-name") }).click();
    await on.getByRole("link", { name: how }).click();
  };
  try {
    const officer = await reader();
    let app;
    let codes;

    await step("without script, the officer adds an app and signs in with its code", async () => {
      const plain = await reader({ javaScriptEnabled: false });
      await plain.goto(await oneTimeLink("demo-county"));
      await shot("link", plain);
      await field(plain, "password-new").fill(PASSWORD);
      await field(plain, "password-again").fill(PASSWORD);
      await button(plain, "password-go").click();
      await shot("advice", plain, { fullPage: false });
      await link(plain, "factor-rule-go").click();
      await link(plain, "factor-title").click();
      await confirm(plain);
      await says(plain, t("factor-passkey-no-address"));
      await link(plain, "factor-app-add").click();
      await shot("app", plain);
      app = URI.parse(await link(plain, "factor-app-open").getAttribute("href"));
      assert.equal(app.label, "demo-county");
      const typed = new TOTP({ secret: (await plain.locator("#key").innerText()).replaceAll(" ", "") });
      await typeCode(plain, typed.generate(), "factor-app-go");
      codes = await plain.locator("code.secret").allInnerTexts();
      await shot("recovery", plain);
      await plain.emulateMedia({ media: "print" });
      assert.equal(await plain.locator("code.secret:visible").count(), 10);
      await shot("recovery-print", plain);
      await plain.emulateMedia({ media: null });
      assert.equal(await pdf("recovery", plain), 1);
      await byPassword(plain);
      await typeCode(plain, app.generate({ timestamp: Date.now() + 30_000 }));
      await plain.waitForURL("/work");
    });

    await step("she signs in with a recovery code and requires a factor", async () => {
      await byPassword(officer);
      await typeCode(officer, "12345");
      await seen(officer, "second");
      await typeCode(officer, codes.pop());
      await says(officer, t("factor-recovery-left", { n: 9 }));
      await seen(officer, "unconfirmed");
      await officer.goto("/operator/factors");
      await link(officer, "factor-confirm-title").click();
      await confirm(officer);
      await pick(officer, t("factor-required-persons"));
      await button(officer, "factor-rule-save").click();
      await says(officer, t("factor-rule-done"));
      await seen(officer, "rule");
    });

    await step("passkeys of both algorithms sign her in", async () => {
      const on = await reader({ baseURL: site.base.replace("127.0.0.1", "localhost") });
      const tools = await on.context().newCDPSession(on);
      await tools.send("WebAuthn.enable");
      await byPassword(on);
      await typeCode(on, codes.pop());
      for (const alg of [-7, -257]) {
        const { authenticatorId } = await tools.send("WebAuthn.addVirtualAuthenticator", { options: { protocol: "ctap2", transport: "usb" } });
        await on.goto("/factors");
        await confirm(on);
        // The device knows only this algorithm.
        await on.evaluate((only) => {
          const create = navigator.credentials.create.bind(navigator.credentials);
          navigator.credentials.create = ({ publicKey }) => create({ publicKey: { ...publicKey, pubKeyCredParams: publicKey.pubKeyCredParams.filter((one) => one.alg === only) } });
        }, alg);
        await field(on, "factor-name").fill(`安全钥匙${alg}`);
        await button(on, "factor-passkey-add").click();
        await says(on, t("factor-done-added"));
        await button(on, "factor-passkey-add").click();
        await says(on, t("factor-passkey-failed"));
        await seen(on, "factors");
        await byPassword(on);
        await seen(on, "passkey");
        await button(on, "factor-passkey-use").click();
        await on.waitForURL("/work");
        await tools.send("WebAuthn.removeVirtualAuthenticator", { authenticatorId });
      }
    });

    await step("she links the provider, whose second factor counts also after it changed its key", async () => {
      provider.rotate(site.base, "RS256");
      await officer.goto("/factors");
      await throughProvider(officer, "provider-link-go", "password");
      await says(officer, t("factor-done-linked"));
      const on = await reader();
      await on.goto("/sign-in?by=staff");
      await seen(on, "sign-in");
      await throughProvider(on, "provider-go", "password");
      await says(on, t("factor-step-title"));
      provider.rotate(site.base, "ES256");
      await on.context().clearCookies();
      await on.goto("/sign-in?by=staff&back=/operator");
      await throughProvider(on, "provider-go", "two factors");
      await on.waitForURL("/operator");
    });

    await step("without the provider the page says so, and the operator resets her factors", async () => {
      provider.stop();
      await officer.goto("/operator/factors");
      await field(officer, "sign-in-login").fill("demo-county");
      await button(officer, "factor-rule-find").click();
      await seen(officer, "account");
      await site.command("county", "reset-factors", "demo-county");
      await officer.goto("/sign-in?by=staff");
      await link(officer, "provider-go", { name: t("provider-name") }).click();
      await says(officer, t("provider-down"));
      await seen(officer, "down");
      await byPassword(officer);
      await says(officer, t("factor-owed"));
      await press(officer, "elder");
      await press(officer, "en");
      await seen(officer, "owed");
      await officer.locator('main a[href="/factors/app"]').click();
      await seen(officer, "app-large");
    });
  } finally {
    for (const context of contexts) await context.close();
    provider.stop();
    await site.stop();
  }
}
