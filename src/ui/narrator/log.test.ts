import { expect, test } from 'vitest';
import { killTheLeader } from '../../scenario/built-in/kill-the-leader.ts';
import { partitionOf } from '../../projection/narration/event-subject.ts';
import { createWhyRun } from '../../testing/why-run.ts';
import { NO_FILTER, filterLog } from './log.ts';
import { servers } from '../../testing/servers.ts';

test('filters the log by subject, machine, partition and text in the current language', () => {
  const run = createWhyRun(killTheLeader);
  run.playTo(40_000);
  const { events } = run.view();
  const typesOf = (filter: Partial<typeof NO_FILTER>, language: 'en' | 'ko' = 'en'): readonly string[] =>
    filterLog(servers, events, { ...NO_FILTER, ...filter }, language).map((entry) => entry.event.type);
  expect(typesOf({})).toContain('ProcessKilled');
  expect(typesOf({ subject: 'replication' })).toContain('LeaderElected');
  expect(typesOf({ subject: 'replication' })).not.toContain('ProcessKilled');
  const elected = events.findLast((entry) => entry.event.type === 'LeaderElected' && entry.event.partition === 0);
  const ofIt = filterLog(servers, events, { ...NO_FILTER, host: elected?.host ?? '', partition: 'orders-0' }, 'en');
  expect(ofIt).toContain(elected);
  expect(ofIt.every((entry) => entry.host === elected?.host && partitionOf(entry) === 'orders-0')).toBe(true);
  expect(typesOf({ text: 'KILLED' })).toContain('ProcessKilled');
  expect(typesOf({ text: '컨트롤러' }, 'ko')).toContain('ControllerElected');
  expect(typesOf({ text: '컨트롤러' })).toEqual([]);
});
