/**
 * Links and persisted runs record this version. `npm run update` increments it whenever a golden trace hash changes.
 * If only other runs change, increment it here and in `golden-hashes.json`.
 */
export const ENGINE_VERSION = 67;
