/**
 * Links and persisted runs record this version. `npm run goldens` increments it whenever a golden trace hash changes.
 */
export const ENGINE_VERSION = 42;
