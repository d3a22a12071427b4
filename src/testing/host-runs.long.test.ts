import { describe, expect, test } from 'vitest';
import {
  CI_HOST_SEEDS,
  describeHostDivergence,
  HOST_SEEDS,
  hostRunOf,
  playHostRun,
  type HostReport,
} from './host-runs.ts';
import { IS_SWEEP } from './sweep/seeds.ts';

const runs = HOST_SEEDS.map(hostRunOf);

describe('trace hashes are the same on every host', () => {
  test.each(['kraft', 'zookeeper'])('covers every kind of fault in %s mode', (mode) => {
    const inMode = runs.filter(({ scenario }) => scenario.cluster.mode === mode);
    const kinds = new Set(inMode.flatMap((run) => run.commands.map(({ command }) => command.type)));
    for (const kind of [
      'killProcess',
      'powerOff',
      'start',
      'stopProcess',
      'pauseProcess',
      'resumeProcess',
      'cutLink',
      'healLink',
      'slowLink',
    ] as const)
      expect(kinds).toContain(kind);
    for (const run of inMode)
      expect(
        run.commands.filter(({ command }) => command.type === 'powerOff').length,
        `power cuts of seed ${run.seed}`,
      ).toBeGreaterThan(0);
  });

  for (const run of IS_SWEEP ? runs : CI_HOST_SEEDS.map(hostRunOf)) {
    test(`seed ${run.seed}: gives equal hashes and states with random window boundaries and a checkpoint restore`, () => {
      const reference = playHostRun(run, { digests: true });
      expect(reference.taken).toBe(run.commands.length);
      expect(
        describeHostDivergence(run, reference, playHostRun(run, { digests: true, cuts: 1, restored: true })),
      ).toBeNull();
    });
  }

  test('reports a divergence with its seed, machine and first sync point', () => {
    const run = hostRunOf(2);
    const reference = playHostRun(run);
    const marks = reference.marks.map((mark, i) =>
      i < 3 ? mark : { ...mark, lanes: mark.lanes.map((lanes, rank) => (rank === 4 ? { a: 0, b: 0 } : lanes)) },
    );
    const spoilt: HostReport = { ...reference, marks };
    expect(describeHostDivergence(run, reference, spoilt)).toBe('seed 2: b2 differs first, at the mark 16 s');
  });
});
