import { isSameReplica } from '../../../engine/control-plane/kraft/raft/raft-state.ts';
import type { MetadataRecord } from '../../../engine/control-plane/kraft/records/metadata-record.ts';
import type { Command } from '../../../engine/world/command.ts';
import { serversOf } from '../../../engine/world/cluster-image.ts';
import { check } from '../properties.ts';
import { numbersIn } from '../statements.ts';
import { all, checkLabel, countIn, numberAt, textOf } from './drawn.ts';
import { recordsOf, type RaftOracle, type TracedLog } from './raft-oracle.ts';
import { RECORD_TITLES } from './record-titles.ts';

/** Compares the metadata logs, the high watermark, the posts and the observers with the trace. */
export function checkMetadataLogs(scene: Element, raft: RaftOracle, showsDetails: boolean): void {
  check(!raft.hasTruncatedCommit, 'a committed record is never truncated', 'a controller has lost one');
  const line = scene.querySelector('[data-high-watermark]');
  const highWatermark = line === null ? null : numberAt(line, 'data-high-watermark');
  if (scene.querySelector('.quorum-watermark') !== null) checkHighWatermark(highWatermark, raft);
  for (const card of all(scene, '[data-controller]')) {
    const id = numberAt(card, 'data-controller');
    // With Details, a running controller's log is drawn as that controller knows it.
    const ownEnd = showsDetails ? raft.server(id)?.raft.highWatermark : undefined;
    checkRows(card, raft, ownEnd ?? highWatermark ?? knownEndOf(raft));
    checkMarks(card, raft, ownEnd ?? highWatermark);
    checkPosts(card, raft);
  }
  for (const observer of all(scene, '[data-observer]')) checkObserver(observer, raft);
  checkRecordLine(scene, raft);
}

/** Returns the end of the committed records that a running node knows of, or null if none knows of any. */
function knownEndOf(raft: RaftOracle): number | null {
  const ends = serversOf(raft.oracle.world).map(({ brokerId, quorumId }) => {
    const id = quorumId ?? brokerId ?? -1;
    const end = raft.log(id).findIndex((_, at) => !raft.isCommitted(raft.log(id), at));
    return Math.min(raft.replayedEnd(id), end < 0 ? Infinity : end);
  });
  return ends.some((end) => end > 0) ? Math.max(...ends) : null;
}

/** A leader that dies can take with it the knowledge of its last commit. Only NoOpRecords may then be left out. */
function checkHighWatermark(drawn: number | null, raft: RaftOracle): void {
  const { committed } = raft;
  const known = knownEndOf(raft);
  const isTrue =
    drawn === null
      ? known === null
      : drawn >= (known ?? 0) &&
        drawn <= committed.length &&
        recordsOf(committed).every(({ type }, at) => at < drawn || type === 'NoOpRecord');
  check(isTrue, 'the high watermark is the end of the committed records', `${drawn}, but ${committed.length}`);
}

