/** Returns whether an exit code is a failure. Codes 0 (clean exit) and 143 (SIGTERM) are not. */
export function isFailure(code: number): boolean {
  return code !== 0 && code !== 143;
}
