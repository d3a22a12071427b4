import { spawnSync } from 'node:child_process';
import { parseArgs } from 'node:util';
import { root } from './run-step.mjs';

const USAGE = `Usage: npm test -- [quick|long|all] [options]
  --changed         only the tests that import a file with uncommitted changes
  --since REF       the same, for all changes since a commit
  --failed          only what failed the last time, in any tier
  --keep-going      continue after a failed phase
  --only PART       static, unit or browser
  --shard N/COUNT   one part of each phase's tests`;

/**
 * Parses the arguments of `npm test`. If they are invalid, it prints the reason and exits with 2.
 * @param {string[]} args
 */
export function parseTestOptions(args) {
  try {
    return parse(args);
  } catch (error) {
    console.error(`${error.message}\n${USAGE}`);
    return process.exit(2);
  }
}

/** @param {string[]} args */
function parse(args) {
  const { values, positionals } = parseArgs({
    args,
    options: {
      changed: { type: 'boolean', default: false },
      since: { type: 'string' },
      failed: { type: 'boolean', default: false },
      'keep-going': { type: 'boolean', default: false },
      only: { type: 'string' },
      shard: { type: 'string' },
    },
    allowPositionals: true,
  });
  const { only, failed, shard = null } = values;
  const changedSince = values.since ?? (values.changed ? 'HEAD' : null);
  const unknown = positionals.find((word) => !['quick', 'long', 'all'].includes(word));
  if (unknown !== undefined) throw new Error(`${unknown} is not a tier.`);
  if (![undefined, 'static', 'unit', 'browser'].includes(only)) throw new Error(`--only: ${only} is not a part.`);
  if (shard !== null && !/^[1-9]\d*\/[1-9]\d*$/.test(shard)) throw new Error(`--shard: ${shard} is not N/COUNT.`);
  if (failed && changedSince !== null) throw new Error('--failed cannot be combined with --changed or --since.');
  // Vitest would take an unknown commit for one without changes, and pass.
  if (changedSince !== null && !isCommit(changedSince)) throw new Error(`Git knows no commit ${changedSince}.`);
  // `npm test -- all` adds its tier after that of the script.
  return { tier: positionals.at(-1) ?? 'quick', only, shard, changedSince, failed, keepGoing: values['keep-going'] };
}

/** @param {string} ref */
function isCommit(ref) {
  return spawnSync('git', ['rev-parse', '--verify', `${ref}^{commit}`], { cwd: root }).status === 0;
}
