import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runCli } from '../cli/cli.ts';
import { runnerOf } from '../engine/world/world-state.ts';
import { temporaryPath } from '../testing/temporary-path.ts';
import { clusterWithPage } from './control/page.test-support.ts';
import { MODES } from './kafkajs.test-support.ts';

test('a start that fails leaves an earlier recording as it was', async () => {
  const { port } = new URL((await clusterWithPage()).origin);
  const record = temporaryPath('run.jsonl');
  writeFileSync(record, 'earlier');
  for (const [option, reason] of [
    [`--page-port=${port}`, 'the port is in use'],
    ['--topic=orders:1:9', 'cannot create a topic'],
  ] as const) {
    let text = '';
    const print = (line: string): void => void (text += line);
    await runCli(['serve', '--json', '--port=0', '--record', record, option], { out: print, err: print });
    expect(text).toContain(reason);
    expect(readFileSync(record, 'utf8')).toBe('earlier');
  }
});

test.each(MODES)('restart brings a server back from every state (%s)', async (mode) => {
  const { cluster, run } = await clusterWithPage({ mode, controllers: 3 });
  // The run skips ahead, so that the test does not wait for sessions to expire.
  const skip = (durationUs: number): void => run.runTo(run.world.nowUs + durationUs);
  const timer = setInterval(() => {
    skip(20_000);
    run.wake();
  }, 1);
  run.subscribe({ stopped: () => clearInterval(timer) });
  for (const machine of ['b2', mode === 'kraft' ? 'c101' : 'zk1']) {
    const preparations: Record<string, () => unknown> = {
      paused: () => cluster.pause(machine),
      pausedBeyondSession: () => cluster.pause(machine).then(() => skip(5_000_000)),
      killed: () => cluster.kill(machine),
      poweredOff: () => cluster.powerOff(machine),
      stopped: () => cluster.shutdown(machine),
      stopping: () => run.issue({ type: 'stopProcess', machine }),
      starting: () => cluster.kill(machine).then(() => run.issue({ type: 'start', machine })),
    };
    const slot = () => runnerOf(run.world, machine)?.state.process;
    for (const [state, prepare] of Object.entries(preparations))
      for (const callCount of [1, 2]) {
        const before = slot()?.incarnation;
        await prepare();
        await Promise.all(Array.from({ length: callCount }, () => cluster.restart(machine, { timeoutMs: 20_000 })));
        expect({ machine, state, status: slot()?.status }).toEqual({ machine, state, status: 'running' });
        expect(slot()?.incarnation).not.toBe(before);
      }
  }
  expect(await cluster.violations()).toEqual([]);
});
