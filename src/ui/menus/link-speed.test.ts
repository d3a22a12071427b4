import { expect, test } from 'vitest';
import { fixtureView } from '../../testing/fixtures/fixture-view.ts';
import { restoreLinkCommand } from '../../projection/configs/link-speed.ts';

test.each([
  ['classroom', 'zk1', 'zk2', 120],
  ['classroom', 'b1', 'zk2', 160],
  ['classroom', 'b1', 'b2', 300],
  ['classroom', 'producer-1', 'b2', 350],
  ['kafka', 'b1', 'b2', 0.5],
] as const)('in %s timing, restores the link from %s to %s to %d ms', (timing, from, to, latencyMs) => {
  const view = fixtureView('failover', 0);
  expect(restoreLinkCommand({ ...view, run: { ...view.run, timing } }, { from, to })).toEqual({
    type: 'slowLink',
    from,
    to,
    latencyMs,
  });
});
