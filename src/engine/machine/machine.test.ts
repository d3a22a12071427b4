import {
  command,
  connect,
  data,
  resetPrograms,
  helloPrograms,
  LINK,
  listen,
  newNet,
  programs,
  run,
  receivedInputs,
  receivedWithTimes,
  type Effect,
  type Net,
  type Program,
} from './machine.test-support.ts';
import { beforeEach, describe, expect, test } from 'vitest';
import type { LinkSettings } from './contract.ts';
import { digestOf } from '../../testing/world-digest.ts';
import { acceptEvent, checkpointRunner, restoreRunner, type Runner } from './runner.ts';

beforeEach(resetPrograms);

describe('connections', () => {
  test('delivers a handshake, a message and a reply in order, each after the link latency', () => {
    helloPrograms();
    const net = newNet();
    run(net, 1_000_000);
    expect(receivedInputs(net, 0)).toEqual(['init', 'timer go', 'connected', 'received welcome']);
    expect(receivedInputs(net, 1)).toEqual(['init', 'accepted', 'received hello']);
    const [, , connected, welcome] = receivedWithTimes(net, 0);
    expect(connected?.atUs).toBeGreaterThanOrEqual(7000);
    expect(connected?.atUs).toBeLessThan(7700);
    expect((welcome?.atUs ?? 0) - (connected?.atUs ?? 0)).toBeGreaterThanOrEqual(2000);
  });

  test('refuses a closed port and an unknown host, and notifies the peer on SIGKILL', () => {
    programs.set('a', (input) =>
      input.type === 'init'
        ? [{ type: 'setTimer', owner: 'me', name: 'go', atUs: 5000 }]
        : input.type === 'timer'
          ? [connect('b'), { type: 'connect', owner: 'me', connection: 101, host: 'nowhere', port: 1 }]
          : [],
    );
    const net = newNet();
    run(net, 100_000);
    expect(receivedInputs(net, 0)).toEqual(['init', 'timer go', 'closed refused', 'closed refused']);
    helloPrograms();
    const second = newNet();
    command(second, 1, { type: 'kill' }, 50_000);
    run(second, 100_000);
    expect(receivedInputs(second, 0).at(-1)).toBe('closed closed');
    expect(second.runners[1]?.state.process.status).toBe('killed');
  });

  test('holds packets on a cut link, delivers them in order after healing and resets after a long cut', () => {
    helloPrograms();
    const sendTen: Program = (input) =>
      input.type === 'connected'
        ? [{ type: 'setTimer', owner: 'me', name: 'burst', atUs: 30_000 }]
        : input.type === 'timer' && input.name === 'burst'
          ? Array.from({ length: 10 }, (_, i): Effect => ({ type: 'send', connection: 100, message: data(`m${i}`) }))
          : [];
    const hello = programs.get('a') as Program;
    programs.set('a', (input, context) => [
      ...hello(input, context).filter((effect) => effect.type !== 'send'),
      ...sendTen(input, context),
    ]);
    const net = newNet();
    command(net, 0, { type: 'setLink', to: 1, cut: true, settings: null }, 20_000);
    command(net, 0, { type: 'setLink', to: 1, cut: false, settings: null }, 700_000);
    run(net, 650_000);
    expect(receivedInputs(net, 1)).toEqual(['init', 'accepted']);
    run(net, 5_000_000);
    expect(receivedInputs(net, 1).slice(2)).toEqual(Array.from({ length: 10 }, (_, i) => `received m${i}`));
    const second = newNet();
    command(second, 0, { type: 'setLink', to: 1, cut: true, settings: null }, 20_000);
    run(second, 20_000_000);
    expect(receivedInputs(second, 0).at(-1)).toBe('closed timeout');
    expect(second.traces.map((record) => record.event.type)).toContain('ConnectionClosed');
  });

  test('does not notify the peer of a power cut and resets the connection once power returns', () => {
    helloPrograms();
    const net = newNet();
    command(net, 1, { type: 'powerOff', exactDevice: null, torn: false }, 50_000);
    run(net, 500_000);
    expect(receivedInputs(net, 0).at(-1)).toBe('received welcome');
    programs.set('a', (input) =>
      input.type === 'diskDone' ? [{ type: 'send', connection: 100, message: data('anyone?') }] : [],
    );
    acceptEvent(net.runners[0] as Runner, {
      atUs: 600_000,
      class: 2,
      source: 0,
      sequence: 999,
      input: { type: 'flushDone', owner: 'me', operation: 1, path: 'x', image: null, incarnation: 1, boot: 0 },
    });
    command(net, 1, { type: 'start' }, 900_000);
    run(net, 800_000);
    expect(receivedInputs(net, 0).at(-1)).toBe('diskDone 1');
    run(net, 2_000_000);
    expect(receivedInputs(net, 0).at(-1)).toBe('closed reset');
  });

  test('keeps sockets open during SIGSTOP and handles queued input on SIGCONT', () => {
    helloPrograms();
    const net = newNet();
    command(net, 1, { type: 'pause' }, 4000);
    run(net, 300_000);
    expect(receivedInputs(net, 0).at(-1)).toBe('connected');
    expect(receivedInputs(net, 1)).toEqual(['init']);
    command(net, 1, { type: 'resume' }, 300_000);
    run(net, 400_000);
    expect(receivedInputs(net, 1)).toEqual(['init', 'accepted', 'received hello']);
    expect(receivedInputs(net, 0).at(-1)).toBe('received welcome');
  });
});

