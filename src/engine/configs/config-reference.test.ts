import { expect, test } from 'vitest';
import { LISTENER_CONFIGS } from '../networks/listeners.ts';
import { supportedConfigs } from './supported-configs.ts';

const INTRODUCTION = `# Configs that have an effect

Highwater validates and describes all of Kafka's configs, but only these change what a run does.
This page is generated from \`src/engine/configs/supported-configs.ts\` and \`src/engine/networks/listeners.ts\`.`;

const LISTENERS = `## Configs of a broker in a network

In a cluster with a \`network\`, these have an effect in the broker's entry there.

${LISTENER_CONFIGS.map((name) => `- \`${name}\``).join('\n')}`;

test('docs/reference/configs.md lists the supported configs (npm run update rewrites it)', async () => {
  const sections = (['topic', 'broker', 'producer', 'consumer'] as const).map((owner) => {
    const kraft = supportedConfigs(owner, '4.4');
    const zooKeeper = supportedConfigs(owner, '3.9');
    const lines = [...new Set([...kraft, ...zooKeeper])].sort().map((name) => {
      if (kraft.includes(name) && zooKeeper.includes(name)) return `- \`${name}\``;
      return `- \`${name}\` (${kraft.includes(name) ? 'KRaft' : 'ZooKeeper'} mode only)`;
    });
    return `## Configs of a ${owner}\n\n${lines.join('\n')}`;
  });
  await expect(`${[INTRODUCTION, ...sections, LISTENERS].join('\n\n')}\n`).toMatchFileSnapshot(
    '../../../docs/reference/configs.md',
  );
});
