import { expect, test } from 'vitest';
import { inOneLanguage } from '../engine/kernel/language.ts';
import { searchVerdict } from './search-verdict.ts';
import { scenarioWith } from './search.test-support.ts';

const topics = { searched: ['orders'], withDefaultProducer: [], similar: ['other'], unacknowledged: [], settings: [] };
const search = { scenario: scenarioWith({}), topics, triedCount: 5, failedSeeds: [] };
const withFinding = (kind: 'unread' | 'broken' | 'assumed') => ({
  scenario: { ...search.scenario, findings: [{ kind, text: inOneLanguage('') }] },
});

test('a pass names the schedules and topics that were checked, whatever was assumed', () => {
  expect(searchVerdict({ ...search, ...withFinding('assumed') })).toEqual({
    outcome: 'passed',
    checked: [{ scheduleCount: 5, topics: ['orders'] }],
  });
});

test.each([
  ['no schedule', { triedCount: 0 }],
  ['a topic that takes no writes', { topics: { ...topics, unacknowledged: ['keyed'] } }],
  ['a group that processes nothing', { topics: { ...topics, idleGroups: ['billing'] } }],
  ['input that was not read', withFinding('unread')],
  ['a cluster that does not work', withFinding('broken')],
])('a search with %s gives no verdict', (_, change) => {
  expect(searchVerdict({ ...search, ...change }).outcome).toBe('inconclusive');
});
