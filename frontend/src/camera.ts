/** Adds a camera button to a photo field on a touch screen. Android offers no camera for a list of file types. */
export function addCameraButton(field: HTMLInputElement): void {
  if (!navigator.maxTouchPoints) return;
  const [button, camera] = [document.createElement("button"), document.createElement("input")];
  Object.assign(button, { type: "button", className: "tile", textContent: field.dataset.camera, onclick: () => camera.click() });
  Object.assign(camera, { type: "file", accept: "image/*" }).setAttribute("capture", "environment");
  camera.onchange = () => {
    if (!camera.files?.[0]) return;
    const all = new DataTransfer();
    for (const file of [...Array.from((field.multiple && field.files) || []), camera.files[0]]) all.items.add(file);
    field.files = all.files;
    field.dispatchEvent(new Event("change", { bubbles: true }));
  };
  // Old iPhones throw here, and their own picker has a camera.
  new DataTransfer();
  (field.closest(".tile") ?? field).after(button);
}
