import { expect, test } from 'vitest';
import type { Scenario } from '../../engine/world/scenario.ts';
import { acks1LosesData } from '../../scenario/built-in/acks1-loses-data.ts';
import { violationIn } from '../../simulation/counterexample.ts';
import { storyboardOf } from './storyboard.ts';

const FIRST_STEP = 3;

test('follows a lost record from its acknowledgment to its truncation', () => {
  const scenario: Scenario = {
    ...acks1LosesData,
    claims: [{ type: 'guaranteeHolds', atMs: acks1LosesData.untilMs, guarantee: 'no-loss' }],
  };
  const violation = violationIn(scenario);
  if (violation === null) throw new Error('expected a violation');
  const { frames, settings } = storyboardOf({ scenario, violation, engineBug: null, firstStep: FIRST_STEP });
  expect(settings).toEqual({ brokers: 3, replicationFactor: 2, minIsr: 1, acks: [1] });
  expect(frames).toHaveLength(scenario.commands.length - FIRST_STEP);
  const events = frames.flatMap((frame) => frame.events).filter(({ type }) => type !== 'isrShrunk');
  expect(events).toEqual([
    { type: 'appended', brokerId: 1, offset: 4 },
    { type: 'acknowledged', client: 'producer-1' },
    { type: 'elected', brokerId: 2, isUnclean: false },
    { type: 'truncated', brokerId: 1, offset: 4 },
  ]);
  const committed = frames
    .flatMap(({ replicas }) => replicas.flatMap(({ cells }) => cells))
    .filter(({ offset }) => offset < 3);
  expect(new Set(committed.map(({ isCommitted }) => isCommitted))).toEqual(new Set([true]));
  const atOffset4 = (index: number) =>
    frames
      .at(index)
      ?.replicas.map(({ role, process, cells }) => ({ role, process, ...cells.find(({ offset }) => offset === 4) }));
  expect(atOffset4(3)).toMatchObject([
    { role: 'leader', process: 'killed', record: 'marked', isCommitted: false, isRemoved: false },
    { role: 'isr', process: 'paused', record: 'none', isRemoved: false },
  ]);
  expect(atOffset4(-1)).toMatchObject([
    { role: 'isr', record: 'other', isCommitted: true, isRemoved: true },
    { role: 'leader', record: 'other', isCommitted: true, isRemoved: false },
  ]);
});

test('keeps what happened before the first step apart from its effects', () => {
  const scenario: Scenario = {
    ...acks1LosesData,
    claims: [{ type: 'guaranteeHolds', atMs: acks1LosesData.untilMs, guarantee: 'no-loss' }],
  };
  const violation = violationIn(scenario);
  if (violation === null) throw new Error('expected a violation');
  const firstStep = scenario.commands.findIndex(({ command }) => command.type === 'killProcess');
  const [kill] = storyboardOf({ scenario, violation, engineBug: null, firstStep }).frames;
  expect(kill?.earlier.map(({ type }) => type)).toEqual(['appended', 'acknowledged']);
  expect(kill?.events.map(({ type }) => type)).not.toContain('appended');
});
