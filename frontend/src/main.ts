// Everything here only improves pages that work without it. The file is loaded with `defer`, so the page is there.
import { suggest } from "./alike";
import { aloud } from "./aloud";
import { redirectMissingAnchor } from "./anchors";
import { addCameraButton } from "./camera";
import { chair } from "./chair";
import { copying } from "./copy";
import { drafts } from "./drafts";
import { followMarks } from "./grid";
import { cameBack, keys } from "./keys";
import { forgetting } from "./kit/forget";
import { countDown } from "./left";
import { picker } from "./map";
import { once } from "./once";
import { openedBy } from "./opened";
import { instead } from "./instead";
import { printing } from "./print";
import { screens } from "./screens";
import { openSlip } from "./slip";
import { showSpeechDraft } from "./speech";
import { preview } from "./tally";
import { voice } from "./voice";
import { isInsideWechat } from "./wechat";

/** One part that fails (an odd browser, a locked store) must not take the others with it. */
function each<E extends Element>(what: string, make: (e: E) => void): void {
  document.querySelectorAll<E>(what).forEach((e) => attempt(() => make(e)));
}

function attempt(act: () => void): void {
  try {
    act();
  } catch (e) {
    console.warn(e);
  }
}

// The recorder comes before the guard against a second press: it may hold a form back.
each<HTMLInputElement>("input[type=file][data-voice]", voice);
attempt(once);
attempt(() => keys(window.sessionStorage, cameBack()));
each<HTMLTextAreaElement>("textarea[data-left]", countDown);
attempt(() => drafts(window.localStorage, Date.now()));
each<HTMLFormElement>("form[data-suggest]", suggest);
each<HTMLFormElement>("form.screens", screens);
each<HTMLElement>("[data-tally]", preview);
each<HTMLFieldSetElement>("fieldset[data-map]", picker);
each<HTMLTextAreaElement>("[data-refocus] textarea", (field) => {
  field.focus({ preventScroll: true });
  // On a small phone the header would push the kinds of point below the screen, or under the button that sticks there.
  const done = document.querySelector("[data-done]");
  if (done) field.form?.before(done);
  done?.scrollIntoView();
});
each<HTMLDetailsElement>("details[data-opened-by]", openedBy);
each<HTMLElement>("[data-grid]", followMarks);
each<HTMLElement>("[data-chair]", (card) => chair(card));
each<HTMLAnchorElement>("a[data-whole-page]", redirectMissingAnchor);
each<HTMLFormElement>("[data-look-up]", openSlip);
attempt(printing);
each<HTMLInputElement>("[data-camera]", addCameraButton);
each<HTMLElement>("[data-speech]", (note) => showSpeechDraft(note).catch(console.warn));
each<HTMLElement>("[data-instead]", instead);
attempt(forgetting);
each<HTMLButtonElement>("button[data-read]", aloud);
each<HTMLButtonElement>("[data-copy]", copying);
// Someone who listens to the page hears first what is wrong.
attempt(() => document.querySelector<HTMLElement>(".bad-sum")?.focus());
// The service worker's requests can lack WeChat's user agent.
if (isInsideWechat()) document.cookie = `wechat=1; Path=/; SameSite=Lax${location.protocol === "https:" ? "; Secure" : ""}`;
