export interface Failure {
  /** The test file or the static check. It is null if a test runner failed outside its files. */
  readonly source: string | null;
  /** The test's title, or null for a failure outside a test. */
  readonly title: string | null;
  readonly message: string;
}

/** Every test counts as one result, and so does every other step. */
export interface PhaseResult {
  readonly passed: number;
  readonly skipped: number;
  readonly failures: readonly Failure[];
  readonly files: readonly { readonly name: string; readonly ms: number }[];
}

export interface PlannedPhase {
  readonly name: string;
  readonly run: () => Promise<PhaseResult>;
  /** Whether the later phases run even if this one fails. */
  readonly keepsGoing?: boolean;
}

export interface PhaseReport {
  readonly name: string;
  readonly ms: number;
  /** Null if the phase was not run. */
  readonly result: PhaseResult | null;
}

export function runPhases(phases: readonly PlannedPhase[], print?: (line: string) => void): Promise<PhaseReport[]>;
export function resultOfStep(name: string, status: number): PhaseResult;
export function summaryOf(reports: readonly PhaseReport[]): string[];
