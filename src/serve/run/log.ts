/** Prints a warning. This is the default of the `log` option. */
export function logToStandardError(line: string): void {
  process.stderr.write(`highwater: ${line}\n`);
}
