import { expect, test } from 'vitest';
import { goalOf } from './goal-conditions.ts';

test.each([
  ['b2', 'Broker 2 is running', '브로커 2가 실행 중이다'],
  ['c101', 'Controller 101 is running', '컨트롤러 101이 실행 중이다'],
  ['consumer-1', 'consumer-1 is running', 'consumer-1이 실행 중이다'],
])('a goal names the machine %s as the stage does', (machine, en, ko) => {
  expect(goalOf({ kind: 'running', machine })).toMatchObject({ en, ko });
});
