/** Returns the path of a working Firefox, installing one if necessary, or null if that fails. */
export function findFirefox(): Promise<string | null>;
