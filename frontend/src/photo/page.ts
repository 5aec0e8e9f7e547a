// Replaces the files of `<input type="file" data-photo>` with small copies that the sender can cover.
// An `<img data-source>` in the same form is a photo that the server has already; covering it fills the field.
import { cover } from "./cover";
import { drawn, read } from "./read";

function improve(input: HTMLInputElement, form: HTMLFormElement): void {
  const shelf = document.createElement("div");
  (input.closest(".tiles") ?? input).insertAdjacentElement("afterend", shelf);
  const source = form.querySelector<HTMLImageElement>("img[data-source]");
  let files: (File | null)[] = [];
  let loading: Promise<void> | null = null;
  let clear = (): void => {};

  const put = (at: number, file: File | null): void => {
    files[at] = file;
    const box = new DataTransfer();
    for (const one of files) if (one) box.items.add(one);
    input.files = box.files;
  };
  const show = async (): Promise<void> => {
    const chosen = Array.from(input.files ?? []);
    const mine = (files = [...chosen]);
    // The page must show the picture that the form sends, so earlier covers go with their files.
    shelf.textContent = "";
    clear();
    if (source) source.hidden = chosen.length > 0;
    if (source && chosen.length === 0) {
      const picture = await drawn(source.src).catch(() => null);
      if (!picture || files !== mine) return;
      const one = cover(picture, input.dataset, () => put(0, one.file()));
      source.parentElement?.after(one.box);
      source.hidden = true;
      clear = () => one.box.remove();
    }
    for (const [at, file] of chosen.entries()) {
      // A file that the browser cannot decode goes as it is. The server cleans it or says what is wrong.
      const picture = await read(file).catch(() => null);
      if (files !== mine) return;
      if (!picture) continue;
      const drop = (): void => {
        one.box.remove();
        put(at, null);
        if (source) load();
      };
      const one = cover(picture, input.dataset, () => put(at, one.file()), drop);
      put(at, one.file());
      shelf.append(one.box);
    }
  };
  const load = (): void => {
    const own: Promise<void> = show().finally(() => {
      if (loading === own) loading = null;
    });
    loading = own;
  };
  input.addEventListener("change", load);
  // A press that comes before the copy is ready waits for it. Enter in a field also arrives as a click.
  form.addEventListener("click", (e) => {
    const button = (e.target as Element).closest<HTMLElement>("button:not([type=button]), input[type=image]");
    if (!loading || !button) return;
    e.preventDefault();
    void loading.finally(() => button.click());
  });
  load();
}

document.querySelectorAll<HTMLInputElement>("input[data-photo]").forEach((input) => {
  // Each field of a page loads this script.
  delete input.dataset.photo;
  try {
    new DataTransfer();
  } catch {
    // This browser cannot replace a chosen file. It must not show a cover that would not be sent.
    return;
  }
  if (input.form) improve(input, input.form);
});