function checkRows(card: Element, raft: RaftOracle, knownEnd: number | null): void {
  const id = numberAt(card, 'data-controller');
  const log = raft.log(id);
  const records = recordsOf(log);
  let nextOffset = rangeIn(card.querySelector('.metadata-summary'))?.end ?? 0;
  for (const row of all(card, '.metadata-row').toReversed()) {
    const [from, end] = [numberAt(row, 'data-from'), numberAt(row, 'data-end')];
    const place = `"${row.getAttribute('aria-label')}" on controller ${id}, with ${raft.committed.length} committed`;
    const epoch = log[from]?.epoch ?? -1;
    const hasEpoch = !row.hasAttribute('data-epoch') || numberAt(row, 'data-epoch') === epoch;
    const range = rangeIn(row.querySelector('.mono'));
    check(
      from === nextOffset && end <= log.length && hasEpoch && range?.from === from && range.end === end,
      'a log shows its records',
      place,
    );
    checkLabel(RECORD_TITLES, row.getAttribute('title') ?? '', { raft, epoch, records: records.slice(from, end) });
    if (row.classList.contains('mine'))
      check(isRequested(raft, log, from), 'a marked row is the change that the user asked for', place);
    const isCommitted = raft.isCommitted(log, end - 1);
    if (row.classList.contains('committed'))
      check(isCommitted && raft.isOnMajority(end - 1), 'a row that is drawn as committed is on a majority', place);
    else if (row.classList.contains('diverged'))
      check(raft.divergenceOf(log) < end, 'a row that is drawn as diverged has been replaced', place);
    else if (row.classList.contains('uncommitted')) {
      check(
        !isCommitted || (knownEnd !== null && knownEnd >= 0 && end > knownEnd),
        'a committed row is drawn as committed',
        place,
      );
      check(!isReplaced(raft, log, from), 'a replaced row is drawn as diverged', place);
    } else {
      // A log cannot be compared with a snapshot that has replaced this offset, or the one at which the logs diverged.
      const offset = Math.min(from, raft.divergenceOf(log));
      const isCompacted = raft.snapshots().some(({ nodeId, endOffset }) => nodeId !== id && endOffset > offset);
      const isInDoubt = raft.hasLostDisk && raft.leaderId === null;
      check((knownEnd ?? -1) < 0 || isCompacted || isInDoubt, 'a row says whether it is committed', place);
    }
    nextOffset = end;
  }
  check(nextOffset === log.length, 'a log shows its end', `${nextOffset} on controller ${id}, but ${log.length}`);
}

const REQUESTED_RECORDS: Readonly<Partial<Record<Command['type'], MetadataRecord['type']>>> = {
  createTopic: 'TopicRecord',
  deleteTopic: 'RemoveTopicRecord',
  createPartitions: 'PartitionRecord',
  alterConfig: 'ConfigRecord',
  alterClientQuotas: 'ClientQuotaRecord',
  electLeaders: 'PartitionChangeRecord',
  alterPartitionReassignments: 'PartitionChangeRecord',
  addRaftVoter: 'VotersRecord',
  removeRaftVoter: 'VotersRecord',
};

/** Returns whether a batch has the kind of record that one of the user's earlier commands asked for. */
function isRequested(raft: RaftOracle, log: TracedLog, offset: number): boolean {
  const { baseOffset, epoch, records = [] } = log[offset] ?? {};
  const appended = raft
    .events('MetadataBatchAppended')
    .find((one) => one.baseOffset === baseOffset && one.epoch === epoch);
  return raft.oracle.world.commands.some(
    ({ atUs, command }) =>
      atUs < (appended?.atUs ?? 0) && records.some(({ type }) => type === REQUESTED_RECORDS[command.type]),
  );
}

/** Without a leader, either of two records that are not committed can still win. */
function isReplaced(raft: RaftOracle, log: TracedLog, offset: number): boolean {
  const from = raft.divergenceOf(log);
  return from <= offset && (raft.leaderId !== null || from < (knownEndOf(raft) ?? 0));
}

/** Reads a range such as `3–7`. Its end is exclusive in the result. */
function rangeIn(element: Element | null): { readonly from: number; readonly end: number } | null {
  const [from, last = from] = numbersIn(element?.textContent ?? '');
  return from === undefined || last === undefined ? null : { from, end: last + 1 };
}

function checkMarks(card: Element, raft: RaftOracle, highWatermark: number | null): void {
  const id = numberAt(card, 'data-controller');
  const log = raft.log(id);
  const summary = card.querySelector('.metadata-summary');
  const end = rangeIn(summary)?.end ?? 0;
  const place = `${textOf(summary)} on controller ${id}`;
  if (summary?.classList.contains('wet') === true)
    check(raft.isCommitted(log, end - 1), 'a row that is drawn as committed is on a majority', place);
  if (summary?.classList.contains('snapshot') === true) {
    check(
      raft.snapshots().some(({ nodeId, endOffset }) => nodeId === id && endOffset === end),
      'a drawn snapshot was written or fetched',
      place,
    );
  }
  const mark = card.querySelector('.metadata-mark');
  if (mark?.classList.contains('struck') === true) {
    const { from, to } = raft.events('MetadataLogTruncated').findLast(({ nodeId }) => nodeId === id) ?? {};
    const range = rangeIn(mark);
    check(range?.from === to && range?.end === from, 'the struck records were truncated', textOf(mark));
  } else if (mark !== null && highWatermark !== null) {
    const [count] = numbersIn(mark.textContent.replace(',', ''));
    check(count === highWatermark - log.length, 'a log counts the committed records that it lacks', textOf(mark));
  }
}

