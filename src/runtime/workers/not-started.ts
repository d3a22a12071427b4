/** The error message for a Worker that failed to load or start, which is not an engine bug. */
export const NOT_STARTED = 'A Worker could not be loaded or started.';
