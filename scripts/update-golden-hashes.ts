import { readFileSync, writeFileSync } from 'node:fs';
import { writeJson } from './write-json.ts';
import { timesOfCues } from '../src/runtime/cues/resolve-cues.ts';
import { passed, playScenario } from '../src/runtime/in-process/play-scenario.ts';
import { builtInScenarios } from '../src/scenario/built-in/built-in-scenarios.ts';
import { variantsOf, type Variant } from '../src/scenario/built-in/built-in.ts';
import { describeClaim } from '../src/scenario/claims/describe-claim.ts';
import { ENGINE_VERSION } from '../src/scenario/engine-version.ts';
import { replaceCues } from '../src/scenario/format/cue.ts';

/**
 * `npm run goldens` plays every built-in scenario in each of its modes, and records the times of its cues and its trace
 * hash. If a hash changes, the engine version rises by one, which marks older links and stored runs.
 */
const HASHES = 'src/scenario/golden-hashes.json';
const TIMES = 'src/scenario/built-in/cue-times.json';
const VERSION = 'src/scenario/engine-version.ts';

function say(line: string): void {
  process.stdout.write(`${line}\n`);
}

/** Returns what is recorded for a variant, or why it fails. */
function play({ source }: Variant): { readonly times: readonly number[]; readonly traceHash: string } | string {
  const times = timesOfCues(source);
  if (!times.ok) return `${times.path} ${times.reason}`;
  const run = playScenario(replaceCues(source, (_, path) => times.value.get(path) ?? 0));
  if (passed(run)) return { times: [...times.value.values()], traceHash: run.traceHash };
  return [
    ...run.claims
      .filter(({ verdict }) => verdict?.holds !== true)
      .map(({ claim, verdict }) => `${describeClaim(claim).en} Found: ${verdict?.found.en ?? 'the run had ended'}`),
    ...[...run.violations, ...run.unexpected].map((problem) => JSON.stringify(problem)),
  ].join('\n  ');
}

async function update(): Promise<number> {
  const before = (JSON.parse(readFileSync(HASHES, 'utf8')) as { traceHashes: Record<string, string> }).traceHashes;
  const variants = builtInScenarios.flatMap(variantsOf);
  const traceHashes: Record<string, string> = {};
  const times: Record<string, readonly number[]> = {};
  for (const variant of variants) {
    const { key } = variant;
    const result = play(variant);
    if (typeof result === 'string') say(`${key} FAILED\n  ${result}`);
    else {
      [traceHashes[key], times[key]] = [result.traceHash, result.times];
      say(
        `${key}: ${before[key] === result.traceHash ? 'unchanged' : `${before[key] ?? 'new'} -> ${result.traceHash}`}`,
      );
    }
  }
  if (Object.keys(traceHashes).length < variants.length) {
    say('Nothing was recorded.');
    return 1;
  }
  const hasChanged = Object.entries(before).some(([key, hash]) => traceHashes[key] !== hash);
  const engineVersion = hasChanged ? ENGINE_VERSION + 1 : ENGINE_VERSION;
  await writeJson(HASHES, JSON.stringify({ engineVersion, traceHashes }, null, 2));
  await writeJson(TIMES, JSON.stringify(times, null, 2));
  writeFileSync(
    VERSION,
    readFileSync(VERSION, 'utf8').replace(/ENGINE_VERSION = \d+/, `ENGINE_VERSION = ${engineVersion}`),
  );
  say(`The engine version ${hasChanged ? 'rises to' : 'stays at'} ${engineVersion}.`);
  return 0;
}

process.exitCode = await update();
