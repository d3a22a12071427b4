/** Whether the tests run in `npm run test:sweep`, which runs the browser tests that have the tag `@sweep` or `@sweep-only`. */
export const IS_SWEEP: boolean = process.env['HIGHWATER_SWEEP'] !== undefined;
