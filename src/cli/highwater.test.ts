import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';

const PROGRAM = fileURLToPath(new URL('highwater.ts', import.meta.url));

/** Runs the CLI in a child process, as `npm run -s highwater --` does. */
function highwater(...args: readonly string[]): { status: number | null; out: string; err: string } {
  const { status, stdout, stderr } = spawnSync(process.execPath, ['--import', 'tsx', PROGRAM, ...args], {
    encoding: 'utf8',
    timeout: 60_000,
  });
  return { status, out: stdout, err: stderr };
}

describe('the CLI as a process', () => {
  test('prints a built-in scenario to stdout and exits with 0', () => {
    const { status, out, err } = highwater('run', 'min-isr-refusal');
    expect({ status, err }).toEqual({ status: 0, err: '' });
    expect(out).toContain('NOT_ENOUGH_REPLICAS');
    expect(out).toMatch(/trace hash [0-9a-f]{16} .*\n\d+ claims hold, 0 fail\n$/);
  });

  test('runs piped lines in the shell without a prompt, and exits with 2 if the last one is rejected', () => {
    const { status, stdout, stderr } = spawnSync(
      process.execPath,
      ['--import', 'tsx', PROGRAM, 'shell', 'first-look'],
      {
        encoding: 'utf8',
        input: '\u{FEFF}$ bin/kafka-topics.sh --list\r\nkcat -L\r\n',
        timeout: 60_000,
      },
    );
    expect({ status, stdout }).toEqual({ status: 2, stdout: 'orders\n' });
    expect(stderr).toMatch(/^kcat: command not found/);
  });

  test('opens the shell in the chosen mode', () => {
    const { stdout } = spawnSync(process.execPath, ['--import', 'tsx', PROGRAM, 'shell', '--mode', 'kraft'], {
      encoding: 'utf8',
      input: 'kafka-metadata-quorum.sh describe --status\n',
      timeout: 60_000,
    });
    expect(stdout).toMatch(/LeaderId: +10\d/);
  });

  test('reads a piped script that was saved as UTF-16', () => {
    const { stdout } = spawnSync(process.execPath, ['--import', 'tsx', PROGRAM, 'shell', 'first-look'], {
      input: Buffer.from('\u{FEFF}echo 주문\r\n', 'utf16le'),
      timeout: 60_000,
    });
    expect(stdout.toString()).toBe('주문\n');
  });

  test('exits with 1 if claims were not reached', () => {
    expect(highwater('run', 'first-look', '--until', '1s').status).toBe(1);
  });

  test('prints one line without a stack trace to stderr and exits with 2 on invalid usage', () => {
    const { status, out, err } = highwater('run', 'no-such-lesson');
    expect({ status, out }).toEqual({ status: 2, out: '' });
    expect(err).toMatch(/^highwater: there is no file or built-in scenario named "no-such-lesson".*\n$/);
  });
});
