import { incidentInEnglish } from '../narration/incidents-en.ts';
import { say } from '../narration/sentence.ts';
import type { WhyTemplates } from './templates.ts';
import type { ApplicationFact } from './why-view.ts';

/** The English sentences about what applications did with their records. */
export const applicationFactsEnglish: Pick<WhyTemplates['facts'], ApplicationFact['type']> = {
  shareState: ({ state, client }) =>
    ({
      available: say`No member holds this record, and the group has not finished with it. The leader can give it to any member that fetches from this partition.`,
      acquired: say`${client} fetched this record, so the leader locked it. No other member gets it until it is released or the lock expires.`,
      storing: say`The delivery to ${client} is over. The record stays acquired until the share coordinator has stored its next state.`,
      acknowledged: say`${client || 'A member'} accepted this record, and the share coordinator stored that.`,
      archived: say`A record is archived when it is rejected, fails too often, or has nothing to deliver. The group does not get it again.`,
      atLimit: say`Its delivery count reached share.delivery.count.limit, so the group does not get it again.`,
    })[state],
  shareWork: ({ key, offset, processingMs }) =>
    say`It is processing offset ${offset} of ${key}, which takes ${processingMs / 1000} s.`,
  shareWait: ({ groupId, on }) =>
    ({
      joining: say`It is trying to join share group ${groupId} through the group coordinator.`,
      assignment: say`It has joined share group ${groupId}. A later heartbeat brings its partitions, once the share coordinator has their state.`,
      records: say`It is waiting for a leader to give it a record that is available in share group ${groupId}.`,
      closing: say`It is closing its share sessions and leaving share group ${groupId}.`,
    })[on],
  incident: ({ incident }) => say`${incidentInEnglish(incident)}`,
  notCommitted: ({ client }) =>
    say`${client} had processed this record, but the group had no committed offset beyond it. Kafka knows only what is committed.`,
  committedFirst: ({ client }) =>
    say`${client} had received this record, and an offset beyond it was committed before it was processed.`,
  offsetWasReset: ({ groupId, offset }) => say`A command set the committed offset of group ${groupId} to ${offset}.`,
  poisonRecord: ({ key, offset }) =>
    say`Processing fails every time at offset ${offset} of ${key}. The application reads that record again, so the later ones wait.`,
  retryOutcome: ({ lost: { client, key, offset, retry } }) => {
    if (retry === null)
      return say`The leader had stored the batch at offset ${offset} of ${key}, but ${client} was not notified.`;
    return retry.offset === offset
      ? say`${client} sent the batch again. The leader recognized its producer id and sequence number, and returned offset ${offset} without storing it again.`
      : say`${client} sent the batch again. The leader did not recognize it, so it was stored at offsets ${offset} and ${retry.offset} of ${key}.`;
  },
  faultWasInjected: ({ api }) => say`A command had injected this fault for the next matching ${api} message.`,
};

export const applicationSubjectsEnglish: Pick<
  WhyTemplates['subjects'],
  'recordRepeated' | 'recordSkipped' | 'committedAt' | 'shareRecord' | 'shareConsumer'
> = {
  shareRecord: ({ groupId, key, offset, state }) =>
    say`Why is offset ${offset} of ${key} ${state} in share group ${groupId}?`,
  shareConsumer: ({ host }) => say`What is ${host} doing?`,
  recordRepeated: ({ groupId, key, offset }) =>
    say`Why did group ${groupId} process offset ${offset} of ${key} more than once?`,
  committedAt: ({ groupId, key, offset }) => say`Why did group ${groupId} move to offset ${offset} of ${key}?`,
  recordSkipped: ({ groupId, key, offset }) => say`Why did group ${groupId} skip offset ${offset} of ${key}?`,
};
