/** An older link can point at an entry that the page now leaves out. `link` leads to the page that has all entries. */
export function redirectMissingAnchor(link: HTMLAnchorElement): void {
  const { hash } = location;
  if (hash && !document.getElementById(hash.slice(1))) location.replace(link.pathname + link.search + hash);
}
