/** Returns the page's URL without its query or fragment. */
export function pageAddress(): string {
  return window.location.origin + window.location.pathname;
}

export function isEmbeddedPage(): boolean {
  return new URLSearchParams(window.location.search).has('embed');
}

/** Returns whether a host name means "this computer" on every computer. */
export function isLocalHost(hostname: string): boolean {
  return /^((.+\.)?localhost\.?|127(\.\d+){3}|0\.0\.0\.0|\[::1?\])$/.test(hostname);
}
