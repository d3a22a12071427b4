/** The number of internal versions (`IV0`, `IV1`, ...) of each release after 3.3 (MetadataVersion). */
const INTERNAL_VERSIONS = {
  '3.4': 1,
  '3.5': 3,
  '3.6': 3,
  '3.7': 5,
  '3.8': 1,
  '3.9': 1,
  '4.0': 4,
  '4.1': 2,
  '4.2': 2,
  '4.3': 1,
  '4.4': 3,
};

/** The level of 3.3-IV3, the oldest `metadata.version` that Kafka 4.4 supports. */
const FIRST_LEVEL = 7;

/** The names of the supported levels of `metadata.version`, in ascending order. */
export const METADATA_VERSIONS: readonly string[] = [
  '3.3-IV3',
  ...Object.entries(INTERNAL_VERSIONS).flatMap(([release, count]) =>
    Array.from({ length: count }, (_, i) => `${release}-IV${i}`),
  ),
];

/** Returns the name of a level, such as `4.4-IV2` for 33, or null if the level is unknown. */
export function metadataVersionName(level: number): string | null {
  return METADATA_VERSIONS[level - FIRST_LEVEL] ?? null;
}

/** Returns the level of a name, or null. A release such as `3.9` or `3.9.1` means its last internal version. */
export function metadataVersionLevel(text: string): number | null {
  const release = text.split('.').slice(0, 2).join('.');
  const matches = METADATA_VERSIONS.filter((name) => name === release || name.startsWith(`${release}-`));
  return matches.length === 0 ? null : FIRST_LEVEL + METADATA_VERSIONS.indexOf(matches[matches.length - 1] ?? '');
}
