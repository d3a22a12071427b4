import assert from 'node:assert/strict';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { run } from './client.ts';
import type { Check } from './feature-checks.ts';
import { highwater } from './highwater-process.ts';
import { EXAMPLES, type Installed } from './install.ts';

const WRITE_NUMBERS = fileURLToPath(new URL('write_numbers.py', import.meta.url));

/** Returns the checks of programs that run under `serve --run`. `folder` takes their recordings. */
export function applicationChecks({ python, kcat }: Installed, mode: string, folder: string): Check[] {
  const prints =
    (expected: RegExp, command: string, ...options: string[]) =>
    async (): Promise<void> =>
      assert.match(
        await run(highwater('serve', '--mode', mode, '--port', '0', '--no-open', ...options, '--run', command)),
        expected,
      );
  const junit = (name: string): Check[1] =>
    prints(
      /Tests run: 1, Failures: 0, Errors: 0, Skipped: 0/,
      `mvn -B -f "${join(EXAMPLES, 'java')}" test -Dtest=${name} -DargLine=-XX:TieredStopAtLevel=1`,
    );

  async function checkChaos(): Promise<void> {
    const record = join(folder, `${mode}-chaos.jsonl`);
    const client = `${kcat} -b $KAFKA_BOOTSTRAP_SERVERS -t orders -q`;
    // Debian's kcat ignores leader epochs, so stale metadata from a paused leader can end its producer.
    const write = `"${python}" "${WRITE_NUMBERS}"`;
    await prints(
      /^ *100000$/m,
      `${write} && ${client} -C -E -e | wc -l`,
      '--topic',
      'orders:3',
      '--chaos',
      '1',
      '--record',
      record,
    )();
    assert.match(await run(highwater('run', record, '--trace')), /IsrExpanded[^]*The trace hash matches the recording/);
  }

  return [
    [
      'python: examples/orders.py runs under serve --run',
      prints(/Read all 100 orders/, `"${python}" "${join(EXAMPLES, 'orders.py')}"`),
    ],
    [
      'pytest: the example kills a leader',
      prints(/1 passed/, `"${python}" -B -m pytest -p no:cacheprovider "${join(EXAMPLES, 'test_failover.py')}"`),
    ],
    ['JUnit: the example kills a leader', junit('FailoverTest')],
    ['Kafka Streams: counts exactly once through a leader kill', junit('StreamsTest')],
    ['python and kcat: each record arrives once under --chaos, and the recording replays', checkChaos],
  ];
}
