/** The name of the scenario that a first visit begins with. By itself, as `main.ts` needs it before any scenario is there. */
export const FIRST_SCENARIO = 'first-look';
