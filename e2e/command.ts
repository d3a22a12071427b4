/** The built command. */
export const COMMAND = 'lib/cli/highwater.js';
