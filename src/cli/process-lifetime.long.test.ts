import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { PROGRAM } from '../testing/built-command.ts';
import { temporaryPath } from '../testing/temporary-path.ts';
import { listProcesses } from './process-table.ts';
import { runCommand } from './run-command.ts';

const SERVE = '"$NODE" "$PROGRAM" serve --port 0 --brokers 1 --json';
const ENVIRONMENT = { ...process.env, NODE: process.execPath, PROGRAM, SHELL: '/bin/sh' };
const WAIT = { timeout: 30_000, interval: 20 };
/** This application cleans up slowly after a signal, and needs the cluster for that. */
const APPLICATION = `
  const { NOTES, HIGHWATER_URL, HIGHWATER_TOKEN } = process.env;
  const note = (text) => require('node:fs').appendFileSync(NOTES, text + ' ');
  const cleanUp = async () => {
    const headers = { authorization: 'Bearer ' + HIGHWATER_TOKEN };
    note((await fetch(HIGHWATER_URL + '/api/describe', { method: 'POST', headers, body: '{}' })).status);
    process.exit(3);
  };
  for (const name of ['SIGINT', 'SIGTERM']) process.on(name, () => (note(name), setTimeout(cleanUp, 200)));
  setTimeout(() => process.exit(4), 60_000);
  note(process.env.SERVER + ' ' + process.pid);`;
/** Loaded into the server, this module notes the pid of the command's shell and kills the server before it can go on. */
const KILL_AFTER_SPAWN = `
  const { prototype } = require('node:child_process').ChildProcess;
  const { spawn } = prototype;
  prototype.spawn = function (options) {
    const result = spawn.call(this, options);
    if (!options.shell) return result;
    require('node:fs').writeFileSync(process.env.NOTES, this.pid + ' started');
    process.kill(process.pid, 'SIGKILL');
  };`;

const isAlive = (pid: number): boolean => listProcesses().some((row) => row.pid === pid);

/** Runs a shell line, in a pseudo-terminal if the launcher is `script`. */
function start(line: string, variables: Record<string, string> = {}, launcher = 'sh') {
  const args = launcher === 'script' ? ['-qec', line, '/dev/null'] : ['-c', line];
  const child = spawn(launcher, args, { env: { ...ENVIRONMENT, ...variables }, detached: true });
  onTestFinished(() => void child.kill('SIGKILL'));
  return { child, status: once(child, 'exit').then(([code]) => code as number | null) };
}

async function serveApplication({ launcher = 'sh', line = `exec ${SERVE} --run "$RUN"`, prefix = '' }) {
  const NOTES = temporaryPath('notes');
  const RUN = `export SERVER=$PPID; ${prefix} "$NODE" -e "$APPLICATION"; exit $?`;
  const started = start(line, { NOTES, APPLICATION, RUN }, launcher);
  const notes = (): string[] => readFileSync(NOTES, 'utf8').trim().split(' ');
  await vi.waitFor(() => expect(notes()).toHaveLength(2), WAIT);
  return { ...started, server: Number(notes()[0]), application: Number(notes()[1]), events: () => notes().slice(2) };
}

// The options of `script` and /dev/full are those of Linux.
describe.runIf(process.platform === 'linux')('the lifetime of processes', () => {
  describe.each([
    ['without', 'sh'],
    ['with', 'script'],
  ])('%s a terminal', (_, launcher) => {
    test.each([
      ['the server', 1],
      ["the server's group", -1],
    ])('SIGTERM to %s leaves the cluster running until the application has cleaned up', async (_target, sign) => {
      const { server, status, events } = await serveApplication({ launcher });
      process.kill(sign * server, 'SIGTERM');
      expect([await status, ...events()]).toEqual([143, 'SIGTERM', '200']);
    });

    test('Ctrl+C reaches an application that has replaced its shell once', async () => {
      const { server, status, events } = await serveApplication({ launcher, prefix: 'exec' });
      process.kill(-server, 'SIGINT');
      expect([await status, ...events()]).toEqual([3, 'SIGINT', '200']);
    });

    test('the application does not outlive a killed server', async () => {
      const { server, application } = await serveApplication({ launcher, line: `${SERVE} --run "$RUN"; cat` });
      process.kill(server, 'SIGKILL');
      await vi.waitFor(() => expect(isAlive(application)).toBe(false), WAIT);
    });

    test('the command does not outlive a server that is killed just as it starts the command', async () => {
      const [NOTES, PRELOAD] = [temporaryPath('notes'), temporaryPath('preload.cjs')];
      writeFileSync(PRELOAD, KILL_AFTER_SPAWN);
      const line = '"$NODE" --require "$PRELOAD" "$PROGRAM" serve --port 0 --brokers 1 --run "sleep 60"; cat';
      start(line, { NOTES, PRELOAD }, launcher);
      await vi.waitFor(() => expect(readFileSync(NOTES, 'utf8')).toMatch(/^\d+ started$/), WAIT);
      const shell = Number.parseInt(readFileSync(NOTES, 'utf8'));
      await vi.waitFor(() => expect(isAlive(shell)).toBe(false), WAIT);
    });
  });

  test('--exit-on-stdin-close terminates the application', async () => {
    const { child, status, events } = await serveApplication({
      line: `exec ${SERVE} --exit-on-stdin-close --run "$RUN"`,
    });
    child.stdin.end();
    expect([await status, ...events()]).toEqual([143, 'SIGTERM', '200']);
  });

  test("the end of npm's shell terminates the application and the server", async () => {
    const line = `npm_lifecycle_script="'highwater'" ${SERVE} --run "$RUN"; exit`;
    const { child, server, events } = await serveApplication({ line });
    child.kill('SIGTERM');
    await vi.waitFor(() => expect(isAlive(server)).toBe(false), WAIT);
    expect(events()).toEqual(['SIGTERM', '200']);
  });

  test.each([
    [`${SERVE} --config no.such=1 --run '"$NODE" "$PROGRAM" ctl describe > /dev/null && exit 7'`, 7],
    [`${SERVE} --exit-on-stdin-close < /dev/null`, 0],
    ['"$NODE" "$PROGRAM" run no-such-scenario', 2],
    ['while echo echo a; do sleep 0.1; done | "$NODE" "$PROGRAM" shell', 1],
    ['"$NODE" "$PROGRAM" --help > /dev/full', 1],
  ])('with closed outputs, %s exits with %i', async (line, expected) => {
    const { child, status } = start(line);
    child.stdout.destroy();
    child.stderr.destroy();
    expect(await status).toBe(expected);
  });

  test('the status of a killed command resolves once its orphans and its other sessions are gone', async () => {
    const PIDS = temporaryPath('pids');
    writeFileSync(PIDS, '');
    const line = '(sleep 60 & echo $! >> "$PIDS"); setsid sleep 60 & echo $! >> "$PIDS"; wait';
    const children = () => listProcesses().flatMap(({ pid, parent }) => (parent === process.pid ? pid : []));
    const before = children();
    const command = runCommand(line, { PIDS }, expect.unreachable);
    const pids = (): number[] => readFileSync(PIDS, 'utf8').trim().split('\n').map(Number);
    await vi.waitFor(() => expect(pids().filter(isAlive)).toHaveLength(2), WAIT);
    command.signal('SIGKILL');
    expect(await command.status).toBe(137);
    expect(pids().filter(isAlive)).toEqual([]);
    expect(before).toEqual(expect.arrayContaining(children()));
  });
});
