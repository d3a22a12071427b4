import { describe, expect, test } from 'vitest';
import { required } from '../engine/kernel/assert.ts';
import type { ProcessingGuarantee } from '../engine/world/claim.ts';
import type { ConsumerSpec } from '../engine/world/command-fields.ts';
import type { ClusterSpec, Scenario } from '../engine/world/scenario.ts';
import { playScenario } from '../runtime/in-process/play-scenario.ts';
import { recordsOfReplica } from '../projection/world-queries.ts';
import { findViolation } from '../scenario/claims/guarantees.ts';
import { billingConsumer } from '../testing/application-run.ts';
import { firstSeeds, REPEATED_MODES, seedCount } from '../testing/sweep/seeds.ts';
import { DEFAULT_FAULT_KINDS, type FaultKind } from './fault-kinds.ts';
import { describeChange, suggestFix } from './fixes.ts';
import { firstCounterexample, producerSpec, scenarioWith, topicSpec } from './search.test-support.ts';
import { playSearchSchedule, prepareSearch } from './search.ts';
import { smallest } from './shrink-scenario.ts';
import { shrink } from './shrink.ts';

const AT_LEAST_ONCE = 'processed-at-least-once';
const EXACTLY_ONCE = 'processed-exactly-once';

// The search and the clients are the same in both modes.
describe.each(REPEATED_MODES)('a search for a processing guarantee in %s mode', (mode) => {
  const cluster = (parts: Partial<ClusterSpec>): Scenario =>
    scenarioWith({
      mode,
      topics: [topicSpec('orders'), topicSpec('invoices')],
      producers: [producerSpec('orders')],
      ...parts,
    });
  const consumer = (spec: Partial<ConsumerSpec>): Scenario =>
    cluster({ consumers: [{ name: 'consumer-1', config: billingConsumer(spec) }] });
  const processors = (...configs: readonly Readonly<Record<string, string>>[]): Scenario =>
    cluster({
      consumers: [{ name: 'reader', config: billingConsumer({ topic: 'invoices', group: 'audit' }) }],
      processors: configs.map((producerConfigs, i) => ({
        name: `processor-${i + 1}`,
        config: { topic: 'orders', outputTopic: 'invoices', group: 'billing', processingMs: 50, producerConfigs },
      })),
    });

  test.each<[string, Scenario, ProcessingGuarantee, FaultKind, object, string | undefined]>([
    [
      'the skip of a consumer that commits first',
      consumer({ commit: 'beforeProcessing', processingMs: 200 }),
      AT_LEAST_ONCE,
      'client',
      { outcome: 'skipped', output: null },
      'group billing: commit=beforeProcessing -> afterProcessing',
    ],
    [
      'the duplicate of a plain consumer',
      consumer({}),
      EXACTLY_ONCE,
      'client',
      { outcome: 'repeated', output: null },
      undefined,
    ],
    [
      'the duplicate of a plain processor',
      processors({}),
      EXACTLY_ONCE,
      'client',
      { outcome: 'repeated', output: { topic: 'invoices' } },
      'group billing: transactional.id=null -> <name>',
    ],
    [
      'the lost output of a processor with acks=1',
      processors({ acks: '1' }),
      AT_LEAST_ONCE,
      'cut',
      { outcome: 'skipped', output: { topic: 'invoices' } },
      'group billing: acks=1 -> all',
    ],
  ])('finds %s', (_, scenario, guarantee, fault, violation, fix) => {
    const found = firstCounterexample({ scenario, guarantees: [guarantee], faults: [fault] }, 100);
    const shrunk = smallest(shrink(required(found, 'a counterexample')));
    expect(shrunk).toMatchObject({ violation, engineBug: null });
    expect(playScenario(shrunk.scenario).claims.map(({ verdict }) => verdict?.holds)).toEqual([false]);
    expect(suggestFix(shrunk)?.changes.map(describeChange).join()).toBe(fix);
  });

  test('finds no skip with plain processors and an auto-committing consumer', () => {
    expect(
      firstCounterexample(
        { scenario: processors({}, {}), guarantees: [AT_LEAST_ONCE], faults: DEFAULT_FAULT_KINDS },
        seedCount({ ci: 4, sweep: 15 }),
      ),
    ).toBeNull();
  });

  test('finds no duplicate in the committed output of transactional processors, although the log has some', () => {
    const scenario = processors({ 'transactional.id': 'a' }, { 'transactional.id': 'b' });
    const search = prepareSearch({ scenario, guarantees: [EXACTLY_ONCE], faults: DEFAULT_FAULT_KINDS });
    expect(search.topics).toMatchObject({ groups: ['billing'], searched: ['invoices', 'orders'] });
    let abortedCount = 0;
    for (const seed of firstSeeds({ ci: 10, sweep: 25 })) {
      const run = playSearchSchedule(search, seed);
      expect(findViolation(EXACTLY_ONCE, run)).toBeNull();
      const values = recordsOfReplica(run.world, 1, 'invoices-0')?.map(({ value }) => value) ?? [];
      abortedCount += values.length - new Set(values).size;
    }
    expect(abortedCount).toBeGreaterThan(0);
  });

  test('rejects a cluster without a group', () => {
    expect(() => prepareSearch({ scenario: cluster({}), guarantees: [EXACTLY_ONCE], faults: ['client'] })).toThrow(
      'no consumer group',
    );
  });
});
