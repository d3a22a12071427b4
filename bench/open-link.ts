import { newChecker, observe } from '../src/engine/invariants/checker.ts';
import { issueCommand, runUntil } from '../src/engine/world/world.ts';
import { newWorld } from '../src/engine/world/new-world.ts';
import type { Command } from '../src/engine/world/command.ts';
import { codecs } from '../src/runtime/compression/loaded-codecs.ts';
import { firstLook } from '../src/scenario/built-in/first-look.ts';
import { decodeLink, encodeLink } from '../src/scenario/links/link.ts';
import type { SharedRun } from '../src/scenario/links/shared-run.ts';
import { median, cpuMs, type Measurement } from './measure.ts';

const COMMAND_COUNT = 200;
const TARGET_TIME_US = 600_000_000;
const ROUNDS = 5;

/** Measures decoding and replaying a link with 200 commands over ten virtual minutes of the default scenario. */
export function measureOpenLink(print: (text: string) => void): Measurement[] {
  const encoded = encodeLink(runOfManyCommands());
  if (!encoded.ok) throw new Error(encoded.reason);
  const reads: number[] = [];
  const replays: number[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    let run: SharedRun | null = null;
    reads.push(
      cpuMs(() => {
        const decoded = decodeLink(encoded.link);
        if (decoded.ok) ({ run } = decoded);
      }),
    );
    if (run === null) throw new Error('expected the link to be read');
    const opened: SharedRun = run;
    replays.push(cpuMs(() => replay(opened)));
  }
  print(
    `open-link: ${encoded.link.length} characters; read in ${reads.map(Math.round).join(', ')} ms, replayed in ${replays.map(Math.round).join(', ')} ms`,
  );
  return [
    { name: 'a link of 200 commands: read', value: median(reads), unit: 'ms' },
    {
      name: 'the same, opened at 10 virtual minutes',
      value: (median(reads) + median(replays)) / 1000,
      unit: 's',
    },
  ];
}

/** Returns a run with typical commands: links cut and healed, processes paused and resumed, and records sent. */
export function runOfManyCommands(): SharedRun {
  const kinds: readonly Command[] = [
    { type: 'cutLink', from: 'b2', to: 'b3' },
    { type: 'produce', client: 'producer-1', topic: 'orders', partition: null, key: 'k', value: 'by hand' },
    { type: 'healLink', from: 'b2', to: 'b3' },
    { type: 'pauseProcess', machine: 'b3' },
    { type: 'resumeProcess', machine: 'b3' },
  ];
  const commands = Array.from({ length: COMMAND_COUNT }, (_, i) => ({
    atUs: 25_000_000 + i * 2_800_000,
    command: kinds[i % kinds.length] ?? { type: 'listTopics' as const },
  }));
  return {
    scenario: firstLook,
    seed: 1,
    script: 'replaced',
    commands,
    momentUs: TARGET_TIME_US,
    engineVersion: null,
    traceHash: null,
    branch: null,
    look: {},
  };
}

function replay({ scenario, seed, commands, momentUs }: SharedRun): void {
  const world = newWorld(scenario, seed, { codecs });
  const checker = newChecker(world);
  const sink = { trace: (record: Parameters<typeof observe>[1]): void => observe(checker, record) };
  for (const { atUs, command } of commands) {
    runUntil(world, atUs, sink);
    issueCommand(world, command);
  }
  runUntil(world, momentUs, sink);
}
