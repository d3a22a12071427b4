import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { deflateSync } from 'fflate';
import type { Command } from '../../engine/world/command.ts';
import { firstLook } from '../built-in/first-look.ts';
import { decodeLink, encodeLink } from './link.ts';
import { writePacked } from './packed-link.ts';
import { readTime, writeTime } from './readable-link.ts';
import { LINK_LIMITS, type SharedRun } from './shared-run.ts';
import { base64UrlEncode } from '../../engine/kernel/base64.ts';

const RUN: SharedRun = {
  scenario: firstLook,
  seed: 7,
  script: 'played',
  commands: [
    { atUs: 8_000_000, command: { type: 'killProcess', machine: 'b1' } },
    { atUs: 9_250_000, command: { type: 'cutLink', from: 'b2', to: 'zk1', oneWay: true } },
    {
      atUs: 9_250_000,
      command: {
        type: 'produce',
        client: 'producer-1',
        topic: 'orders',
        partition: null,
        key: 'a&b',
        value: 'x=(1);y',
      },
    },
  ],
  momentUs: 12_500_000,
  engineVersion: 1,
  traceHash: '00ff00ff12345678',
  branch: null,
  look: {},
};

/** Returns the link syntax of a command at one second, and the command decoded from it. */
function throughLink(command: Command): readonly [string, Command | undefined] {
  const encoded = encodeLink({ ...RUN, commands: [{ atUs: 1_000_000, command }] });
  const link = encoded.ok ? encoded.link : '';
  const decoded = decodeLink(link);
  return [/do=1s:(\S+?)&t=/.exec(link)?.[1] ?? '', decoded.ok ? decoded.run.commands[0]?.command : undefined];
}

