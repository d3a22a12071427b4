import type { PhaseResult } from './test-run.mjs';

export function runVitest(args: readonly string[], env?: Record<string, string>): Promise<PhaseResult>;
export function runPlaywright(args: readonly string[], env?: Record<string, string>): Promise<PhaseResult>;
