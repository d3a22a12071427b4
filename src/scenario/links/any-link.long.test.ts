import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Command } from '../../engine/world/command.ts';
import { issueCommand, runUntil } from '../../engine/world/world.ts';
import { newWorld } from '../../engine/world/new-world.ts';
import { codecs } from '../../runtime/compression/loaded-codecs.ts';
import { highWatermark } from '../../lessons/course/first-steps/high-watermark.ts';
import { PREDICTION_LESSONS } from '../../lessons/course/course.ts';
import { decodeLessonLink, encodeLessonLink } from '../../lessons/lesson-link.ts';
import { resolveLesson } from '../../lessons/resolve-lesson.ts';
import { builtInScenarios } from '../built-in/built-in-scenarios.ts';
import { commandsOf } from '../../runtime/api/script.ts';
import { decodeLink, encodeLink } from './link.ts';
import { packJson, unpackJson, writePacked } from './packed-link.ts';
import type { SharedUiState, SharedRun } from './shared-run.ts';
import { INSPECTOR_TABS, MAIN_VIEWS, PANEL_TABS } from './view-state.ts';
import { seedCount } from '../../testing/sweep/seeds.ts';
import { withoutSecrets } from '../../engine/configs/secret-configs.ts';

const LESSON = '#/1/lesson/';

const name = fc.string({ minLength: 1, maxLength: 12, unit: 'grapheme' });
const path = fc.option(fc.string({ minLength: 1, maxLength: 30, unit: 'grapheme' }));

const commandArbitrary: fc.Arbitrary<Command> = fc.oneof(
  fc.record({
    type: fc.constantFrom('killProcess' as const, 'powerOff' as const, 'start' as const),
    machine: name,
  }),
  fc.record({
    type: fc.constant('slowLink' as const),
    from: fc.constant('b1'),
    to: fc.constant('b2'),
    latencyMs: fc.double({ min: 0.001, max: 60_000, noNaN: true }),
  }),
  fc.record({
    type: fc.constant('produce' as const),
    client: fc.constant('p'),
    topic: fc.string({ maxLength: 9 }),
    partition: fc.option(fc.nat(9)),
    key: fc.option(fc.string()),
    value: fc.option(fc.string({ unit: 'binary' })),
  }),
);

const lookArbitrary: fc.Arbitrary<SharedUiState> = fc.record(
  {
    language: fc.constantFrom('en' as const, 'ko' as const),
    partition: name,
    selected: fc.oneof(
      fc.record({ kind: fc.constant('machine' as const), host: name }),
      fc.record({ kind: fc.constant('link' as const), a: name, b: name }),
      fc.record({ kind: fc.constant('message' as const), id: fc.maxSafeNat() }),
      fc.record({ kind: fc.constant('partition' as const), key: name }),
      fc.record({ kind: fc.constant('topic' as const), topic: name }),
      fc.record({ kind: fc.constant('group' as const), group: name }),
      fc.constant({ kind: 'quorum' as const }),
    ),
    inspector: fc.constantFrom(...INSPECTOR_TABS),
    flowOf: fc.record({ kind: fc.constant('machine' as const), host: name }),
    panel: fc.constantFrom(...PANEL_TABS),
    view: fc.constantFrom(...MAIN_VIEWS),
    client: fc.oneof(
      fc.record({ kind: fc.constantFrom('producer' as const, 'consumer' as const), host: name }),
      fc.record({ kind: fc.constant('group' as const), group: name }),
    ),
    znode: fc.record({ host: fc.option(name), path }),
    why: fc.oneof(
      fc.record({ kind: fc.constantFrom('controller' as const, 'quorum' as const) }),
      fc.record({ kind: fc.constantFrom('event' as const, 'message' as const), id: fc.maxSafeNat() }),
      fc.record({ kind: fc.constantFrom('leader' as const, 'highWatermark' as const, 'lost' as const), key: name }),
      fc.record({ kind: fc.constant('lost' as const), key: name, nth: fc.integer({ min: 1, max: 99 }) }),
      fc.record({ kind: fc.constant('replica' as const), key: name, brokerId: fc.nat(1000) }),
      fc.record({ kind: fc.constant('machine' as const), host: name }),
    ),
    file: fc.record({ host: name, path, from: fc.maxSafeNat() }),
  },
  { requiredKeys: [] },
);

