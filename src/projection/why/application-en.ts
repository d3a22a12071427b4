import { incidentInEnglish } from '../narration/incidents-en.ts';
import { say } from '../narration/sentence.ts';
import type { WhyTemplates } from './templates.ts';
import type { ApplicationFact } from './why-view.ts';

/** The English sentences about what applications did with their records. */
export const applicationFactsEnglish: Pick<WhyTemplates['facts'], ApplicationFact['type']> = {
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
  'recordRepeated' | 'recordSkipped' | 'committedAt'
> = {
  recordRepeated: ({ groupId, key, offset }) =>
    say`Why did group ${groupId} process offset ${offset} of ${key} more than once?`,
  committedAt: ({ groupId, key, offset }) => say`Why did group ${groupId} move to offset ${offset} of ${key}?`,
  recordSkipped: ({ groupId, key, offset }) => say`Why did group ${groupId} skip offset ${offset} of ${key}?`,
};
