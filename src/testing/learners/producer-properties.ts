import type { ProducerBatch, ProducerState } from '../../engine/client/producer/producer-state.ts';
import { arrayToList } from '../../engine/kernel/persistent-array.ts';
import { mapValues } from '../../engine/kernel/persistent-map.ts';
import { batchesBetween } from '../../engine/log/read.ts';
import { producerInProcess } from '../../engine/machine/process-kinds.ts';
import * as header from '../../engine/protocol/record-batch.ts';
import { byteSize } from '../../projection/narration/format.ts';
import type { Oracle } from './oracle.ts';
import { PRODUCER_STATEMENTS } from './producer-statements.ts';
import { check, checkStatements } from './properties.ts';
import type { Screen } from './screen.ts';

/** Compares the drawing of Producer with the producer's accumulator, and with the leaders' logs. */
export function checkProducer(container: HTMLElement, screen: Screen, oracle: Oracle): void {
  const scene = container.querySelector('.producer-scene');
  const host = scene?.getAttribute('data-producer');
  const isExpected = screen.level === 'producer' && screen.key !== null && !/has no producer|codec/.test(screen.text);
  check(scene !== null || !isExpected, 'the producer is drawn', screen.text);
  if (scene === null || host === undefined || host === null) return;
  const state = producerInProcess(oracle.runner(host).state.process.state);
  const queued = state === null ? [] : mapValues(state.queues).flat();
  const inFlight = state === null ? [] : mapValues(state.requests).flatMap(({ batches }) => batches);
  checkPlaces(scene, { queued, inFlight });
  checkMemory(scene, [...queued, ...inFlight], state?.usedBytes ?? 0);
  if (state !== null) checkSequences(scene, state, oracle);
  checkStatements(PRODUCER_STATEMENTS, `${screen.narrator}|`, { oracle, host, state });
}

function all(parent: Element, selector: string): Element[] {
  return [...parent.querySelectorAll(selector)];
}

function sumOf(elements: readonly Element[], attribute: string): number {
  return elements.reduce((sum, element) => sum + Number(element.getAttribute(attribute)), 0);
}

function recordCountOf(batches: readonly ProducerBatch[]): number {
  return batches.reduce((sum, { records }) => sum + records.length, 0);
}

/** Each record that has no result yet is drawn or counted once: in a queue, or in a request. */
function checkPlaces(
  scene: Element,
  { queued, inFlight }: Readonly<Record<'queued' | 'inFlight', readonly ProducerBatch[]>>,
): void {
  const property = 'each unacknowledged record is in one place';
  const records = [...queued, ...inFlight].flatMap((batch) => arrayToList(batch.records).map(({ record }) => record));
  check(new Set(records).size === records.length, property, 'a record is in two batches');
  const [inQueues, inRequests] = [
    sumOf(all(scene, '[data-queued]'), 'data-queued'),
    sumOf(all(scene, '.request-lane [data-records], .producer-head[data-records]'), 'data-records'),
  ];
  check(inQueues === recordCountOf(queued), property, `${inQueues} of ${recordCountOf(queued)} are in queues`);
  check(
    inRequests === recordCountOf(inFlight),
    property,
    `${inRequests} of ${recordCountOf(inFlight)} are in requests`,
  );
  const drawn = all(scene, '[data-batch]');
  const ids = drawn.map((element) => Number(element.getAttribute('data-batch')));
  check(new Set(ids).size === ids.length, property, `the batches ${ids.join()} are drawn`);
  for (const [i, element] of drawn.entries()) {
    const row = element.closest('[data-row]')?.getAttribute('data-row');
    const batch = (row === undefined ? inFlight : queued).find(({ id }) => id === ids[i]);
    const place = row ?? element.querySelector('span')?.textContent;
    check(
      batch !== undefined && `${batch.topic}-${batch.partition}` === place,
      property,
      `batch ${ids[i]} is in ${place}`,
    );
    if (!element.classList.contains('batch-buffer')) continue;
    const count =
      all(element, '.batched-record').length + Number(element.querySelector('.batch-earlier')?.textContent ?? 0);
    check(count === batch.records.length, 'an open batch shows or counts its records', `${count} in ${place}`);
  }
  check(all(scene, '.mine:not(.message-cargo)').length <= 1, property, 'the followed record is drawn twice');
}

function checkMemory(scene: Element, batches: readonly ProducerBatch[], usedBytes: number): void {
  const memory = scene.querySelector('.producer-memory');
  if (memory === null) return;
  const drawnBytes = sumOf(all(memory, '.used'), 'data-bytes');
  const heldBytes = batches.reduce((sum, { isSplit, bufferBytes }) => sum + (isSplit ? 0 : bufferBytes), 0);
  check(
    drawnBytes === usedBytes && heldBytes === usedBytes && memory.textContent.includes(byteSize(usedBytes)),
    'the allocated blocks equal the buffer in use',
    `${drawnBytes} drawn, ${heldBytes} in batches and ${usedBytes} in use`,
  );
}

/** The number that a leader expects follows the last one that its log has of this producer. */
function checkSequences(
  scene: Element,
  { transactionManager: manager, requests }: ProducerState,
  oracle: Oracle,
): void {
  for (const element of all(scene, '[data-broker] [data-partition]')) {
    const [, drawn] = /next seq(?:uence)? (\d+)/.exec(element.querySelector('small')?.textContent ?? '') ?? [];
    const brokerId = Number(element.closest('[data-broker]')?.getAttribute('data-broker'));
    const log = oracle.replica(element.getAttribute('data-partition') ?? '', brokerId)?.log;
    if (drawn === undefined || log === undefined) continue;
    const last = batchesBetween(log, log.logStartOffset, Number.MAX_SAFE_INTEGER).findLast(
      (batch) => header.producerId(batch) === manager?.producerId,
    );
    // Without a batch of records in the current epoch, the log alone does not tell.
    if (last === undefined || header.isControlBatch(last) || header.producerEpoch(last) !== manager?.producerEpoch)
      continue;
    const next = header.baseSequence(last) + header.recordCount(last);
    check(Number(drawn) === next, 'the next sequence follows the log', `${element.textContent}, but ${next}`);
  }
  for (const lane of all(scene, '[data-lane]')) {
    const count = mapValues(requests).filter(({ nodeId }) => String(nodeId) === lane.getAttribute('data-lane')).length;
    check(
      lane.querySelector('header p')?.textContent.startsWith(`${count} of`) === true,
      'a lane counts its requests',
      lane.textContent,
    );
  }
}
