import { simulatesProcessing, type PolledRecord } from '../../engine/client/consumer/state/application-state.ts';
import { partitionName } from '../../engine/kernel/partition-name.ts';
import { msToUs, type InstantUs } from '../../engine/kernel/units.ts';
import { consumerInProcess } from '../../engine/machine/process-kinds.ts';
import type { Runner } from '../../engine/machine/runner.ts';
import type { ClientsHistory } from '../clients/clients-history.ts';
import type { LanesView, RecordWork } from './lanes-view.ts';
import { shortened } from './log-records.ts';

/** Returns the record that a machine's application is processing or processed last, or null if there is none. */
export function recordWorkOf(runner: Runner, history: ClientsHistory, reads: LanesView['reads']): RecordWork | null {
  const { host } = runner.environment.spec;
  const process = runner.state.process.state;
  if (process?.kind === 'shareConsumer') {
    const { records, doneUs, config } = process.state;
    const [held] = records;
    if (held === undefined || doneUs === Infinity) return null;
    const key = partitionName(config.topic, held.partition);
    const value = shortened(held.record.value ?? '');
    return { host, key, offset: held.firstOffset, value, period: periodUntil(doneUs, config) };
  }
  const consumer = consumerInProcess(process);
  if (consumer === null) return null;
  const { application, config, group } = consumer;
  if (!simulatesProcessing(config, group !== null)) {
    const last = reads.find((row) => row.host === host)?.records.at(-1);
    if (last === undefined || last.offset === null) return null;
    return { host, key: last.key, offset: last.offset, value: last.value, period: null };
  }
  const isProcessing = application.status === 'processing' && application.doneUs !== Infinity;
  const current = isProcessing ? application.records[application.next] : undefined;
  const record = current ?? (application.processedCount === 0 ? undefined : lastProcessed(history, host));
  if (record === undefined) return null;
  return {
    host,
    key: partitionName(record.topic, record.partition),
    offset: record.offset,
    value: shortened(record.value),
    period: current === undefined ? null : periodUntil(application.doneUs, config),
  };
}

function periodUntil(endUs: InstantUs, { processingMs = 0 }: { readonly processingMs?: number }): RecordWork['period'] {
  return { startUs: endUs - msToUs(processingMs), endUs };
}

function lastProcessed({ processed }: ClientsHistory, host: string): PolledRecord | undefined {
  const event = processed.items.findLast((record) => record.host === host)?.event;
  return event?.type === 'RecordProcessed' ? event : undefined;
}
