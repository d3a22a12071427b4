/** Returns the path of a working Chromium or Chrome, installing one if necessary, or null if that fails. */
export function findBrowser(): Promise<string | null>;
