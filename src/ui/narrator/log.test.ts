import { expect, test } from 'vitest';
import { killTheLeader } from '../../scenario/built-in/kill-the-leader.ts';
import { createWhyRun } from '../../testing/why-run.ts';
import { NO_FILTER, filterLog } from './log.ts';
import { servers } from '../../testing/servers.ts';

test('filters the log by subject and by text in the current language', () => {
  const run = createWhyRun(killTheLeader);
  run.playTo(40_000);
  const { events } = run.view();
  const typesOf = (filter: Partial<typeof NO_FILTER>, language: 'en' | 'ko' = 'en'): readonly string[] =>
    filterLog(servers, events, { ...NO_FILTER, ...filter }, language).map((entry) => entry.event.type);
  expect(typesOf({})).toContain('ProcessKilled');
  expect(typesOf({ subject: 'replication' })).toContain('LeaderElected');
  expect(typesOf({ subject: 'replication' })).not.toContain('ProcessKilled');
  expect(typesOf({ text: 'KILLED' })).toContain('ProcessKilled');
  expect(typesOf({ text: '컨트롤러' }, 'ko')).toContain('ControllerElected');
  expect(typesOf({ text: '컨트롤러' })).toEqual([]);
});
