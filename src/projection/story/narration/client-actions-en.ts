import { pluralize } from '../../words-en.ts';
import { partitions, subjectWith } from './names-en.ts';

type Names = readonly string[];

/** English strings for the stories of actions on producers, consumers and applications. */
export const clientActionsEn = {
  clients: {
    starting: 'Its process has to start first.',
    failedToStart: (host: string) => `${host} failed to start.`,
    running: (host: string) => ({ headline: `${host} is running.`, detail: '' }),
    notRunning: (host: string) => ({ headline: `${host} is not running.`, detail: '' }),
    removing: (hosts: Names) => `${subjectWith(hosts, 'was', 'were')} told to close.`,
    closingForRemoval: 'It finishes its work first, and then its machine is removed.',
    removed: (host: string) => ({
      headline: `${host} was removed.`,
      detail: 'Records and committed offsets stay in Kafka when a client goes away.',
    }),
    producer: {
      closing: 'It first waits for the records that it has not sent, or that are not acknowledged.',
      connecting: (topic: string) => `It asks for the leaders of ${topic}, and waits for its first acknowledgment.`,
      ready: (host: string, topic: string) => ({
        headline: `${host} is ready to write to ${topic}.`,
        detail: 'It sends each record to the leader of the record’s partition.',
      }),
      paused: (host: string, topic: string) => ({
        headline: `${host} writes nothing to ${topic} until it is resumed.`,
        detail: 'Its buffered records stay in its memory, and their delivery.timeout.ms keeps running.',
      }),
      closed: (host: string, topic: string) => ({
        headline: `${host} no longer writes to ${topic}.`,
        detail: 'Kafka keeps the stored records, and consumers can go on reading them.',
      }),
      crashed: (host: string, topic: string) => ({
        headline: `${host} no longer writes to ${topic}.`,
        detail: 'Any record that was still in its buffer is gone. Kafka keeps the stored ones.',
      }),
      cutOff: (host: string, keys: Names) => ({
        headline: `${host} cannot write to ${partitions(keys)}.`,
        detail:
          'Its link to the leader is cut. Records that it has yet to send wait, and fail after delivery.timeout.ms.',
      }),
    },
    consumer: {
      closing: 'It finishes its work and closes its connections first.',
      expiring: (host: string) => `The coordinator removes ${host} from its group only when its session expires.`,
      initializing: 'It first calls initTransactions(), which fences any older instance.',
      finishing: 'It tries to finish the work that it had begun.',
      joining: (group: string) => `It has to join group ${group} and get its assignment.`,
      positioning: 'It looks up the offset at which to start reading.',
      stopped: (host: string, topic: string, group: string | null) => ({
        headline: `${host} no longer reads ${topic}.`,
        detail:
          group === null
            ? 'The records stay in the log. Without a group, Kafka does not remember its position.'
            : `The records stay in the log, and Kafka remembers what group ${group} has committed.`,
      }),
      withoutCoordinator: (host: string) => ({
        headline: `${host} cannot reach its group’s coordinator.`,
        detail: 'It is not a member of the group until that link is restored.',
      }),
      cutOff: (host: string, keys: Names) => ({
        headline: `${host} cannot fetch from the leader of ${partitions(keys)}.`,
        detail: 'That link is cut. New records stay in the log and add to its lag.',
      }),
      idle: (host: string) => ({
        headline: `${host} is in its group, without a partition.`,
        detail: 'It starts to read if the group assigns it one.',
      }),
      reading: (host: string, topic: string, group: string | null) => ({
        headline: `${host} is ready to read ${topic}.`,
        detail: group === null ? 'It has no group, so it keeps its own position.' : `It is a member of group ${group}.`,
      }),
    },
  },
  producer: {
    sent: (host: string, count: number) =>
      `${host} was given ${count === 1 ? 'a record' : pluralize(count, 'record')} to send.`,
    sending: 'A record joins a batch, which travels to the partition’s leader in a Produce request.',
    rate: (host: string, perSecond: number | undefined) =>
      perSecond === 0
        ? { headline: `${host} has paused its sample records.`, detail: 'It still sends the messages that you type.' }
        : {
            headline:
              perSecond === undefined
                ? `${host} has new sample records.`
                : `${host} now creates ${pluralize(perSecond, 'record')} per second.`,
            detail: 'The change applies at once, to the records that it creates from now on.',
          },
    rekeyed: (host: string) => `${host} has changed the keys of its records.`,
    reconfigured: (host: string, configs: Readonly<Record<string, string | null>>) => {
      const [[name, value] = ['', null]] = Object.entries(configs);
      return value === null ? `${host} was given new settings.` : `${host} was set to ${name}=${value}.`;
    },
    replacing: 'A producer’s configs are fixed, so the application finishes its sends and creates a new producer.',
    replaced: 'The application has created a new producer with these settings.',
    acks: {
      0: 'It does not wait for an acknowledgment, so it never learns that a record was lost.',
      1: 'The leader acknowledges a record before it is replicated, so a leader failure can lose it.',
      all: 'The leader acknowledges a record only when every in-sync replica has it.',
    },
    idempotence: {
      on: 'Idempotence is on, so the leader recognizes a retry and stores each record once.',
      off: 'Idempotence is off, so a retry can store a record twice.',
    },
    linger: (ms: string) =>
      ms === '0'
        ? 'It sends a batch as soon as it can, so batches are small and records leave early.'
        : `It waits up to ${ms}\u00a0ms for more records to join a batch, so records may leave later and in fewer requests.`,
    compression: (codec: string | null): string =>
      codec === null
        ? 'It sends its batches uncompressed.'
        : `It compresses each batch with ${codec}, and consumers decompress it. Larger batches shrink more.`,
  },
  transaction: {
    failed: (host: string, error: string) => ({ headline: `The transaction of ${host} failed.`, detail: error }),
    beginTransaction: {
      cause: (host: string) => `${host} called beginTransaction().`,
      awaited: 'It needs a producer id from the transaction coordinator first.',
      outcome: (host: string) => ({
        headline: `${host} has begun a transaction.`,
        detail: 'Its records are stored as usual, but read_committed consumers get them only after the commit.',
      }),
    },
    commitTransaction: {
      cause: (host: string) => `${host} called commitTransaction().`,
      awaited: 'It waits for its records to be acknowledged, and then for the transaction coordinator.',
      outcome: (host: string) => ({
        headline: `${host} has committed its transaction.`,
        detail:
          'The coordinator writes a COMMIT marker to each of its partitions, which releases its records to read_committed consumers.',
      }),
    },
    abortTransaction: {
      cause: (host: string) => `${host} called abortTransaction().`,
      awaited: 'It waits for the transaction coordinator.',
      outcome: (host: string) => ({
        headline: `${host} has aborted its transaction.`,
        detail: 'The aborted records stay in the log, but read_committed consumers skip them.',
      }),
    },
    sendOffsetsToTransaction: {
      cause: (host: string) => `${host} called sendOffsetsToTransaction().`,
      awaited: 'It waits for the transaction coordinator, and then for the group coordinator.',
      outcome: (host: string) => ({
        headline: `${host} has added offsets to its transaction.`,
        detail: 'They become the group’s committed offsets only if the transaction commits.',
      }),
    },
  },
  consumer: {
    pauseConsumer: (host: string) => ({
      headline: `${host} has paused its reading.`,
      detail: 'Its process keeps running, so a group keeps it as a member. New records wait in the log.',
    }),
    resumeConsumer: (host: string) => ({
      headline: `${host} has resumed its reading.`,
      detail: 'It goes on with the records that have waited in the log.',
    }),
    seek: (host: string, key: string) => `${host} called seek() on ${key}.`,
    moved: (host: string, key: string, offset: number) => ({
      headline: `${host} moved to offset ${offset} of ${key}.`,
      detail: 'Only its position changed. The records stay as they are.',
    }),
    reconfigured: (host: string) => `${host} was given new settings.`,
    restarting: 'It has to close and start again to use them.',
    slow: (seconds: number) =>
      `Each record takes it ${seconds}\u00a0s, so it lags only if records arrive faster than that.`,
  },
  crash: {
    cause: (host: string, line: number | null) =>
      line === null ? `The crash mark of ${host} was removed.` : `${host} was set to crash at line ${line}.`,
    awaited: 'Nothing happens until it reaches that line with work to do.',
    crashed: (host: string, line: number) => ({
      headline: `${host} crashed at line ${line}.`,
      detail: 'It lost what it had in memory, and its supervisor restarts it.',
    }),
  },
};
