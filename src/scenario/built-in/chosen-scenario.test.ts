import { expect, test } from 'vitest';
import { scenarioAsChosen } from './chosen-scenario.ts';
import { firstLook } from './first-look.ts';
import type { ConsumerSpec } from '../../engine/world/command-fields.ts';

test('switches all groups to the consumer protocol, including members added later', () => {
  const config: ConsumerSpec = { configs: { 'auto.offset.reset': 'earliest' }, topic: 'orders', group: 'billing' };
  const { group: _, ...alone } = config;
  const scenario = {
    ...firstLook,
    cluster: {
      ...firstLook.cluster,
      consumers: [
        { name: 'member-1', config },
        { name: 'reader', config: alone },
      ],
    },
    commands: [{ atMs: 1000, command: { type: 'addConsumer', name: 'member-2', config } as const }],
  };
  const { cluster, commands } = scenarioAsChosen(scenario, { groupProtocol: 'consumer' });
  expect(cluster.features).toEqual({ consumerGroupProtocol: true });
  expect(cluster.consumers.map((each) => each.config.configs['group.protocol'])).toEqual(['consumer', undefined]);
  expect(commands).toMatchObject([
    { command: { config: { configs: { 'group.protocol': 'consumer', 'auto.offset.reset': 'earliest' } } } },
  ]);
  expect(scenarioAsChosen(scenario, {})).toEqual(scenario);
});
