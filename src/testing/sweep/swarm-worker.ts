import { playSwarmSeed } from '../../simulation/swarm.ts';
import { kindOfDetail } from './report.ts';
import type { SeedResult } from './seed-pool.ts';

process.on('message', (seed: number) => process.send?.(play(seed)));

function play(seed: number): SeedResult {
  const { failure, exemptions, player } = playSwarmSeed(seed, null, {
    needsHardware: process.argv.includes('--hardware'),
  });
  const hasQuotas = player.world.commands.some(({ command }) => command.type === 'alterClientQuotas');
  const { mode, hardware } = player.world.scenario.cluster;
  return {
    labels: [
      `mode ${mode}`,
      ...(hardware === undefined ? [] : ['with hardware']),
      ...(hasQuotas ? ['with quotas'] : []),
      ...exemptions.map((name) => `exemption ${name}`),
    ],
    failure: failure && { kind: `${failure.check}: ${kindOfDetail(failure.detail)}`, detail: failure.detail },
  };
}
