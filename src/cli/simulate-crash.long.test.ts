import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import { runCli } from './cli.ts';

const planted = vi.hoisted(() => ({ event: '' }));

// The engine throws when it emits the planted type of event.
vi.mock(import('../engine/world/world.ts'), async (importOriginal) => {
  const original = await importOriginal();
  const runUntil: typeof original.runUntil = (world, untilUs, sink, cut) =>
    original.runUntil(
      world,
      untilUs,
      {
        ...sink,
        trace: (record) => {
          if (record.event.type === planted.event) throw new Error('planted assertion');
          sink?.trace?.(record);
        },
      },
      cut,
    );
  return { ...original, runUntil };
});

const folder = mkdtempSync(join(tmpdir(), 'highwater-crash-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

test.each([
  ['during a schedule', 'PoweredOff'],
  ['while the cluster boots', 'TopicCreated'],
])(
  'an exception %s is an engine bug with a scenario that reproduces it, and --keep-going continues',
  async (_, event) => {
    planted.event = event;
    const saved = join(folder, `${event}.json`);
    const [out, err]: [string[], string[]] = [[], []];
    const io = { out: (line: string) => out.push(line), err: (line: string) => err.push(line) };
    const options = ['--faults', 'power', '--seeds', '1..2', '--keep-going', '--json', '--jobs', '1', '--out', saved];
    expect(await runCli(['simulate', 'default-cluster', ...options], io)).toBe(1);
    expect(JSON.parse(out.join('\n'))).toMatchObject({
      failedSeeds: [1, 2],
      violation: {
        check: 'crash',
        detail: 'planted assertion',
        verdict: 'engine-bug',
        link: expect.stringMatching(/^http/),
      },
    });
    expect(await runCli(['run', saved], io)).toBe(1);
    expect(err.at(-1)).toContain('internal error in the engine: planted assertion');
  },
);
