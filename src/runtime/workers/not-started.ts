/** What is told of a Worker whose code did not come, or that the browser would not run: no mistake of the engine. */
export const NOT_STARTED = 'A Worker could not be loaded or started.';
