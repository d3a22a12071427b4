import { expect, it } from 'vitest';
import { traceHash } from '../../engine/world/world.ts';
import { clusterWithPage, connectProducer, produce } from './page.test-support.ts';

it('bounds the retained requests, and replays the window to the trace hash of the live run', async () => {
  const served = await clusterWithPage({}, { requestBytes: 100_000 });
  const producer = await connectProducer(served, 'billing');
  for (let i = 0; i < 100; i++) await produce(producer, 'x'.repeat(10_000));
  await served.cluster.describe();
  const { live } = served.window;
  expect(live.world.commands.length).toBeGreaterThan(5);
  expect(live.world.commands.length).toBeLessThan(12);
  expect(traceHash(live.replay(0, live.world.nowUs))).toBe(traceHash(served.run.world));
});
