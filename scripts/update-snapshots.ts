import { testFilesWith } from '../src/testing/test-files.ts';
import { runVitest } from './test-suites.mjs';

/** Rewrites Vitest's snapshots, which include the generated reference pages and the quorum's traces. */
const { failures } = await runVitest([...testFilesWith(/\.toMatch(File|Inline)?Snapshot\(/), '--update']);
process.exitCode = failures.length === 0 ? 0 : 1;
