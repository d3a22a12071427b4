import { expect, test } from 'vitest';
import { decideVerdict } from './verdict.ts';

test.each([
  [['order'], [], [], { outcome: 'passed', checked: ['order'] }],
  [['order'], [], ['duplicates'], { outcome: 'inconclusive', unchecked: ['duplicates'] }],
  [[], [], [], { outcome: 'inconclusive', unchecked: [] }],
  [['order'], ['loss'], ['duplicates'], { outcome: 'failed', failed: ['loss'] }],
  [[], ['loss'], [], { outcome: 'failed', failed: ['loss'] }],
])('checking %j, with %j failed and %j unchecked, gives %j', (checked, failed, unchecked, verdict) => {
  expect(decideVerdict({ checked, failed, unchecked })).toEqual(verdict);
});
