import { expect, test } from 'vitest';
import { createPrng } from './prng.ts';
import { replicatedCluster } from './replicated-cluster.test-support.ts';
import { expendableServers, hasFailedOver, TOLERATED_KINDS, toleratedFault } from './tolerated-faults.ts';

test.each(['kraft', 'zookeeper'] as const)('%s mode tolerates one of three brokers and one of three voters', (mode) => {
  const run = replicatedCluster({ mode });
  const { world } = run.player;
  const prng = createPrng(1, 'test');
  for (const count of [6, 3]) {
    expect(expendableServers(world)).toHaveLength(count);
    const { commands = [], machine = '' } = toleratedFault(world, prng, TOLERATED_KINDS) ?? {};
    for (const command of commands) run.issue(command);
    run.until(() => hasFailedOver(world, machine) && !expendableServers(world).includes(machine));
    run.next('RecordsAcknowledged');
  }
  expect(toleratedFault(world, prng)).toBeNull();
});
