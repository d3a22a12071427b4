import { uuidToBase64 } from '../engine/log/partition-metadata.ts';
import { decodeClientRequest } from '../engine/protocol/client-request.ts';
import type { ProduceRequest } from '../engine/protocol/generated/produce-request.ts';
import { batchError, readRecords } from '../engine/protocol/record-batch.ts';
import { scenarioFeatures } from '../engine/world/scenario-features.ts';
import { formatTime, printable, type ExitStatus, type Io } from '../kafka-tools/output.ts';
import { codecs } from '../runtime/compression/loaded-codecs.ts';
import { findScenario } from './scenario-file.ts';

/** Prints the requests of a recording's real clients, and the records that they sent. It does not replay them. */
export function listRequests(argument: string, io: Io): ExitStatus {
  const scenario = findScenario(argument);
  const features = scenarioFeatures(scenario);
  if (!scenario.commands.some(({ command }) => command.type === 'externalSend'))
    io.err(`${printable(argument)} has no requests of real clients.`);
  for (const { atMs, command } of scenario.commands) {
    if (command.type !== 'externalSend') continue;
    const { client, frame } = command;
    const request = decodeClientRequest(typeof frame === 'string' ? Buffer.from(frame, 'base64') : frame, features);
    const summary = request.ok ? `${request.frame.api} v${request.frame.version}` : request.reason;
    io.out(printable(`${formatTime(Math.round(atMs * 1000))}  ${client}: ${summary}`));
    if (request.ok && request.frame.api === 'Produce')
      for (const line of recordLines(request.frame.body)) io.out(`    ${printable(line)}`);
  }
  return 0;
}

function recordLines({ topicData }: ProduceRequest): string[] {
  return topicData.flatMap(({ name, topicId, partitionData }) =>
    partitionData.flatMap(({ index, records }) =>
      (records ?? [])
        .flatMap(batchLines)
        .map((line) => `${name === '' ? uuidToBase64(topicId) : name}-${index} ${line}`),
    ),
  );
}

function batchLines(batch: Uint8Array): string[] {
  const read = batchError(batch) === null ? readRecords(batch, codecs) : null;
  if (read?.ok !== true) return [`an invalid batch of ${batch.length} bytes`];
  return read.records.map(({ key, value }) => `key=${quoted(key)} value=${quoted(value)}`);
}

function quoted(bytes: Uint8Array | null): string {
  return JSON.stringify(bytes === null ? null : Buffer.from(bytes).toString());
}
