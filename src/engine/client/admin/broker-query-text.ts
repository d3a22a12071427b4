import { API_KEYS, type ApiName } from '../../protocol/generated/apis.ts';
import type { ResponseFrame } from '../../protocol/wire.ts';
import type { CommandOutput } from '../command-result.ts';

/** Formats a broker's answer to a query as Kafka's tools do, but with bare tabs between columns and without a header. */
export function brokerQueryOutput(broker: number, frame: ResponseFrame, nowMs: number): CommandOutput {
  const rows = rowsOf(broker, frame, nowMs).map((row) => row.map(String));
  return { text: rows.map((row) => row.join('\t')).join('\n'), result: { kind: 'rows', rows } };
}

function rowsOf(broker: number, frame: ResponseFrame, nowMs: number): readonly (readonly (string | number)[])[] {
  switch (frame.api) {
    case 'ApiVersions':
      return frame.body.apiKeys.map(({ apiKey, minVersion, maxVersion }) => {
        const name = (Object.keys(API_KEYS) as ApiName[]).find((api) => API_KEYS[api] === apiKey);
        return [
          `${name}(${apiKey}): ${minVersion === maxVersion ? '' : `${minVersion} to `}${maxVersion} [usable: ${maxVersion}]`,
        ];
      });
    case 'ListGroups':
      return frame.body.groups.map(({ groupId, groupState }) => [groupId, groupState]);
    case 'ListTransactions':
      return frame.body.transactionStates.map((one) => [
        one.transactionalId,
        broker,
        one.producerId,
        one.transactionState,
      ]);
    case 'DescribeTransactions':
      return frame.body.transactionStates.map(({ transactionStartTimeMs: startMs, ...one }) => [
        broker,
        one.transactionalId,
        one.producerId,
        one.producerEpoch,
        one.transactionState,
        one.transactionTimeoutMs,
        ...(startMs < 0 ? ['None', 'None'] : [startMs, nowMs - startMs]),
        one.topics.flatMap(({ topic, partitions }) => partitions.map((partition) => `${topic}-${partition}`)).join(','),
      ]);
    case 'DescribeProducers':
      return (frame.body.topics[0]?.partitions[0]?.activeProducers ?? []).map((one) => [
        one.producerId,
        one.producerEpoch,
        one.coordinatorEpoch,
        one.lastSequence,
        one.lastTimestamp,
        one.currentTxnStartOffset < 0 ? 'None' : one.currentTxnStartOffset,
      ]);
    default:
      return [];
  }
}
