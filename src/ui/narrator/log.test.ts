import { expect, test } from 'vitest';
import { killTheLeader } from '../../scenario/built-in/kill-the-leader.ts';
import { partitionOf } from '../../projection/narration/event-subject.ts';
import { askedRun } from '../../testing/asked-run.ts';
import { EVERYTHING, logOf } from './log.ts';
import { servers } from '../../testing/servers.ts';

test('filters the log by subject, machine, partition and text in the current language', () => {
  const run = askedRun(killTheLeader);
  run.playTo(40_000);
  const { events } = run.view();
  const typesOf = (filter: Partial<typeof EVERYTHING>, language: 'en' | 'ko' = 'en'): readonly string[] =>
    logOf(servers, events, { ...EVERYTHING, ...filter }, language).map((told) => told.event.type);
  expect(typesOf({})).toContain('ProcessKilled');
  expect(typesOf({ subject: 'replication' })).toContain('LeaderElected');
  expect(typesOf({ subject: 'replication' })).not.toContain('ProcessKilled');
  const elected = events.findLast((told) => told.event.type === 'LeaderElected' && told.event.partition === 0);
  const ofIt = logOf(servers, events, { ...EVERYTHING, host: elected?.host ?? '', partition: 'orders-0' }, 'en');
  expect(ofIt).toContain(elected);
  expect(ofIt.every((told) => told.host === elected?.host && partitionOf(told) === 'orders-0')).toBe(true);
  expect(typesOf({ text: 'KILLED' })).toContain('ProcessKilled');
  expect(typesOf({ text: '컨트롤러' }, 'ko')).toContain('ControllerElected');
  expect(typesOf({ text: '컨트롤러' })).toEqual([]);
});
