import { expect, test } from 'vitest';
import type { ErrorName } from '../../protocol/errors.ts';
import { errorMessage } from './error-messages.ts';

/** What ends a transaction, or its producer, or refuses what a tool asked for. */
const TOLD: readonly ErrorName[] = [
  'PRODUCER_FENCED',
  'INVALID_TXN_STATE',
  'INVALID_PRODUCER_ID_MAPPING',
  'INVALID_TRANSACTION_TIMEOUT',
  'UNKNOWN_PRODUCER_ID',
  'TRANSACTION_ABORTABLE',
  'FENCED_INSTANCE_ID',
  'ILLEGAL_GENERATION',
  'NON_EMPTY_GROUP',
  'GROUP_ID_NOT_FOUND',
];

test.each(TOLD)('%s is told in a sentence, not by its bare name', (name) => {
  expect(errorMessage(name)).toMatch(/^[A-Z][a-z]* .+\.$/);
});
