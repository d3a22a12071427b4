/** Prints a warning. This is the default of the `log` option. */
export function logToStandardError(line: string): void {
  process.stderr.write(`highwater: ${line}\n`, (error) => {
    // The stream emits the error next. Without a listener, a closed standard error would end the caller's process.
    if (error) process.stderr.once('error', () => undefined);
  });
}
