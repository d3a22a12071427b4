/** The name of the runs database, and of the Web Lock that gives it to one tab. */
export const RUNS_DATABASE = 'highwater-runs';
