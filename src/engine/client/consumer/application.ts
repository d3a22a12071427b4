import { partitionName } from '../../kernel/partition-name.ts';
import { mapGet } from '../../kernel/persistent-map.ts';
import { scaleDraw } from '../../kernel/random.ts';
import { msToUs, type InstantUs } from '../../kernel/units.ts';
import type { ClientTrace } from '../trace.ts';
import { simulatesProcessing, type Application, type PolledRecord } from './state/application-state.ts';
import type { Work } from './state/consumer-state.ts';
import { allConsumed, sendCommit } from './group/commits.ts';
import { timeOutCommit } from './group/commit-outcome.ts';
import { findCoordinator } from './group/coordinator-requests.ts';
import { nextLookupUs } from './state/coordinator-lookup.ts';
import { isMember } from './state/group-member.ts';
import { seekTo } from './state/put-partition.ts';
import { blockPartition, isPoison, unblockPartition } from './poison-record.ts';

/** Updates the state of the application, which runs the usual loop of poll, process and commit. */

export function changeApplication(work: Work, fields: Partial<Application>): void {
  work.state.application = { ...work.state.application, ...fields };
}

export function hasWork({ state }: Work): boolean {
  return state.config.isDriven === true || simulatesProcessing(state.config, state.group !== null);
}

/** Starts committing or processing the records returned by poll(). */
export function beginWork(work: Work, records: readonly PolledRecord[]): void {
  changeApplication(work, { records, next: 0, sinceUs: work.scope.context.nowUs });
  if (work.state.config.isDriven === true) handOver(work);
  else if (work.state.config.commit === 'beforeProcessing') beginCommit(work);
  else beginProcessing(work);
}

function beginProcessing(work: Work): void {
  changeApplication(work, {
    status: 'processing',
    doneUs: work.scope.context.nowUs + msToUs(work.state.config.processingMs ?? 0),
  });
}

/** Calls commitSync(), by default with the current positions. */
export function beginCommit(
  work: Work,
  offsets: Application['offsets'] = isMember(work) ? allConsumed(work) : [],
): void {
  const { nowUs } = work.scope.context;
  changeApplication(work, {
    status: 'committing',
    commit: 'toSend',
    offsets,
    doneUs: nowUs,
    untilUs: nowUs + msToUs(work.state.settings.apiTimeoutMs),
  });
}

/** Advances the application until it polls again or has to wait. */
export function advanceApplication(work: Work): void {
  while (stepApplication(work));
}

function stepApplication(work: Work): boolean {
  const { status, doneUs } = work.state.application;
  if (status === 'processing') {
    if (doneUs > work.scope.context.nowUs) return false;
    finishRecord(work);
    return true;
  }
  return status === 'committing' && advanceCommit(work);
}

function finishRecord(work: Work): void {
  const { records, next, processedCount, failedCount, doneUs } = work.state.application;
  const { failEvery, processingMs, commit } = work.state.config;
  const record = records[next];
  if (record !== undefined) {
    const isPoisoned = isPoison(work, record);
    const fails =
      isPoisoned ||
      (failEvery !== undefined && failEvery > 0 && scaleDraw(work.scope.context.draw('processing'), failEvery) === 0);
    const { complete: _, ...place } = record;
    const fields = { client: work.state.config.clientId, ...place };
    const event: ClientTrace = fails
      ? { type: 'ProcessingFailed', ...fields }
      : { type: 'RecordProcessed', commit: commit ?? 'auto', ...fields };
    work.scope.effects.push({ type: 'trace', event });
    if (!fails) unblockPartition(work, record);
    if (isPoisoned) {
      blockPartition(work, record);
      changeApplication(work, { failedCount: failedCount + 1, doneUs: doneUs + msToUs(processingMs ?? 0) });
    } else if (fails) {
      rewindTo(work, records.slice(next));
      changeApplication(work, { failedCount: failedCount + 1, records: [] });
    } else
      changeApplication(work, {
        processedCount: processedCount + 1,
        next: next + 1,
        doneUs: doneUs + msToUs(processingMs ?? 0),
      });
  }
  const { application } = work.state;
  if (application.next < application.records.length) return;
  if (work.state.config.isEmbedded === true) handOver(work);
  else if (commit === 'afterProcessing') beginCommit(work);
  else returnToPoll(work);
}

/** Stays between polls until the application that embeds the consumer commits or polls again. */
export function handOver(work: Work): void {
  changeApplication(work, { status: 'processing', doneUs: Infinity });
}

export function isHandedOver({ status, doneUs }: Application): boolean {
  return status === 'processing' && doneUs === Infinity;
}

export function returnToPoll(work: Work): void {
  changeApplication(work, { status: 'polling', records: [], next: 0, doneUs: Infinity, untilUs: Infinity });
}

/** Advances commitSync(), retrying retriable errors. Returns true once the application can continue. */
function advanceCommit(work: Work): boolean {
  const outcome = commitOutcome(work);
  if (outcome === 'waits') return false;
  const { records } = work.state.application;
  const isBefore = work.state.config.commit === 'beforeProcessing' && records.length > 0;
  if (work.state.config.isEmbedded === true) handOver(work);
  else if (!isBefore) returnToPoll(work);
  else if (outcome === 'committed') beginProcessing(work);
  else {
    // Another member may now receive these records, so processing them without a commit would duplicate the work.
    rewindTo(work, records);
    returnToPoll(work);
  }
  return true;
}

/** Returns the time of the application's next scheduled step, or Infinity while it is polling. */
export function nextApplicationWorkUs({ state, scope }: Work): InstantUs {
  const { status, doneUs, untilUs, commit } = state.application;
  if (status === 'polling') return Infinity;
  if (status === 'processing') return doneUs;
  if (commit !== 'toSend' || state.group === null) return untilUs;
  return Math.min(untilUs, doneUs > scope.context.nowUs ? doneUs : nextLookupUs(state.group.coordinator));
}

/** Sends the pending commit when it is due and returns its status. close() uses it too. */
export function commitOutcome(work: Work): 'waits' | 'committed' | 'refused' {
  const { commit, doneUs, untilUs, offsets } = work.state.application;
  const { nowUs } = work.scope.context;
  if (commit === 'committed' || commit === 'refused') return commit;
  if (!isMember(work)) return 'refused';
  if (commit === 'toSend' && offsets.length === 0) return 'committed';
  if (untilUs <= nowUs) {
    timeOutCommit(work);
    return 'refused';
  }
  if (commit === 'sent' || doneUs > nowUs) return 'waits';
  const sent = sendCommit(work, 'application', offsets);
  if (sent === 'noCoordinator') findCoordinator(work);
  else changeApplication(work, { commit: sent === 'sent' ? 'sent' : 'refused' });
  return sent === 'noGeneration' ? 'refused' : 'waits';
}

/** Seeks each partition to the first of these records, so that the next poll() returns them again. */
export function rewindTo(work: Work, records: readonly PolledRecord[]): void {
  const seen = new Set<string>();
  for (const { topic, partition, offset } of records) {
    const key = partitionName(topic, partition);
    const part = mapGet(work.state.partitions, key);
    if (seen.has(key) || part === undefined) continue;
    seen.add(key);
    seekTo(work, part, offset);
  }
}
