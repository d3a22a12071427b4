import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DEFAULT_SETTINGS, newClusterScenario } from '../src/scenario/built-in/new-cluster.ts';
import { timeMs, type Measurement } from './measure.ts';

/** Times the built command on six brokers in three zones, with Kafka's timing. */
export function measureDrill(): readonly Measurement[] {
  execFileSync(process.execPath, ['scripts/build-package.mjs'], { stdio: 'inherit' });
  const folder = mkdtempSync(join(tmpdir(), 'highwater-drill-'));
  const secondsWith = (partitions: number): number => {
    const settings = { ...DEFAULT_SETTINGS, brokers: 6, zones: 'threeZones', partitions } as const;
    const scenario = newClusterScenario(settings, { title: 'Drill', note: '' });
    const path = join(folder, 'cluster.json');
    writeFileSync(path, JSON.stringify({ ...scenario, cluster: { ...scenario.cluster, timing: 'kafka' } }));
    return timeMs(() => execFileSync(process.execPath, ['lib/cli/highwater.js', 'drill', path, '--jobs', '2'])) / 1000;
  };
  try {
    const [small, large] = [secondsWith(100), secondsWith(1000)];
    return [
      { name: 'A drill with 100 partitions', value: small, unit: 's' },
      { name: 'The same with 1,000', value: large / small, unit: 'times as long' },
    ];
  } finally {
    rmSync(folder, { recursive: true });
  }
}