describe('timers and order', () => {
  test('skips an expired timer on SIGCONT if an earlier one cancels or resets it', () => {
    programs.set('a', (input) => {
      if (input.type === 'init')
        return ['first', 'second', 'third'].map((name, i) => ({
          type: 'setTimer',
          owner: 'me',
          name,
          atUs: 10_000 + i,
        }));
      if (input.type !== 'timer' || input.name !== 'first') return [];
      return [
        { type: 'cancelTimer', owner: 'me', name: 'second' },
        { type: 'setTimer', owner: 'me', name: 'third', atUs: 60_000 },
      ];
    });
    const net = newNet();
    command(net, 0, { type: 'pause' }, 5000);
    command(net, 0, { type: 'resume' }, 50_000);
    run(net, 90_000);
    expect(receivedWithTimes(net, 0).map((entry) => [entry.what, entry.atUs])).toEqual([
      ['init', 1000],
      ['timer first', 50_000],
      ['timer third', 60_000],
    ]);
  });

  test('replaces a reset timer, removes a cancelled one and fires none for a dead process', () => {
    programs.set('a', (input) =>
      input.type === 'init'
        ? [
            { type: 'setTimer', owner: 'me', name: 'once', atUs: 10_000 },
            { type: 'setTimer', owner: 'me', name: 'once', atUs: 20_000 },
            { type: 'setTimer', owner: 'me', name: 'never', atUs: 15_000 },
            { type: 'cancelTimer', owner: 'me', name: 'never' },
            { type: 'setTimer', owner: 'me', name: 'late', atUs: 90_000 },
          ]
        : [],
    );
    const net = newNet();
    command(net, 0, { type: 'kill' }, 50_000);
    run(net, 49_000);
    expect(receivedWithTimes(net, 0).map((entry) => [entry.what, entry.atUs])).toEqual([
      ['init', 1000],
      ['timer once', 20_000],
    ]);
    command(net, 0, { type: 'start' }, 60_000);
    run(net, 95_000);
    expect(receivedInputs(net, 0)).toEqual(
      ['init', 'timer once', 'timer once', 'timer late'].filter((_, i) => i !== 2),
    );
  });

  test('keeps one heap event for a repeatedly reset timer and fires it in its final order', () => {
    programs.set('a', (input, context) => {
      if (input.type === 'init') return [{ type: 'setTimer', owner: 'me', name: 'tick', atUs: 2000 }];
      if (input.type !== 'timer') return [];
      if (input.name !== 'tick' || context.nowUs >= 50_000) return [];
      return [
        { type: 'setTimer', owner: 'me', name: 'deadline', atUs: context.nowUs + 30_000 },
        // This timer is set after the deadline for the same time, so it fires after it.
        { type: 'setTimer', owner: 'me', name: 'follower', atUs: context.nowUs + 30_000 },
        { type: 'cancelTimer', owner: 'me', name: 'gone' },
        { type: 'setTimer', owner: 'me', name: 'gone', atUs: context.nowUs + 1500 },
        { type: 'setTimer', owner: 'me', name: 'tick', atUs: context.nowUs + 1000 },
      ];
    });
    const net = newNet();
    run(net, 49_500);
    expect(net.runners[0]?.heap.items.length).toBe(4);
    expect(net.runners[0]?.state.stepCount).toBeLessThan(55);
    run(net, 200_000);
    const fired = receivedWithTimes(net, 0).filter((entry) => entry.what !== 'timer tick');
    expect(fired.map((entry) => [entry.what, entry.atUs])).toEqual([
      ['init', 1000],
      ['timer gone', 50_500],
      ['timer deadline', 79_000],
      ['timer follower', 79_000],
    ]);
    expect(net.runners[0]?.heap.items.length).toBe(0);
    expect(net.runners[0]?.state.process.timers).toEqual([]);
  });

  test('gives the same hash for the same seed and a different hash for one extra byte', () => {
    const lossy: LinkSettings = { ...LINK, lossPerMillion: 200_000 };
    const hashes = [1, 2, 3].map((variant) => {
      helloPrograms();
      if (variant === 3)
        programs.set('b', (input) =>
          input.type === 'init'
            ? [listen]
            : input.type === 'received'
              ? [
                  {
                    type: 'send',
                    connection: input.connection,
                    message: { kind: 'test', text: 'welcome', sizeBytes: 101 } as never,
                  },
                ]
              : [],
        );
      const net = newNet(lossy);
      run(net, 10_000_000);
      return net.runners.map((runner) => runner.state.lanes);
    });
    expect(hashes[0]).toEqual(hashes[1]);
    expect(hashes[0]).not.toEqual(hashes[2]);
  });

  test('reaches the same state from a checkpoint without affecting the original', () => {
    helloPrograms();
    const net = newNet();
    run(net, 6500);
    const { programs: ofMachines, topology } = (net.runners[0] as Runner).environment;
    const options = { programs: ofMachines, seed: 5, epochMs: 0, topology };
    const copy: Net = {
      runners: net.runners.map((runner) => restoreRunner(options, structuredClone(checkpointRunner(runner)))),
      traces: [],
    };
    run(net, 1_000_000);
    run(copy, 1_000_000);
    expect(copy.runners.map((runner) => digestOf(runner.state))).toEqual(
      net.runners.map((runner) => digestOf(runner.state)),
    );
  });
});