describe('readable links', () => {
  test("preserves a scenario's legacy behaviour switches", () => {
    const { cluster } = firstLook;
    const run: SharedRun = {
      ...RUN,
      scenario: {
        ...firstLook,
        cluster: { ...cluster, features: { truncation: 'highWatermark', fencesLeaderEpochs: false } },
      },
    };
    const encoded = encodeLink(run);
    expect(encoded.ok && decodeLink(encoded.link)).toEqual({ ok: true, run });
  });

  test('round-trips a short run as a readable link', () => {
    const encoded = encodeLink(RUN);
    expect(encoded).toEqual({
      ok: true,
      link: '#/1/first-look?seed=7&do=8s:killProcess(b1)&do=9.25s:cutLink(from=b2;to=zk1;oneWay=true)&do=9.25s:produce(client=producer-1;topic=orders;key=a%26b;value=x%3D%281%29%3By)&t=12.5s&v=1&hash=00ff00ff12345678',
    });
    expect(encoded.ok && decodeLink(encoded.link)).toEqual({ ok: true, run: RUN });
  });

  test('writes configs as name:value pairs', () => {
    const commands: readonly (readonly [Command, string])[] = [
      [
        {
          type: 'alterConfig',
          broker: 1,
          set: { 'log.retention.ms': '1000', 'log.dirs': 'b,c:d' },
          remove: ['x.y', 'z'],
        },
        'broker=1;set=log.retention.ms:1000,log.dirs:b%2Cc%3Ad;remove=x.y,z',
      ],
      [
        { type: 'alterConfig', broker: 'default', append: { 'log.cleanup.policy': 'compact' }, validateOnly: true },
        'broker=default;append=log.cleanup.policy:compact;validateOnly=true',
      ],
      [{ type: 'describeConfigs', topic: 'orders', all: true }, 'topic=orders;all=true'],
    ];
    for (const [command, written] of commands)
      expect(throughLink(command)).toEqual([`${command.type}(${written})`, command]);
  });

  test('writes client commands readably, with offsets per partition', () => {
    const offsets = [
      { topic: 'orders', partition: 0, offset: 12 },
      { topic: 'a-b', partition: 10, offset: 0 },
    ];
    const commands: readonly (readonly [Command, string])[] = [
      [
        { type: 'sendOffsetsToTransaction', client: 'p', group: 'g', consumer: 'c', offsets },
        'client=p;group=g;consumer=c;offsets=orders-0:12,a-b-10:0',
      ],
      [{ type: 'removeClient', client: 'consumer-2' }, 'client=consumer-2'],
      [{ type: 'pauseConsumer', client: 'c' }, 'client=c'],
      [{ type: 'seek', client: 'c', topic: 'orders', partition: 1, to: 7 }, 'client=c;topic=orders;partition=1;to=7'],
      [
        { type: 'resetOffsets', group: 'g', topic: 'orders', partition: 1, to: 'earliest' },
        'group=g;topic=orders;partition=1;to=earliest',
      ],
    ];
    for (const [command, written] of commands)
      expect(throughLink(command)).toEqual([`${command.type}(${written})`, command]);
    expect(
      decodeLink('#/1/first-look?do=1s:sendOffsetsToTransaction(client=p;group=g;offsets=orders:1)'),
    ).toMatchObject({ ok: false });
  });

  test('applies defaults for omitted fields', () => {
    expect(decodeLink('#/1/first-look')).toEqual({
      ok: true,
      run: {
        scenario: firstLook,
        seed: firstLook.seed,
        script: 'played',
        commands: [],
        momentUs: 0,
        engineVersion: null,
        traceHash: null,
        branch: null,
        look: {},
      },
    });
    expect(decodeLink('#/1/first-look?t=1500ms&script=off')).toMatchObject({
      ok: true,
      run: { momentUs: 1_500_000, script: 'replaced' },
    });
  });

  test('ends with a letter or digit, so that chat apps do not truncate it', () => {
    for (const run of [RUN, { ...RUN, traceHash: null }, { ...RUN, traceHash: null, engineVersion: null }]) {
      const encoded = encodeLink(run);
      expect(encoded.ok && encoded.link).toMatch(/[a-z0-9]$/);
    }
  });

  test.each<[string, number, RegExp]>([
    ['', 0, /such as #\/1\/first-look/],
    ['first-look', 0, /expected a link/],
    ['#/2/first-look', 2, /newer version/],
    ['#/0/first-look', 2, /unknown link format 0/],
    ['#/1/last-look', 4, /no scenario named "last-look"; built-in scenarios: .*first-look, /],
    ['#/1/__proto__', 4, /no scenario/],
    ['#/1/first-look?', 15, /expected seed=/],
    ['#/1/first-look?speed=2', 15, /got "speed=2"/],
    ['#/1/first-look?seed=7&seed=8', 27, /more than once/],
    ['#/1/first-look?seed=-7', 20, /an integer/],
    ['#/1/first-look?seed=4294967296', 20, /up to 4294967295/],
    ['#/1/first-look?t=soon', 17, /a time such as/],
    ['#/1/first-look?t=1.5us', 17, /more precise than a microsecond/],
    ['#/1/first-look?t=86401s', 17, /longer than one day/],
    ['#/1/first-look?seed=7&t=7200.000001s', 24, /more than two hours/],
    ['#/1/first-look?hash=XYZ', 20, /16 hexadecimal/],
    ['#/1/first-look?script=on', 22, /can only be off/],
    ['#/1/first-look?do=killProcess(b1)', 18, /a time and a command/],
    ['#/1/first-look?do=1s:explode(b1)', 21, /no command named "explode"/],
    ['#/1/first-look?do=1s:killProcess()', 21, /machine is missing/],
    ['#/1/first-look?do=1s:killProcess(b1', 21, /such as killProcess\(b1\)/],
    ['#/1/first-look?do=1s:cutLink(from=b1;to=b2;hard=true)', 43, /is not one of from, to, oneWay/],
    ['#/1/first-look?do=1s:cutLink(from=b1;from=b2)', 37, /from appears more than once/],
    ['#/1/first-look?do=1s:cutLink(from=b1;to=b2;oneWay=yes)', 50, /true or false/],
    ['#/1/first-look?do=1s:addBroker(brokerId=four)', 40, /expected a number/],
    ['#/1/first-look?do=1s:killProcess(%E0%A4%A)', 33, /invalid percent-encoding/],
    ['#/1/first-look?do=2s:start(b1)&do=1s:start(b2)', 34, /earlier than the one before/],
    [
      '#/1/first-look?do=1s:electLeaders(electionType=CLEAN;topic=orders;partition=0)',
      21,
      /electionType expected "PREFERRED"/,
    ],
    ['#/1/first-look?do=1s:alterConfig(broker=1;set=log.retention.ms)', 46, /name:value/],
    ['#/1/first-look?do=1s:alterConfig(set=a:b)', 21, /a "topic" or a "broker"/],
    ['#/1/first-look?do=1s:describeConfigs(topic=orders;broker=default)', 21, /a "topic" or a "broker"/],
    ['#/1/first-look?do=1s:describeConfigs(broker=b1)', 44, /expected a number/],
    ['#/1/first-look?panel=tarot', 21, /panel expected "lens" or/],
    ['#/1/first-look?lang=fr', 20, /lang expected "en" or "ko", got "fr"/],
    ['#/1/first-look?client=billing', 22, /producer:producer-1 or group:billing/],
    ['#/1/first-look?client=broker:b1', 22, /no client named "broker"/],
    ['#/1/first-look?znode=/brokers', 21, /a machine and a path/],
    ['#/1/first-look?file=b1:x@-1', 25, /an integer/],
    ['#/1/first-look?select=', 22, /must not be empty/],
    ['#/1/first-look?why=controller:1', 29, /such as controller, leader:orders-0/],
    ['#/1/first-look?why=replica:orders-0', 35, /such as controller/],
    ['#/1/first-look?why=lost:orders-0:last', 33, /an integer/],
    ['#/1/first-look?why=god:orders-0', 19, /no question named "god"/],
    ['#/1/first-look?branch=what-if&t=9s', 22, /such as what-if@12.5s/],
    ['#/1/first-look?branch=what-if@10s&t=9s', 22, /starts after the time/],
  ])('rejects %s at %i', (link, position, reason) => {
    expect(decodeLink(link)).toEqual({ ok: false, position, reason: expect.stringMatching(reason) });
  });

  test('round-trips any time within a day exactly', async () => {
    await fc.assert(
      fc.property(fc.maxSafeNat(), (drawn) => {
        const instantUs = drawn % (LINK_LIMITS.instantUs + 1);
        expect(readTime(writeTime(instantUs), 0)).toBe(instantUs);
      }),
    );
  });
});

describe('compressed links', () => {
  const long: SharedRun = {
    ...RUN,
    commands: Array.from({ length: 200 }, (_, i) => ({
      atUs: i * 100_000,
      command: { type: i % 2 === 0 ? 'killProcess' : 'start', machine: 'b1' } as Command,
    })),
  };
  const own: SharedRun = {
    ...RUN,
    commands: [],
    scenario: { ...firstLook, name: 'my-own', text: { en: 'Mine', ko: '내 것' } },
  };

  test('compresses and round-trips a long run', () => {
    const encoded = encodeLink(long);
    expect(encoded.ok && encoded.link).toMatch(/^#\/1\/~[A-Za-z0-9_-]{100,2000}$/);
    expect(encoded.ok && decodeLink(encoded.link)).toEqual({ ok: true, run: long });
  });

  test('embeds a custom scenario, even if it has a built-in name', () => {
    for (const run of [own, { ...own, scenario: { ...own.scenario, name: 'first-look' } }]) {
      const encoded = encodeLink(run);
      expect(encoded.ok && decodeLink(encoded.link)).toEqual({ ok: true, run });
    }
  });

  test('compresses the link if a command has no readable syntax', () => {
    const commands: Command[] = [
      { type: 'siteReload', flushSequences: { b1: 4 } },
      {
        type: 'addProducer',
        name: 'producer-2',
        config: { configs: { acks: '1' }, topic: 'orders', recordsPerSecond: 1, keyCount: 0, valueBytes: 4 },
      },
      { type: 'createTopic', topic: 'x', assignment: { '0': [1, 2] } },
      { type: 'createTopic', topic: 'x', configs: {} },
      {
        type: 'produce',
        client: 'producer-1',
        topic: 'orders',
        partition: 0,
        key: null,
        value: 'lone \ud800 surrogate',
      },
    ];
    for (const command of commands) {
      const run: SharedRun = { ...RUN, commands: [{ atUs: 1, command }] };
      const encoded = encodeLink(run);
      expect(encoded.ok && encoded.link.startsWith('#/1/~')).toBe(true);
      expect(encoded.ok && decodeLink(encoded.link)).toEqual({ ok: true, run });
    }
  });

  test('detects any single changed character', () => {
    const encoded = encodeLink(own);
    if (!encoded.ok) throw new Error(encoded.reason);
    const start = '#/1/~'.length;
    for (let at = start; at < encoded.link.length; at += 3) {
      const other = encoded.link.charAt(at) === 'A' ? 'B' : 'A';
      const damaged = encoded.link.slice(0, at) + other + encoded.link.slice(at + 1);
      const decoded = decodeLink(damaged);
      if (decoded.ok) expect(decoded.run).toEqual(own);
      else expect(decoded.position).toBeGreaterThanOrEqual(start);
    }
    expect(decodeLink(encoded.link.slice(0, -5)).ok).toBe(false);
    expect(decodeLink(`${encoded.link}.`)).toMatchObject({ ok: false });
  });

  test('rejects a run that is too large instead of truncating it', () => {
    const many = Array.from({ length: 9000 }, (_, i) => ({
      atUs: i * 997,
      command: {
        type: 'produce',
        client: 'producer-1',
        topic: 'orders',
        partition: 0,
        key: null,
        value: `${(i * 2654435761) % 4294967296}-${(i * 40503) % 65537}-${i}`,
      } as Command,
    }));
    expect(encodeLink({ ...RUN, commands: many })).toMatchObject({
      ok: false,
      reason: expect.stringMatching(/characters; at most 65536/),
    });
    expect(decodeLink(`#/1/${'a'.repeat(LINK_LIMITS.chars)}`)).toMatchObject({
      ok: false,
      position: LINK_LIMITS.chars,
    });
  });

  test('allows 10,000 commands and rejects more when encoding and decoding', () => {
    const having = (length: number): SharedRun => ({
      ...RUN,
      commands: Array.from({ length }, () => ({ atUs: 1, command: { type: 'start', machine: 'b1' } })),
    });
    const encoded = encodeLink(having(10_000));
    expect(encoded.ok && decodeLink(encoded.link).ok).toBe(true);
    const refused = { ok: false, reason: expect.stringMatching(/10000/) };
    expect(encodeLink(having(10_001))).toMatchObject(refused);
    expect(decodeLink(`#/1/~${writePacked(having(10_001), 'first-look')}`)).toMatchObject(refused);
  });

  test("limits the link's time to two hours but allows later commands", () => {
    expect(decodeLink('#/1/first-look?do=86400s:killProcess(b1)&t=7200s')).toMatchObject({ ok: true });
    const late = { ...RUN, momentUs: LINK_LIMITS.momentUs + 1 };
    const reason = expect.stringMatching(/more than two hours/);
    expect(encodeLink(late)).toEqual({ ok: false, reason });
    expect(decodeLink(`#/1/~${writePacked(late, 'first-look')}`)).toEqual({ ok: false, position: 5, reason });
  });

  test('rejects a decompression bomb before it exhausts memory', () => {
    const bomb = deflateSync(new Uint8Array(40_000_000).fill(32), { level: 9 });
    const link = `#/1/~${base64UrlEncode(Uint8Array.of(0, 0, 0, 0, ...bomb))}`;
    expect(link.length).toBeLessThan(LINK_LIMITS.chars);
    expect(decodeLink(link)).toMatchObject({ ok: false, reason: expect.stringMatching(/more than 1000000 bytes/) });
  });
});

test('a readable link carries a question about a processed record', () => {
  const decoded = decodeLink('#/1/first-look?why=processing:billing:orders-0:6');
  expect(decoded).toMatchObject({
    run: { look: { why: { kind: 'processing', groupId: 'billing', key: 'orders-0', offset: 6 } } },
  });
  expect(JSON.stringify(decoded.ok && encodeLink(decoded.run))).toContain('why=processing:billing:orders-0:6');
});
