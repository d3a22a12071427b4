import { LIMITS } from '../../engine/kernel/limits.ts';
import type { Command } from '../../engine/world/command.ts';
import { UsageError } from '../commands/tool-options.ts';
import type { ExitStatus } from '../output.ts';
import { withoutRawBytes } from './bytes.ts';
import { requireAlive, withClient } from './clients.ts';
import { followTrace } from './host.ts';
import { advance, issue, ShellError, type Process } from './process.ts';

export type InputRecord = Pick<Extract<Command, { type: 'produce' }>, 'partition' | 'key' | 'value' | 'headers'>;

/** What distinguishes the tools that send their input as records. */
interface Sender {
  readonly name: string;
  readonly topic: string;
  readonly configs: Readonly<Record<string, string>>;
  /** Whether each record is acknowledged before the next is sent. */
  readonly isSync: boolean;
  /** Returns the text of the next record, or null at the end of the input. */
  read(): Promise<string | null>;
  parse(text: string, recordNumber: number): InputRecord | Promise<InputRecord>;
  onFailure(failure: { readonly error: string; readonly message: string }, recordCount: number): void;
}

/** Sends the input with a producer of its own, and waits for all results. Returns 1 if a record has failed. */
export function sendRecords(process: Process, sender: Sender): Promise<ExitStatus> {
  const { name, topic, configs } = sender;
  const config = { configs, topic, recordsPerSecond: 0, keyCount: 0, valueBytes: 0 };
  return withClient(process, { type: 'addProducer', name, config }, async (client) => {
    const results = trackResults(process, client, sender);
    let sentCount = 0;
    const flush = async (): Promise<void> => {
      while (results.doneCount < sentCount) await results.next();
    };
    try {
      for (;;) {
        const reading = sender.read();
        // A user sees failures while the prompt is waiting. A script must not depend on when its lines arrive.
        if (process.host.isInteractive) await watchUntil(reading, () => results.doneCount < sentCount, results.next);
        const text = await reading;
        if (text === null) break;
        requireAlive(process, client);
        const record = await sender.parse(withoutRawBytes(text), sentCount + 1);
        if ([record.key, record.value].some((part) => (part?.length ?? 0) > LIMITS.textChars))
          throw new ShellError(
            `${process.name}: a key or value may have at most ${LIMITS.textChars} characters here. To send larger records, use kafka-producer-perf-test --record-size.`,
          );
        await issue(process, { type: 'produce', client, topic, ...record });
        process.countRecords(++sentCount);
        if (sender.isSync) await flush();
      }
    } catch (error) {
      if (error instanceof UsageError) await flush();
      throw error;
    }
    await flush();
    return results.hasFailed ? 1 : 0;
  });
}

/** Repeats `step` while there is work, until the promise is settled. */
async function watchUntil(promise: Promise<unknown>, hasWork: () => boolean, step: () => Promise<void>): Promise<void> {
  const pending = Symbol('pending');
  // Yielding to the event loop first lets lines that are already queued arrive.
  const poll = (): Promise<unknown> => Promise.race([promise, new Promise((done) => setTimeout(done, 0, pending))]);
  while (hasWork() && (await poll()) === pending) await step();
}

/** Counts the records that were acknowledged or have failed, and reports the failures. */
function trackResults(process: Process, client: string, sender: Sender) {
  const newEvents = followTrace(process.host);
  const results = {
    doneCount: 0,
    hasFailed: false,
    next: async (): Promise<void> => {
      await advance(process);
      for (const { event } of await newEvents()) {
        if (event.client !== client) continue;
        if (event.type === 'RecordsAcknowledged') results.doneCount += event.recordCount;
        if (event.type !== 'RecordsFailed' && event.type !== 'CommandRefused') continue;
        const recordCount = event.type === 'RecordsFailed' ? event.recordCount : 1;
        results.doneCount += recordCount;
        results.hasFailed = true;
        sender.onFailure(event, recordCount);
      }
      requireAlive(process, client);
    },
  };
  return results;
}