const runArbitrary: fc.Arbitrary<SharedRun> = fc.record({
  scenario: fc.constantFrom(...builtInScenarios),
  seed: fc.nat(4_294_967_295),
  script: fc.constantFrom('played' as const, 'replaced' as const),
  commands: fc
    .array(fc.record({ atUs: fc.nat(60_000_000), command: commandArbitrary }), { maxLength: 8 })
    .map((commands) => commands.toSorted((a, b) => a.atUs - b.atUs)),
  momentUs: fc.integer({ min: 10_000_000, max: 90_000_000 }),
  engineVersion: fc.option(fc.nat(1000)),
  traceHash: fc.option(fc.constant('0123456789abcdef')),
  branch: fc.option(fc.record({ name, forkUs: fc.nat(10_000_000) })),
  look: lookArbitrary,
});

interface Change {
  readonly at: number;
  readonly length: number;
  readonly insert: string;
}

const changes: fc.Arbitrary<Change[]> = fc.array(
  fc.record({
    at: fc.nat(),
    length: fc.nat(5),
    insert: fc.string({ maxLength: 5, unit: fc.constantFrom(...'~=&?:;()%,.#/0a9sZ@ -_<>"é\ud83d') }),
  }),
  { minLength: 1, maxLength: 4 },
);

/** A mutation that replaces, removes or adds a value somewhere in the JSON. */
interface Edit {
  readonly at: number;
  readonly how: 'replace' | 'remove' | 'add';
  readonly value: unknown;
}

const ODD_VALUES = [
  null,
  true,
  0,
  1,
  2,
  7,
  -1,
  0.5,
  1000,
  2 ** 31,
  1e300,
  '',
  '0',
  '-1',
  'b1',
  'b9',
  'zk1',
  'orders',
  '__proto__',
  '<script>',
  '\ud83d',
  [],
  [1, 1],
  {},
];

const edits: fc.Arbitrary<Edit[]> = fc.array(
  fc.record({
    at: fc.noBias(fc.nat()),
    how: fc.constantFrom('replace', 'replace', 'replace', 'remove', 'add'),
    value: fc.noBias(fc.constantFrom(...ODD_VALUES)),
  }),
  { minLength: 1, maxLength: 2 },
);

/** Samples use a fixed seed, so that their coverage is stable. */
const SEED = 1;

