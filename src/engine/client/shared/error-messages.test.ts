import { expect, test } from 'vitest';
import type { ErrorName } from '../../protocol/errors.ts';
import { errorMessage } from './error-messages.ts';

/** The errors that end a transaction or its producer, or reject a tool's request. */
const USER_VISIBLE_ERRORS: readonly ErrorName[] = [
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

test.each(USER_VISIBLE_ERRORS)('%s has a full sentence as its message', (name) => {
  expect(errorMessage(name)).toMatch(/^[A-Z][a-z]* .+\.$/);
});
