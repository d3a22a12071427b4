/** Counts and prints check results. */
export class Checks {
  passed = 0;
  failed = 0;

  /** Records one result. A null error means that the check passed. */
  check(title: string, error: string | null): void {
    if (error === null) this.passed += 1;
    else this.failed += 1;
    printLine(
      error === null ? `  ok      ${title}` : `  FAILED  ${title}\n          ${error.split('\n').join('\n          ')}`,
    );
  }
}

export function printLine(line: string): void {
  process.stdout.write(`${line}\n`);
}

/** Describes the first line at which two texts differ, or returns null. */
export function difference(theirs: string, ours: string): string | null {
  if (theirs === ours) return null;
  const their = theirs.split('\n');
  const our = ours.split('\n');
  const at = their.findIndex((line, i) => line !== our[i]);
  const line = at < 0 ? their.length : at;
  return `line ${line + 1} differs\nKafka:     ${their[line] ?? '(the end)'}\nHighwater: ${our[line] ?? '(the end)'}`;
}
