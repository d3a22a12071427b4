/** Returns a free local port, `preferred` if possible. */
export function freePort(preferred?: number): Promise<number>;
