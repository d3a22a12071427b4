import { unreachable } from '../../engine/kernel/assert.ts';
import { orderIdOf } from '../../engine/protocol/database-messages.ts';
import { pluralize } from '../../projection/words-en.ts';
import type { Place } from '../format/code-exercise.ts';
import {
  OUTAGE_S,
  type CaseResult,
  type CheckRow,
  type FailureStep,
  type Fault,
  type Violation,
} from './check-result.ts';

function orderName(order: string): string {
  return `order #${orderIdOf(order)}`;
}

function placeName(place: Place): string {
  return 'table' in place ? `the table ${place.table}` : `the topic ${place.topic}`;
}

function isBills(place: Place): boolean {
  return 'table' in place && place.table === 'bills';
}

function committedOffset(offset: number | null): string {
  return offset === null ? '' : ` The committed offset is ${offset}.`;
}

function describeException(step: Extract<FailureStep, { type: 'threw' }>): string {
  const { client, line, error, otherOrder, message, isCaught } = step;
  const when = otherOrder === null ? 'Line' : `For ${orderName(otherOrder)}, line`;
  const detail = message === null ? '' : ` (“${message}”)`;
  return `${when} ${line} throws ${error}${detail}, which ${isCaught ? 'the program catches' : `ends ${client}`}.`;
}

function describeStep(step: FailureStep, order: string): string {
  const name = orderName(order);
  switch (step.type) {
    case 'polled':
      return step.firstOffset === step.lastOffset
        ? `poll() gives ${step.client} only offset ${step.firstOffset}, which is ${name}.`
        : `poll() gives ${step.client} offsets ${step.firstOffset} to ${step.lastOffset}, including ${name}.`;
    case 'tookFromShop':
      return `Line ${step.line} takes ${name} from a customer.`;
    case 'foundNoBill':
      return `Line ${step.line} of ${step.client} finds no bill for ${name}.`;
    case 'submitted':
      return `Line ${step.line} hands ${name} to the pool.`;
    case 'sent':
      return `Line ${step.line} of ${step.client} calls send() with ${name}.`;
    case 'inserted':
      return step.table === 'bills'
        ? `${step.client} bills ${name}.`
        : `${step.client} adds ${name} to the table ${step.table}.`;
    case 'deleted':
      return `${step.client} deletes ${name} from the table ${step.table}.`;
    case 'sendFailed':
      return `The producer gives up on ${name} with ${step.error}.`;
    case 'threw':
      return describeException(step);
    case 'leftLoop':
      return `The break in line ${step.line} leaves its loop.`;
    case 'seek':
      return `seek() moves the position of ${step.client} to offset ${step.offset}.`;
    case 'insertedWithoutCommit':
      return `${step.client} adds ${name} to the table ${step.table}, in a transaction that it does not commit.`;
    case 'aborted':
      return `The transaction with ${name} is aborted.`;
    case 'notCommitted':
      return `The transaction with ${name} is not committed, so read_committed consumers do not get it.`;
    case 'overtaken':
      return 'The producer retries the batches that have no response, but a later batch gets there first.';
    case 'crashed':
      return `${step.client} crashes before line ${step.line}.${committedOffset(step.committed)}`;
    case 'killed':
      return `${step.client} crashes while it is at line ${step.line}.${committedOffset(step.committed)}`;
    case 'lostRequest':
      return 'The connection breaks before the Produce request reaches the broker.';
    case 'paused':
      return `${step.client} pauses before line ${step.line}.${committedOffset(step.committed)}`;
    case 'startedAt':
      return `${step.client} starts reading at offset ${step.offset}.`;
    case 'lostResponse':
      return `The connection breaks before the ${step.api} response arrives.`;
    case 'retried':
      return 'The producer retries the batches that have no response.';
    case 'resumed':
      return `${step.client} resumes where it was.`;
    case 'exceededPollInterval':
      return `${step.client} exceeds max.poll.interval.ms and leaves its group.`;
    case 'exited':
      return `The program ends, and ${step.client} exits.`;
    case 'didNotStart':
      return `${step.client} does not start: ${step.message}`;
    case 'committed':
      return `The committed offset moves to ${step.offset}, past ${name}.`;
    case 'brokerKilled':
      return `Broker ${step.brokerId}${step.leaderOf === null ? '' : `, the leader of ${step.leaderOf},`} is killed.`;
    default:
      return unreachable(step);
  }
}

/** The English texts of a code check. */
export const checkTextsInEnglish = {
  verdict: {
    passed: 'Your code meets the goal',
    failed: 'Your code does not meet the goal yet',
    inconclusive: 'The check could not tell',
  },
  row: {
    none: 'No fault',
    crash: 'A crash, tried before every line',
    pause: 'A long pause before every line, with a second instance',
    lostResponse: 'A lost response to a write or a commit',
    leaderFailure: 'A failure of the partition leader',
  },
  rowOutcome: ({ outcome, caseCount, example }: CheckRow): string => {
    const violation = example?.violation ?? null;
    if (outcome === 'passed') return `Passed ${pluralize(caseCount, 'case')}`;
    if (outcome === 'notApplicable') return 'Does not occur';
    if (violation === null) return outcome === 'notTried' ? 'Not tried' : 'Could not tell';
    const bills = isBills(violation.place);
    return {
      missing: bills ? 'Misses a bill' : 'Loses an order',
      duplicate: bills ? 'Bills twice' : 'Repeats an order',
      reordered: 'Reorders',
      uncommitted: 'Lag never reaches 0',
      unexpected: bills ? 'Bills wrongly' : 'Writes a wrong order',
    }[violation.kind];
  },
  fault: (fault: Fault): string => {
    if (fault.kind === 'none') return 'A run without a fault';
    if (fault.kind === 'lostResponse') return `A lost ${fault.api} response`;
    if (fault.kind === 'leaderFailure' && fault.isUnreachable === true)
      return `The leader of ${fault.partition} is unreachable for ${OUTAGE_S} s`;
    if (fault.kind === 'leaderFailure') return `A failure of the leader of ${fault.partition}`;
    if (fault.kind === 'crash' && fault.isDuringSend === true)
      return `A crash while the send of line ${fault.line} is retried`;
    return `A ${fault.kind === 'crash' ? 'crash' : 'long pause'} before line ${fault.line}`;
  },
  step: describeStep,
  violation: ({ kind, place, order }: Violation): string => {
    const name = `Order #${orderIdOf(order)}`;
    if (kind === 'uncommitted')
      return `The committed offset never passes ${orderName(order)}, so every restart would read it again.`;
    if (isBills(place) && kind !== 'reordered')
      return `${name} ${{ missing: 'has no bill', duplicate: 'was billed more than once', unexpected: 'must not be billed' }[kind]}.`;
    return {
      missing: `${name} is missing from ${placeName(place)}.`,
      duplicate: `${name} is in ${placeName(place)} more than once.`,
      reordered: `${name} is stored after a later order in ${placeName(place)}.`,
      unexpected: `${name} is in ${placeName(place)}, where it does not belong.`,
    }[kind];
  },
  inconclusive: ({ busyWith }: CaseResult): string =>
    busyWith !== undefined
      ? `No rule was broken, but the application never finished. It was still handling ${orderName(busyWith)} when the check stopped.`
      : 'No rule was broken, but the application never finished its work, or it had no orders.',
  tried: (caseCount: number): string => `Highwater ran ${pluralize(caseCount, 'case')}. This is a test, not a proof.`,
};

export type CheckTexts = typeof checkTextsInEnglish;
