import { required, unreachable } from '../../kernel/assert.ts';
import { partitionName } from '../../kernel/partition-name.ts';
import { mapGet } from '../../kernel/persistent-map.ts';
import { msToUs } from '../../kernel/units.ts';
import { beginCommit, changeApplication, handOver, isHandedOver, returnToPoll } from '../consumer/application.ts';
import { sendCommit } from '../consumer/group/commits.ts';
import type { PolledRecord } from '../consumer/state/application-state.ts';
import { isMember } from '../consumer/state/group-member.ts';
import { seekTo } from '../consumer/state/put-partition.ts';
import { callConsumer } from '../embedding/embedded-clients.ts';
import { completedMembership } from '../embedding/input-offsets.ts';
import { isDue, setVariables, wakeAfter, type Calls, type Outcome, type Work } from './application-state.ts';
import { illegalState } from './exceptions.ts';
import { WAIT_MS, type ConsumerEffect } from './statements.ts';

/** The methods of KafkaConsumer. */
export const CONSUMER_CALLS: Calls<ConsumerEffect> = {
  start(work, { call }) {
    switch (call) {
      case 'subscribe':
        work.state.isSubscribed = true;
        return 'next';
      case 'poll':
        return startPoll(work);
      case 'commitSync':
        // Before its first poll() the consumer has no position to commit.
        if (work.state.clients.consumer === 'new') return 'next';
        callConsumer(work, beginCommit);
        return resumeCommit(work);
      case 'commitRecord': {
        const { topic, partition, offset } = currentRecord(work);
        callConsumer(work, (own) => beginCommit(own, [{ topic, partition, offset: offset + 1, leaderEpoch: -1 }]));
        return resumeCommit(work);
      }
      case 'commitAsync':
        // `Simplified:` without a known coordinator the commit fails, while Kafka looks the coordinator up once.
        callConsumer(work, (consumer) => isMember(consumer) && sendCommit(consumer, 'abandoned'));
        return 'next';
      case 'seekToRecord':
        return seek(work, currentRecord(work));
      default:
        return unreachable(call);
    }
  },

  resume: (work, { call }) => (call === 'poll' ? resumePoll(work) : resumeCommit(work)),
};

function currentRecord({ state: { variables } }: Work): PolledRecord {
  return required(variables.records[variables.recordIndex], 'a record inside the loop over records');
}

function startPoll(work: Work): Outcome {
  if (!work.state.isSubscribed)
    return illegalState('Consumer is not subscribed to any topics or assigned any partitions');
  work.state.clients = { ...work.state.clients, consumer: 'open' };
  wakeAfter(work, msToUs(WAIT_MS));
  callConsumer(work, returnToPoll);
  return resumePoll(work);
}

function resumePoll(work: Work): Outcome {
  const { consumer, groupMetadata } = work.state;
  const { status, records, exception } = consumer.application;
  work.state.groupMetadata = completedMembership(consumer) ?? groupMetadata;
  if (status === 'polling') {
    if (exception === null && !isDue(work)) return 'blocked';
    callConsumer(work, (own) => {
      changeApplication(own, { sinceUs: work.scope.context.nowUs, exception: null });
      handOver(own);
    });
    if (exception !== null) return exception;
  }
  setVariables(work, { records });
  work.state.foundNothing = records.length === 0;
  return 'next';
}

function resumeCommit({ state, scope }: Work): Outcome {
  if (!isHandedOver(state.consumer.application)) return 'blocked';
  const failure = scope.effects
    .flatMap((effect) => (effect.type === 'trace' && effect.event.type === 'CommitFailed' ? [effect.event] : []))
    .at(-1);
  return failure === undefined || state.consumer.application.commit === 'committed'
    ? 'next'
    : { error: failure.error, message: 'Offset commit cannot be completed' };
}

function seek(work: Work, { topic, partition, offset }: PolledRecord): Outcome {
  const name = partitionName(topic, partition);
  const part = mapGet(work.state.consumer.partitions, name);
  if (part === undefined) return illegalState(`No current assignment for partition ${name}`);
  callConsumer(work, (consumer) => seekTo(consumer, part, offset));
  const client = work.state.config.consumer.clientId;
  work.scope.effects.push({
    type: 'trace',
    event: { type: 'PositionReset', client, topic, partition, offset, cause: 'seek', reason: 'seek' },
  });
  return 'next';
}
