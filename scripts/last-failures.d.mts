import type { Failure, PhaseResult } from './test-run.mjs';

export const WHOLE_PHASE: readonly Failure[];
export function readFailures(): Record<string, readonly Failure[]>;
export function saveFailures(phase: string, failures: readonly Failure[] | null): void;
export function failuresToRepeat(unchecked: readonly Failure[] | null, result: PhaseResult): readonly Failure[] | null;
