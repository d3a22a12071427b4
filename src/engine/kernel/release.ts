/** A Kafka release that the engine implements. */
export type Release = '3.9' | '4.4';

/** The exact version from which each release was recorded. */
export const RELEASE_VERSIONS: Readonly<Record<Release, string>> = { '3.9': '3.9.1', '4.4': '4.4.0' };
