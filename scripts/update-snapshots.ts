import { testFilesWith } from '../src/testing/test-files.ts';
import { runVitest } from './test-suites.mjs';

/** Rewrites Vitest's snapshots, which include the generated reference pages and the quorum's traces. */
const { failures } = await runVitest([...testFilesWith(/\.toMatch(File|Inline)?Snapshot\(/), '--update']);
// Only the sweep plays all the cases of the table of throughputs.
const table = await runVitest(['src/testing/load/', '--mode=sweep', '--testNamePattern=fidelity', '--update']);
process.exitCode = failures.length + table.failures.length === 0 ? 0 : 1;
