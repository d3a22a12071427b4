import { isDown } from '../../leading-replica.ts';
import type { DisplayEvent } from '../../view.ts';
import {
  ended,
  eventSince,
  isConfirmed,
  waiting,
  type Action,
  type ActionStory,
  type CommandOf,
} from './action-story.ts';
import { clientProgress } from './client-progress.ts';

/** The record's own reports in `record-reports.ts` take over from this story, unless an outage hides them. */
export const produceStory: ActionStory<CommandOf<'produce'>> = {
  cause: ({ command, commands, strings }) => strings.producer.sent(command.client, commands.length),
  progress: ({ view, command, strings }) => {
    const producer = view.producers.find(({ host }) => host === command.client);
    const isBuffered = producer !== undefined && producer.waitingRecordCount > 0 && producer.leaders.length === 0;
    const { sent, sending } = strings.producer;
    return isBuffered
      ? waiting(strings.clients.producer.connecting(command.topic))
      : ended({ headline: sent(command.client, 1), detail: sending });
  },
};

function workloadText({
  command: { client, workload = {} },
  strings: { producer },
}: Action<CommandOf<'alterProducer'>>): { readonly headline: string; readonly detail: string } {
  const text = producer.rate(client, workload.recordsPerSecond);
  const changesKeys = workload.keys !== undefined || workload.keyCount !== undefined;
  return changesKeys && workload.recordsPerSecond === undefined
    ? { ...text, headline: producer.rekeyed(client) }
    : text;
}

export const alterProducerStory: ActionStory<CommandOf<'alterProducer'>> = {
  cause: (action) => {
    const { client, configs = {} } = action.command;
    return Object.keys(configs).length === 0
      ? workloadText(action).headline
      : action.strings.producer.reconfigured(client, configs);
  },
  progress: (action) => {
    const { client, configs = {} } = action.command;
    const texts = action.strings.producer;
    if (Object.keys(configs).length === 0) return ended(workloadText(action));
    const producer = action.view.producers.find(({ host }) => host === client);
    if (producer === undefined || isDown(producer)) return clientProgress(action, client);
    if (eventSince(action, 'ProducerReplaced', client) === undefined) return waiting(texts.replacing);
    const explanations = Object.entries(configs).map(([name, value]) => {
      if (name === 'acks') return texts.acks[producer.acks === -1 ? 'all' : producer.acks];
      if (name === 'enable.idempotence') return texts.idempotence[producer.idempotent ? 'on' : 'off'];
      if (name === 'linger.ms' && value !== null) return texts.linger(value);
      return name === 'compression.type' ? texts.compression(producer.compression?.codec ?? null) : '';
    });
    const detail = explanations.find((text) => text !== '') ?? texts.replaced;
    return ended({ headline: texts.reconfigured(client, configs), detail });
  },
};

const TRANSACTION_ENDS = {
  beginTransaction: 'TransactionBegun',
  commitTransaction: 'TransactionCommitted',
  abortTransaction: 'TransactionAborted',
  sendOffsetsToTransaction: 'TransactionOffsetsSent',
} as const satisfies Record<string, DisplayEvent['type']>;

export const transactionStory: ActionStory<CommandOf<keyof typeof TRANSACTION_ENDS>> = {
  cause: ({ command, strings }) => strings.transaction[command.type].cause(command.client),
  progress: (action) => {
    const { type, client } = action.command;
    const texts = action.strings.transaction[type];
    if (eventSince(action, TRANSACTION_ENDS[type], client) !== undefined) return ended(texts.outcome(client));
    const failure = eventSince(action, 'ProducerFailed', client);
    return failure === undefined
      ? waiting(texts.awaited)
      : ended(action.strings.transaction.failed(client, failure.error));
  },
};

export const pauseConsumerStory: ActionStory<CommandOf<'pauseConsumer' | 'resumeConsumer'>> = {
  cause: ({ command, strings }) => strings.consumer[command.type](command.client).headline,
  progress: ({ command, strings }) => ended(strings.consumer[command.type](command.client)),
};

export const seekStory: ActionStory<CommandOf<'seek'>> = {
  cause: ({ command, strings }) => strings.consumer.seek(command.client, `${command.topic}-${command.partition}`),
  progress: (action) => {
    const { client, topic, partition } = action.command;
    const { consumer, clients } = action.strings;
    const reset = eventSince(action, 'PositionReset', client);
    return isConfirmed(action) && reset !== undefined
      ? ended(consumer.moved(client, `${topic}-${partition}`, reset.offset))
      : waiting(clients.consumer.positioning);
  },
};

export const alterConsumerStory: ActionStory<CommandOf<'alterConsumer'>> = {
  cause: ({ command, strings }) => strings.consumer.reconfigured(command.client),
  progress: (action) => {
    const { client, processingMs = 0 } = action.command;
    const { consumer: texts } = action.strings;
    const consumer = action.view.consumers.find(({ host }) => host === client);
    const hasRestarted = eventSince(action, 'ProcessStarting', client) !== undefined;
    if (consumer !== undefined && !isDown(consumer) && !hasRestarted) return waiting(texts.restarting);
    const progress = clientProgress(action, client);
    return progress.state === 'ended' && processingMs >= 1000
      ? { ...progress, detail: `${progress.detail} ${texts.slow(processingMs / 1000)}` }
      : progress;
  },
};

export const crashAtLineStory: ActionStory<CommandOf<'crashAtLine'>> = {
  cause: ({ command, strings }) => strings.crash.cause(command.client, command.line),
  progress: (action) => {
    const { client, line } = action.command;
    const { crash } = action.strings;
    if (line === null) return ended({ headline: crash.cause(client, null), detail: '' });
    const hasCrashed = eventSince(action, 'CrashedAtLine', client) !== undefined;
    return hasCrashed ? ended(crash.crashed(client, line)) : waiting(crash.awaited);
  },
};
