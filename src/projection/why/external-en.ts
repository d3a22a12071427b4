import { say, span } from '../narration/sentence.ts';
import { clock, type WhyTemplates } from './templates.ts';
import type { ExplainedError, ExternalFact } from './why-view.ts';

const MEANINGS: Readonly<Record<ExplainedError, string>> = {
  LEADER_NOT_AVAILABLE: 'A partition had no leader, because its topic was being created or its leader had failed.',
  UNKNOWN_TOPIC_OR_PARTITION:
    'The broker had no such topic or partition. One that is created on first use takes a moment.',
  TOPIC_ALREADY_EXISTS: 'A topic with that name existed already.',
  INVALID_REPLICATION_FACTOR: 'The replication factor was below 1, or above the number of available brokers.',
  COORDINATOR_NOT_AVAILABLE:
    'No coordinator was ready, because its internal topic was being created, had no leader or had too few in-sync replicas.',
  COORDINATOR_LOAD_IN_PROGRESS: 'The coordinator was still loading its state, or waiting for a block of producer ids.',
  NOT_COORDINATOR: 'That broker was not the coordinator, so the client must look the coordinator up again.',
  NOT_CONTROLLER: 'That broker was not the controller, so the client must look the controller up again.',
  REBALANCE_IN_PROGRESS: 'Its group was rebalancing, so the client must rejoin.',
  ILLEGAL_GENERATION: 'Its group had moved on to a newer generation, so the client must rejoin.',
  UNKNOWN_MEMBER_ID: 'The client was not a member of the group any more, so it must rejoin.',
  CONCURRENT_TRANSACTIONS: 'Its previous transaction was still being completed, so the client must retry.',
  PRODUCER_FENCED: 'A newer producer had taken over its transactional.id, or its transaction had timed out.',
};

/** The English sentences about real clients. */
export const externalFactsEnglish: Pick<WhyTemplates['facts'], ExternalFact['type']> = {
  externalRequest: ({ host }) => say`The external client ${host} sent a request.`,
  errorResponse: ({ api, error, brokerId, atUs }) =>
    say`Broker ${brokerId} responded to its ${api} request with ${span('out', error)} at ${clock(atUs)}.`,
  errorMeaning: ({ error }) => say`${MEANINGS[error]}`,
  connectionLost: ({ brokerId, atUs }) =>
    say`Its connection to broker ${brokerId} was closed or refused at ${clock(atUs)}.`,
  noResponses: ({ brokerId }) => say`Its requests to broker ${brokerId} get no response.`,
  noRecentErrors: () => say`In the last minute, no broker has sent it an error or closed its connection.`,
};
