import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { highwater } from '../testing/built-command.ts';

describe('the CLI as a process', () => {
  test('prints a built-in scenario to stdout and exits with 0', () => {
    const { status, out, err } = highwater(['run', 'min-isr-refusal']);
    expect({ status, err }).toEqual({ status: 0, err: '' });
    expect(out).toContain('NOT_ENOUGH_REPLICAS');
    expect(out).toMatch(/trace hash [0-9a-f]{16} .*\n\d+ claims hold, 0 fail\n$/);
  });

  test('runs a lab on config files without adding a topic, a producer or a consumer', () => {
    const lab = 'src/testing/cases/labs/lab-cluster';
    const { out } = highwater(['shell', `${lab}/compose.yml`], readFileSync(`${lab}/lab.sh`, 'utf8'));
    expect(out).toMatch(/^hello\nProcessed a total of 1 messages\ngreetings:0:1\nconsole-consumer-\d+\n$/);
    const withoutTopic = 'src/testing/cases/drill/assumed-topic.yml';
    expect(highwater(['shell', withoutTopic], 'kafka-topics --list\necho end\n').out).toBe('end\n');
  });

  test('runs piped lines in the shell without a prompt, and exits with 2 if the last one is rejected', () => {
    const { status, out, err } = highwater(['shell', 'first-look'], '\u{FEFF}$ bin/kafka-topics.sh --list\r\njq .\r\n');
    expect({ status, out }).toEqual({ status: 2, out: 'orders\n' });
    expect(err).toMatch(/^jq: command not found/);
  });

  test('opens the shell in the chosen mode', () => {
    const { out } = highwater(['shell', '--mode', 'kraft'], 'kafka-metadata-quorum.sh describe --status\n');
    expect(out).toMatch(/LeaderId: +10\d/);
  });

  test('reads a piped script that was saved as UTF-16', () => {
    const { out } = highwater(['shell', 'first-look'], Buffer.from('\u{FEFF}echo 주문\r\n', 'utf16le'));
    expect(out).toBe('주문\n');
  });

  test('exits with 1 if claims were not reached', () => {
    expect(highwater(['run', 'first-look', '--until', '1s']).status).toBe(1);
  });

  test('prints one line without a stack trace to stderr and exits with 2 on invalid usage', () => {
    const { status, out, err } = highwater(['run', 'no-such-lesson']);
    expect({ status, out }).toEqual({ status: 2, out: '' });
    expect(err).toMatch(/^highwater: there is no file or built-in scenario named "no-such-lesson".*\n$/);
  });

  test('reports the same violation from worker processes as from one process', () => {
    const args = ['simulate', 'acks1-loses-data', '--guarantee', 'no-loss', '--no-shrink', '--json', '--jobs'];
    const { violation } = JSON.parse(highwater([...args, '1']).out) as { violation: { seed: number } };
    const forked = highwater([...args, '2']);
    expect(violation.seed).toBeGreaterThan(0);
    expect(forked.status).toBe(1);
    expect(JSON.parse(forked.out)).toMatchObject({ violation });
  });
});
