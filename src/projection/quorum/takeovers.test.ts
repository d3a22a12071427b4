import { expect, test } from 'vitest';
import type { EventView } from '../view.ts';
import { takeoversIn } from './takeovers.ts';

const events = [10, 20, 30, 40, 50, 60].map((atUs) => ({ atUs, event: { type: 'ControllerElected' } }) as EventView);

test('the first failover and the latest three are compared, and the first election is none', () => {
  expect(takeoversIn(events)).toEqual([20, 40, 50, 60]);
});

test('a failover that has left the history is not compared', () => {
  expect(takeoversIn(events, 45)).toEqual([50, 60]);
});
