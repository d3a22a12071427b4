export type KafkaVersion = readonly [major: number, minor: number];

/** Parses the start of a text such as `3.9.1-debian-12`. */
export function parseVersion(text: string): KafkaVersion | null {
  const [, major, minor] = /^(\d{1,2})\.(\d{1,2})\b/.exec(text) ?? [];
  return major === undefined ? null : [Number(major), Number(minor)];
}

/** Returns whether a version is known, and older than another. */
export function isBefore(version: KafkaVersion | null | undefined, [major, minor]: KafkaVersion): boolean {
  if (version === null || version === undefined) return false;
  return version[0] < major || (version[0] === major && version[1] < minor);
}
