import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { expect, test } from '@playwright/test';
import manifest from '../package.json' with { type: 'json' };
import { codeBlocksOf } from '../src/testing/manual-examples.ts';
import { waitForMachines } from './page-actions.ts';

const NOT_COPIED = ['.git', 'node_modules', 'test-results'];

/** Packs the built files, installs the tarball in an empty project, and returns that project's folder. */
function installTarball(folder: string): string {
  const [clone, project] = [join(folder, 'clone'), join(folder, 'project')];
  cpSync('.', clone, { recursive: true, filter: (path) => !NOT_COPIED.includes(basename(path)) });
  // Some versions of npm run `prepare` despite --ignore-scripts, which would build everything again.
  writeFileSync(join(clone, 'package.json'), JSON.stringify({ ...manifest, scripts: {} }));
  execFileSync('npm', ['pack', '--silent', '--pack-destination', folder], { cwd: clone });
  mkdirSync(project);
  writeFileSync(join(project, 'package.json'), '{}');
  execFileSync('npm', ['install', '--silent', '--offline', join(folder, `highwater-${manifest.version}.tgz`)], {
    cwd: project,
  });
  return project;
}

/** Runs the scripts of docs/test/first-test.md in a project, and expects the output that the page shows. */
function expectFirstTestOutput(project: string): void {
  cpSync('node_modules/kafkajs', join(project, 'node_modules/kafkajs'), { recursive: true });
  const [failover = '', lostResponse = ''] = codeBlocksOf('test/first-test.md', 'js');
  const outputs = [failover, failover.replace(/.*cluster\.kill.*\n/, lostResponse)].map((script) => {
    writeFileSync(join(project, 'failover.mjs'), script);
    const output = execFileSync(process.execPath, ['failover.mjs'], {
      cwd: project,
      encoding: 'utf8',
      timeout: 60_000,
    });
    return stripVTControlCharacters(output);
  });
  expect(outputs).toEqual(codeBlocksOf('test/first-test.md', 'text'));
}

test('the installed package runs scenarios, serves the page and starts clusters, without any dependency', async ({
  page,
}) => {
  const folder = mkdtempSync(join(tmpdir(), 'highwater-package-'));
  const project = installTarball(folder);
  const command = join(project, 'node_modules/.bin/highwater');
  const run = (...args: readonly string[]) => spawnSync(command, args, { cwd: project, encoding: 'utf8' });
  const server = spawn(command, ['--port', '0', '--no-open'], { cwd: project });
  try {
    const [greeting] = (await once(server.stdout, 'data')) as [Buffer];
    const modules = readdirSync(join(project, 'node_modules')).filter((name) => !name.startsWith('.'));
    expect(modules).toEqual(['highwater']);
    const files = readdirSync(join(project, 'node_modules/highwater'), { recursive: true, encoding: 'utf8' });
    expect(files.filter((name) => /(?<!\.d)\.tsx?$|\.test\.|screenshots/.test(name))).toEqual([]);

    expect(run('--version').stdout).toBe(`${manifest.version}\n`);
    expect(run('run', 'compression-race')).toMatchObject({
      status: 0,
      stdout: expect.stringContaining('claims hold, 0 fail'),
    });
    expect(run('fly')).toMatchObject({ status: 2, stderr: expect.stringContaining("unknown command 'fly'") });

    const served = run('serve', '--port', '0', '--no-open', '--run', 'echo "to $KAFKA_BOOTSTRAP_SERVERS"; exit 7');
    expect(served).toMatchObject({
      status: 7,
      stdout: expect.stringMatching(/^bootstrap\.servers=(127\.0\.0\.1:\S+)\n[^]*\nto \1\n$/),
    });
    for (const [type, load] of [
      ['module', "import { startCluster } from 'highwater'"],
      ['commonjs', "const { startCluster } = require('highwater')"],
    ]) {
      const script = `${load}; startCluster().then((cluster) => (console.log(cluster.bootstrapServers.length), cluster.stop()))`;
      const options = { cwd: project, encoding: 'utf8', timeout: 60_000 } as const;
      expect(spawnSync(process.execPath, [`--input-type=${type}`, '-e', script], options)).toMatchObject({
        status: 0,
        stdout: expect.stringContaining('3'),
      });
    }

    expectFirstTestOutput(project);

    const address = new URL(/http:\S+/.exec(greeting.toString())?.[0] ?? '');
    expect(run('--port', address.port)).toMatchObject({ status: 2, stderr: expect.stringContaining('EADDRINUSE') });
    await page.goto(address.href);
    await waitForMachines(page);
    await expect(page.getByRole('button', { name: 'Kill the leader' })).toBeVisible();
    await page.goto(`${address.href}help`);
    await page.getByRole('main').getByRole('link', { name: 'Your first test' }).click();
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Your first test');
  } finally {
    server.kill();
    rmSync(folder, { recursive: true });
  }
});
