/** 0 is an end in order, 143 the answer to SIGTERM. */
export function isFailure(code: number): boolean {
  return code !== 0 && code !== 143;
}
