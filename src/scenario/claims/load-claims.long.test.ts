import { expect, test } from 'vitest';
import type { Claim } from '../../engine/world/claim.ts';
import type { Scenario, TimedCommand } from '../../engine/world/scenario.ts';
import { playScenario } from '../../runtime/in-process/play-scenario.ts';
import { loadedScenario } from '../../testing/loaded-cluster.ts';
import { parseScenario } from '../format/parse-scenario.ts';

const SPAN = { sinceMs: 10_000, atMs: 14_000 };
const SCENARIO: Scenario = {
  ...loadedScenario({
    hardware: { networkBytesPerSecond: 100_000 },
    assignment: [[1]],
    cluster: { consumers: [{ name: 'c', config: { topic: 'orders', configs: {} } }] },
  }),
  untilMs: SPAN.atMs,
};

function verdicts(claims: readonly Claim[], commands: readonly TimedCommand[] = []): readonly unknown[] {
  return playScenario({ ...SCENARIO, claims, commands }).claims.map(({ verdict }) => verdict?.holds);
}

test('a claim about the bottleneck holds only for the right resource on exactly the right machines', () => {
  const claim = { type: 'bottleneck', ...SPAN } as const;
  expect(
    verdicts([
      { ...claim, is: 'networkIn', machines: ['b1'] },
      { ...claim, is: 'network' },
      { ...claim, is: 'networkIn', machines: ['b1', 'b2'] },
      { ...claim, is: 'disk' },
    ]),
  ).toEqual([true, true, false, false]);
});

test('a claim that there is no bottleneck fails if an overloaded producer restarted, and so was not measured', () => {
  const restart: TimedCommand[] = [
    { atMs: 11_000, command: { type: 'killProcess', machine: 'p' } },
    { atMs: 11_100, command: { type: 'start', machine: 'p' } },
  ];
  expect(verdicts([{ type: 'bottleneck', ...SPAN, is: 'none' }], restart)).toEqual([false]);
});

test('a throughput of zero is not unchanged', () => {
  const kill: TimedCommand = { atMs: 1, command: { type: 'killProcess', machine: 'p' } };
  expect(verdicts([{ type: 'throughput', ...SPAN, fromMs: 6000, is: 'unchanged' }], [kill])).toEqual([false]);
});

test.each<[Claim, object, string]>([
  [{ type: 'bottleneck', ...SPAN, is: 'none' }, { hardware: {} }, 'claims[0].type'],
  [{ type: 'bottleneck', ...SPAN, is: 'disk', machines: ['b9'] }, {}, 'claims[0].machines'],
  [{ type: 'throughput', ...SPAN, fromMs: 9000, is: 'higher' }, {}, 'claims[0].fromMs'],
])('the parser rejects %j with %j', (claim, cluster, path) => {
  const parsed = parseScenario({ ...SCENARIO, cluster: { ...SCENARIO.cluster, ...cluster }, claims: [claim] });
  expect(JSON.stringify(parsed)).toContain(`"path":"${path}"`);
});
