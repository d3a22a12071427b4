import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import manifest from '../../../package.json' with { type: 'json' };
import { run } from './client.ts';
import type { Check } from './feature-checks.ts';

const ROOT = fileURLToPath(new URL('../../../', import.meta.url));
const JEST = 'jest@30.5.2';

const MODULES = {
  assert: 'node:assert/strict',
  '{ execFileSync }': 'node:child_process',
  '{ ClusterError, startCluster }': 'highwater',
};
const IMPORTS = Object.entries(MODULES)
  .map(([names, from]) => `import ${names} from '${from}';`)
  .join('');
const REQUIRES = Object.entries(MODULES)
  .map(([names, from]) => `const ${names} = require('${from}');`)
  .join('');

/** For each runner: its test file, that file's imports, how it fakes the timers and the date, and its arguments for Node. */
const RUNNERS = {
  Vitest: {
    file: 'vitest.test.mjs',
    head: `${IMPORTS} import { test, vi } from 'vitest';`,
    fake: 'vi.useFakeTimers',
    args: ['node_modules/vitest/vitest.mjs', 'run', '--testTimeout=60000'],
  },
  Jest: {
    file: 'jest.test.js',
    head: REQUIRES,
    fake: 'jest.useFakeTimers',
    args: ['node_modules/jest/bin/jest.js', '--testTimeout=60000'],
  },
  'node:test': {
    file: 'node.test.mjs',
    head: `${IMPORTS} import { test, mock } from 'node:test';`,
    fake: 'mock.timers.enable',
    args: ['--test'],
  },
};

const testWith = (fake: string): string => `
test('a failover with fake timers and a blocked thread', async () => {
  ${fake}({ now: Date.UTC(2020, 0) });
  const cluster = await startCluster({ topics: [{ name: 'orders' }] });
  try {
    const leader = await cluster.leaderOf('orders', 0);
    await cluster.kill(leader);
    execFileSync('kcat', ['-P', '-q', '-t', 'orders', '-b', cluster.bootstrapServers.join()], { input: 'a' });
    assert.notEqual(await cluster.leaderOf('orders', 0), leader);
    assert.deepEqual((await cluster.readRecords('orders', 0)).map(({ value }) => value), [Buffer.from('a')]);
    await assert.rejects(cluster.waitFor(() => false, { timeoutMs: 10 }), ClusterError);
    await assert.rejects(
      async () => await cluster.kill(99),
      ({ stack }) => stack.split('\\n').slice(0, 4).join().includes('.test.') && !stack.includes('cluster-worker'),
    );
  } finally {
    await cluster.stop();
  }
});
`;

/** Returns the checks of the packed package under each test runner, which are installed in `folder`. */
export function testRunnerChecks(folder: string): Check[] {
  const project = join(folder, 'project');
  return Object.entries(RUNNERS).map(([name, { file, head, fake, args }]) => [
    `${name}: startCluster ignores fake timers and a blocked thread`,
    async () => {
      if (!existsSync(project)) install(project);
      writeFileSync(join(project, file), head + testWith(fake));
      await run([process.execPath, ...args, file], '', project);
    },
  ]);
}

function install(project: string): void {
  mkdirSync(project);
  writeFileSync(join(project, 'package.json'), '{}');
  execFileSync('npm', ['pack', '--silent', '--pack-destination', project], { cwd: ROOT });
  const packages = [`./highwater-${manifest.version}.tgz`, JEST, `vitest@${manifest.devDependencies.vitest}`];
  execFileSync('npm', ['install', '--loglevel=error', '--prefer-offline', '--no-audit', ...packages], { cwd: project });
}
