import { expect, test } from 'vitest';
import { COORDINATOR_LOSS, simulateCoordinatorLoss } from './coordinator-loss.ts';

test('the simulated consumers lose their only coordinator as the Java consumers do', () => {
  expect(COORDINATOR_LOSS.outcome(simulateCoordinatorLoss())).toEqual(COORDINATOR_LOSS.expected);
});
