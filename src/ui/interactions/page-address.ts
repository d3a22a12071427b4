/** Returns the page's URL without its query or fragment. */
export function pageAddress(): string {
  return window.location.origin + window.location.pathname;
}