/** The leader takes each voter's log end offset from its latest valid Fetch request in this epoch. */
function checkPosts(card: Element, raft: RaftOracle): void {
  const id = numberAt(card, 'data-controller');
  const posts = all(card, '[data-post]');
  const leader = raft.server(id)?.raft;
  if (posts.length === 0) return;
  const property = 'a post shows what the leader knows of a log';
  const voterIds = posts.map((post) => numberAt(post, 'data-post'));
  check(
    id === raft.leaderId &&
      leader?.role.name === 'Leader' &&
      voterIds.join() === raft.voters.map((one) => one.id).join(),
    property,
    `controller ${id} has the posts ${voterIds.join()}`,
  );
  for (const [i, voter] of raft.voters.entries()) {
    const drawn = posts[i]?.textContent ?? '';
    const fetched = leader.role.replicas.find((one) => isSameReplica(voter, one));
    const expected = voter.id === id ? raft.log(id).length : (fetched?.endOffset ?? '?');
    const wasReported = raft.messages.some(
      (sent) =>
        sent.from === raft.hostOf(voter.id) &&
        sent.to === raft.hostOf(id) &&
        raft.isReceived(sent) &&
        sent.message.kind === 'request' &&
        sent.message.api === 'Fetch' &&
        sent.message.body.topics[0]?.partitions[0]?.fetchOffset === expected,
    );
    check(
      drawn === String(expected) && (fetched === undefined || wasReported),
      property,
      `${drawn} for ${voter.id}, but ${expected}`,
    );
  }
}

function checkObserver(observer: Element, raft: RaftOracle): void {
  const id = numberAt(observer, 'data-observer');
  const offset = observer.querySelector('[data-metadata-offset]');
  const text = textOf(observer);
  check(
    !raft.controllerIds.includes(id) && Number(offset?.textContent ?? -1) === raft.replayedEnd(id) - 1,
    'an observer shows how far it has replayed',
    `${text}, but below ${raft.replayedEnd(id)}`,
  );
  const [, behind] = /([\d,]+) behind/.exec(text) ?? [];
  const lacking = countIn(behind) + raft.replayedEnd(id);
  check(
    behind === undefined || (lacking <= raft.committed.length && lacking >= (knownEndOf(raft) ?? 0)),
    'a log counts the committed records that it lacks',
    text,
  );
  const isLive = raft.oracle.image.liveBrokers.includes(id);
  check(!/fenced/.test(text) || isLive === text.includes('fenced in'), 'an observer shows whether it is fenced', text);
}

function checkRecordLine(scene: Element, raft: RaftOracle): void {
  const text = textOf(scene.querySelector('.record-line p'));
  const [, offset, type] = /^\|(\d+)\|(\w+)\|/.exec(text) ?? [];
  if (offset === undefined) return;
  const isTrueOf = (log: TracedLog): boolean => {
    if (recordsOf(log)[+offset]?.type !== type) return false;
    if (text.includes('does not have this record')) return log[+offset] !== raft.newestLog[+offset];
    if (text.includes('Committed.')) return raft.isCommitted(log, +offset);
    return !text.includes('Not committed') || !raft.isCommitted(log, +offset) || type === 'NoOpRecord';
  };
  check(
    raft.controllerIds.some((id) => isTrueOf(raft.log(id))),
    'the decoded record is in a log',
    text,
  );
}
