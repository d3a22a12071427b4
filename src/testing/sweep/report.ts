export interface SweepFailure {
  /** Failures of one kind probably have one cause. */
  readonly kind: string;
  readonly detail: string;
  /** The command that replays the failure. */
  readonly replay: string;
}

export interface SweepResult {
  /** The lines that say what was played. */
  readonly summary: readonly string[];
  readonly passed: number;
  readonly failures: readonly SweepFailure[];
}

/** Returns the first clause of a message without its numbers, which differ between the seeds that share a cause. */
export function kindOfDetail(detail: string): string {
  return detail.replace(/[;\n][^]*/, '').replaceAll(/\d+(?:[ ,.]+\d+)*/g, 'N');
}

export function describeFailure({ detail, replay }: SweepFailure): string {
  return `  ${replay}\n    ${detail.replace(/\n[^]*/, '').slice(0, 300)}`;
}

/** Returns the closing lines of a sweep, with the most frequent kind of failure first. */
export function sweepReport(results: readonly SweepResult[]): readonly string[] {
  const failures = results.flatMap((result) => result.failures);
  const kinds = [...new Set(failures.map(({ kind }) => kind))]
    .map((kind) => [kind, failures.filter((failure) => failure.kind === kind)] as const)
    .toSorted(([, a], [, b]) => b.length - a.length);
  return [
    ...results.flatMap(({ summary }) => summary),
    ...kinds.flatMap(([kind, members]) => ['', `FAILED ${members.length} × ${kind}`, ...members.map(describeFailure)]),
    '',
    `${results.reduce((sum, { passed }) => sum + passed, 0)} passed, ${failures.length} failed`,
  ];
}
