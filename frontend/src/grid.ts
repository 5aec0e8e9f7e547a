/** Outlines a changed mark of an uploaded table, and makes the button that reads the table again the solid one. */
export function followMarks(grid: HTMLElement): void {
  grid.addEventListener("change", (event) => {
    if (event.target instanceof HTMLElement) event.target.classList.add("changed");

    const form = grid.closest("form");
    const redraw = form?.querySelector("[data-redraw]");
    if (!redraw) return;
    form?.querySelector(".go")?.classList.remove("go");
    redraw.classList.add("go");
  });
}
