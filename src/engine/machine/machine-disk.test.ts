import {
  command,
  resetPrograms,
  newNet,
  programs,
  run,
  receivedInputs,
  type Effect,
  type Net,
} from './machine.test-support.ts';
import { beforeEach, describe, expect, test } from 'vitest';
import { readFile } from '../kernel/files.ts';
import { nextEventUs, type Runner } from './runner.ts';

beforeEach(resetPrograms);

describe('disk', () => {
  const bytes = (...values: number[]): Uint8Array => Uint8Array.from(values);
  const files = (net: Net): string[] =>
    ['log', 'checkpoint', 'checkpoint.tmp'].map(
      (path) => `${path}:${[...(readFile((net.runners[0] as Runner).state.disk.cache, path) ?? ['none'])].join('')}`,
    );

  test('keeps the page cache on SIGKILL, but only flushed data and a prefix of the rest on a power cut', () => {
    programs.set('a', (input) =>
      input.type === 'init'
        ? [
            { type: 'append', path: 'log', bytes: bytes(1, 2) },
            { type: 'flush', owner: 'me', operation: 7, path: 'log' },
            { type: 'setTimer', owner: 'me', name: 'more', atUs: 100_000 },
          ]
        : input.type === 'timer'
          ? [{ type: 'append', path: 'log', bytes: bytes(3, 4) }]
          : [],
    );
    const net = newNet();
    run(net, 200_000);
    expect(receivedInputs(net, 0)).toEqual(['init', 'diskDone 7', 'timer more']);
    command(net, 0, { type: 'kill' }, 200_000);
    run(net, 300_000);
    expect(files(net)[0]).toBe('log:1234');
    command(net, 0, { type: 'powerOff', exactDevice: null, torn: false }, 300_000);
    run(net, 400_000);
    expect(files(net)[0]).toMatch(/^log:12(34?)?$/);
    const exact = newNet();
    run(exact, 200_000);
    command(
      exact,
      0,
      { type: 'powerOff', exactDevice: (exact.runners[0] as Runner).state.disk.flushSequence, torn: false },
      300_000,
    );
    run(exact, 400_000);
    expect(files(exact)[0]).toBe('log:12');
  });

  test('keeps a checkpoint written by tmp, flush and rename atomic across a power cut at any time', () => {
    const replaceCheckpoint = (value: number): Effect[] => [
      { type: 'replace', path: 'checkpoint.tmp', bytes: bytes(value, value, value) },
      { type: 'flush', owner: 'me', operation: value, path: 'checkpoint.tmp' },
      { type: 'rename', from: 'checkpoint.tmp', to: 'checkpoint' },
      { type: 'setTimer', owner: 'me', name: 'next', atUs: 0 },
    ];
    const seen = new Set<string>();
    for (let cutUs = 1500; cutUs < 30_000; cutUs += 137) {
      let value = 0;
      programs.set('a', (input, context) =>
        input.type === 'init' || input.type === 'timer'
          ? replaceCheckpoint(++value).map((effect) =>
              effect.type === 'setTimer' ? { ...effect, atUs: context.nowUs + 3000 } : effect,
            )
          : [],
      );
      const net = newNet();
      command(net, 0, { type: 'powerOff', exactDevice: null, torn: false }, cutUs);
      run(net, cutUs + 1000);
      const left = files(net)[1] ?? '';
      expect(left).toMatch(/^checkpoint:(none|(\d)\2\2|101010)$/);
      seen.add(left);
    }
    expect(seen.size).toBeGreaterThan(4);
  });

  test('makes a truncation durable with the next fsync of any file', () => {
    for (let cutUs = 50_500; cutUs < 53_000; cutUs += 211) {
      programs.set('a', (input) =>
        input.type === 'init'
          ? [
              { type: 'append', path: 'log', bytes: bytes(1, 2, 3) },
              { type: 'flush', owner: 'me', operation: 1, path: 'log' },
              { type: 'setTimer', owner: 'me', name: 'cut', atUs: 50_000 },
            ]
          : input.type === 'timer'
            ? [
                { type: 'resize', path: 'log', sizeBytes: 1 },
                { type: 'replace', path: 'checkpoint.tmp', bytes: bytes(7) },
                { type: 'flush', owner: 'me', operation: 2, path: 'checkpoint.tmp' },
                { type: 'rename', from: 'checkpoint.tmp', to: 'checkpoint' },
              ]
            : [],
      );
      const net = newNet();
      command(net, 0, { type: 'powerOff', exactDevice: null, torn: false }, cutUs);
      run(net, cutUs + 1000);
      const [log, checkpoint] = files(net);
      if (checkpoint === 'checkpoint:7') expect(log).toBe('log:1');
      else expect(['log:1', 'log:123']).toContain(log);
    }
  });

  test('writes dirty files back after they expire and then goes idle', () => {
    programs.set('a', (input) => (input.type === 'init' ? [{ type: 'append', path: 'log', bytes: bytes(5, 6) }] : []));
    const net = newNet();
    run(net, 2_900_000);
    expect(readFile((net.runners[0] as Runner).state.disk.device, 'log')).toEqual(bytes());
    run(net, 5_000_000);
    expect(readFile((net.runners[0] as Runner).state.disk.device, 'log')).toEqual(bytes(5, 6));
    expect(nextEventUs(net.runners[0] as Runner)).toBe(Infinity);
  });
});