describe('arbitrary links', () => {
  test('round-trips any run with its UI state', async () => {
    await fc.assert(
      fc.property(runArbitrary, (run) => {
        const encoded = encodeLink(run);
        expect(encoded.ok && decodeLink(encoded.link)).toEqual({ ok: true, run });
      }),
      { numRuns: seedCount({ ci: 200, sweep: 1000 }) },
    );
  });

  test('accepts mutated links without markup or rejects them with a valid position', async () => {
    await fc.assert(
      fc.property(runArbitrary, fc.array(changes, { minLength: 20, maxLength: 20 }), (run, damages) => {
        const encoded = encodeLink(run);
        if (!encoded.ok) throw new Error(encoded.reason);
        for (const damage of damages) expect(problemOf(changed(encoded.link, damage))).toBeNull();
      }),
      { numRuns: seedCount({ ci: 100, sweep: 500 }) },
    );
  });

  test('handles 800 links with mutated JSON and a valid checksum, and plays 16 accepted ones', async () => {
    const samples = await fc.sample(
      fc.tuple(runArbitrary, fc.boolean(), fc.array(edits, { minLength: 20, maxLength: 20 })),
      {
        numRuns: 40,
        seed: SEED,
      },
    );
    const links = samples.flatMap(([run, isWhole, damages]) => {
      // Remove the claims, which would attract most mutations but do not affect playback.
      const json = unpackJson(writePacked(run, isWhole ? { ...run.scenario, claims: [] } : run.scenario.name), 0);
      return damages.map((damage) => `#/1/~${packJson(edited(json, damage))}`);
    });
    expect(links.map(problemOf).filter((error) => error !== null)).toEqual([]);
    const read = links.filter((link) => decodeLink(link).ok);
    expect(read.length).toBeGreaterThanOrEqual(16);
    for (const link of someOf(read, 16)) {
      const decoded = decodeLink(link);
      if (decoded.ok) expect(() => playALittle(decoded.run), link).not.toThrow();
    }
  });

  test('handles mutated lesson links, and plays 8 accepted ones', async () => {
    const own = { ...highWatermark, id: 'mine' };
    const texts = await fc.sample(fc.tuple(fc.constantFrom(...PREDICTION_LESSONS), fc.nat(9), changes), {
      numRuns: 1000,
      seed: SEED,
    });
    const ownChanges = await fc.sample(changes, { numRuns: 50, seed: SEED });
    const ownEdits = await fc.sample(edits, { numRuns: 300, seed: SEED });
    const links = [
      ...texts.map(
        ([lesson, seed, damage]) => LESSON + changed(encodeLessonLink(lesson, seed).slice(LESSON.length), damage),
      ),
      ...ownChanges.map((damage) => LESSON + changed(encodeLessonLink(own, 3).slice(LESSON.length), damage)),
      ...ownEdits.map((damage) => `${LESSON}~${packJson(edited(own, damage))}`),
    ];
    const runs = links.flatMap((link) => {
      const decoded = decodeLessonLink(link);
      if (!decoded.ok) {
        expect(
          decoded.reason !== '' && decoded.position >= LESSON.length && decoded.position <= link.length,
          link,
        ).toBe(true);
        return [];
      }
      const again = encodeLessonLink(decoded.lesson, decoded.seed);
      expect(again).toMatch(/^#\/1\/lesson\/[\w~?&=-]+$/);
      expect(decodeLessonLink(again)).toEqual(decoded);
      return link.includes('~') ? [decoded] : [];
    });
    expect(runs.length).toBeGreaterThan(20);
    const resolved = someOf(runs, 8).map(({ lesson, seed }) => resolveLesson(lesson, seed));
    expect(resolved.some(({ ok }) => ok)).toBe(true);
    // A mutation can remove what the opening waits for.
    expect(resolved.filter((run) => !run.ok && run.path !== 'run.open')).toEqual([]);
    for (const run of resolved) if (run.ok) playALittle(run.value);
  });
});

function changed(link: string, damage: readonly Change[]): string {
  return damage.reduce((text, { at, length, insert }) => {
    const from = at % (text.length + 1);
    return text.slice(0, from) + insert + text.slice(from + length);
  }, link);
}

function edited(json: unknown, damage: readonly Edit[]): object {
  const copy = JSON.parse(JSON.stringify(json)) as object;
  for (const { at, how, value } of damage) {
    const places = placesIn(copy);
    const [holder, key] = places[at % places.length] ?? [copy, 'seed'];
    const fresh: unknown = structuredClone(value);
    if (Array.isArray(holder)) holder.splice(Number(key), how === 'add' ? 0 : 1, ...(how === 'remove' ? [] : [fresh]));
    else if (how === 'remove') Reflect.deleteProperty(holder, key);
    else Reflect.set(holder, how === 'add' ? `${key}2` : key, fresh);
  }
  return copy;
}

function placesIn(holder: unknown): (readonly [holder: object, key: string])[] {
  if (typeof holder !== 'object' || holder === null) return [];
  return Object.entries(holder).flatMap(([key, value]) => [[holder, key] as const, ...placesIn(value)]);
}

/** Returns `count` evenly spaced items. */
function someOf<T>(all: readonly T[], count: number): T[] {
  return all.filter((_, i) => (i * count) % all.length < count);
}

/** Starts the cluster, issues all commands at once and runs briefly. */
function playALittle(run: SharedRun): void {
  const world = newWorld(run.scenario, run.seed, { codecs });
  runUntil(world, 3_000_000);
  for (const { command } of commandsOf(run)) issueCommand(world, command);
  runUntil(world, 4_000_000);
}

/** Returns null if the link is either accepted and safe, or rejected with a valid position. */
function problemOf(link: string): string | null {
  const decoded = decodeLink(link);
  if (decoded.ok) {
    const again = encodeLink(decoded.run);
    if (!again.ok) return again.reason;
    if (!/^#\/1\/[\w~?=&:;()%,.@/!*-]+$/.test(again.link)) return `unsafe: ${again.link}`;
    // A mutation can make a config unknown, and a new link hides such a value because it might be a password.
    return isDeepStrictEqual(decodeLink(again.link), withoutSecrets(decoded)) ? null : `another run comes of ${link}`;
  }
  return decoded.reason !== '' && decoded.position >= 0 && decoded.position <= link.length
    ? null
    : `${decoded.position}: ${decoded.reason}`;
}
