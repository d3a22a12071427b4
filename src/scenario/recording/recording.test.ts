import { describe, expect, test } from 'vitest';
import { required } from '../../engine/kernel/assert.ts';
import { builtInScenarios } from '../built-in/built-in-scenarios.ts';
import { parseRecording } from './parse-recording.ts';
import { isRecording, MAX_RECORDING_BYTES, type Recording } from './recording.ts';

const scenario = { ...required(builtInScenarios[0], 'a scenario'), commands: [], claims: [] };
const HEADER = JSON.stringify({ highwaterRecording: 1, engineVersion: 7, scenario });
const powerOff = (atUs: number): string => JSON.stringify({ atUs, command: { type: 'powerOff', machine: 'b1' } });
const sync = (atUs: number): string => JSON.stringify({ atUs, traceHash: String(atUs).padStart(16, '0') });
const END = '{"end":"stopped"}';

function parsed(lines: readonly string[], separator = '\n'): Recording {
  const result = parseRecording(lines.join(separator));
  if (!result.ok) throw new Error(result.reason);
  return result.value;
}

describe('parseRecording', () => {
  test('returns the commands with the time and hash of the last sync point', () => {
    expect(parsed([HEADER, sync(5), powerOff(10), sync(10), END])).toMatchObject({
      end: 'stopped',
      run: { engineVersion: 7, commands: [{ atUs: 10 }], momentUs: 10, traceHash: '0000000000000010' },
    });
  });

  test('accepts Windows line ends, blank lines and a code fence', () => {
    const lines = [HEADER, powerOff(10), sync(20), END];
    expect(parsed(['```json', ...lines, '```', ''], '\r\n\r\n')).toEqual(parsed(lines));
  });

  test('opens a recording whose last line was cut off', () => {
    expect(parsed([HEADER, sync(5), powerOff(10), powerOff(20).slice(0, 30)])).toMatchObject({
      end: 'interrupted',
      run: { commands: [{ atUs: 10 }], momentUs: 5 },
    });
  });

  test('ignores a sync point that a command at the same time follows', () => {
    expect(parsed([HEADER, sync(5), sync(10), powerOff(10)]).run.momentUs).toBe(5);
  });

  test.each([
    [[''], 'the recording is empty'],
    [['{"highwaterRecording":2,"new":0}'], 'line 1: format 2 needs a newer version of Highwater'],
    [['{"highwaterRecording":1,"engineVersion":7}'], 'line 1: scenario is missing'],
    [[HEADER, '{"atUs":', END], 'line 2: invalid JSON'],
    [[HEADER, '', powerOff(10).replace('powerOff', 'off')], 'line 3: command.type there is no command named "off"'],
    [[HEADER, powerOff(10), powerOff(9)], 'line 3: atUs is 9, but an earlier line has 10'],
    [[HEADER, '{"atUs":1,"traceHash":"xyz"}'], 'line 2: traceHash must be 16 hex digits'],
    [[HEADER, END, HEADER], 'line 3: there is more text after the end of the recording'],
    [[HEADER, ' '.repeat(MAX_RECORDING_BYTES)], 'the recording is too large'],
  ])('names the line and the cause of an error (%#)', (lines, reason) => {
    expect(parseRecording(lines.join('\n'))).toMatchObject({ ok: false, reason: expect.stringContaining(reason) });
  });
});

test('isRecording tells a recording from a scenario', () => {
  expect([HEADER, JSON.stringify(scenario)].map(isRecording)).toEqual([true, false]);
});
