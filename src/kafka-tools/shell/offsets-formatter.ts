import type { ConsumedRecord } from '../../engine/client/trace.ts';
import { DecodeError } from '../../engine/protocol/codec.ts';
import { offsetCommitKeyCodec } from '../../engine/protocol/generated/offset-commit-key.ts';
import { offsetCommitValueCodec } from '../../engine/protocol/generated/offset-commit-value.ts';
import { decodeStored, storedVersion } from '../../engine/protocol/stored-record.ts';
import { UsageError } from '../commands/tool-options.ts';
import { storedJson } from '../dump-log/coordinator-records.ts';
import { FormatError, recordBytes } from './deserializers.ts';
import type { Process } from './process.ts';

const FORMATTER = 'org.apache.kafka.tools.consumer.OffsetsMessageFormatter';
/** Kafka 4.0 removed this class. */
const LEGACY_FORMATTER = 'kafka.coordinator.group.GroupMetadataManager$OffsetsMessageFormatter';
/** Higher key versions belong to a group's other records. */
const MAX_COMMIT_KEY_VERSION = 1;

type Format = (key: Uint8Array, value: Uint8Array | null) => string;

/** Returns the formatter of `__consumer_offsets` with this class name, or null if the name is not one. */
export function offsetsFormatter(className: string, process: Process): ((record: ConsumedRecord) => string) | null {
  const { host } = process;
  const isKafka4 = host.view().run.mode === 'kraft';
  if (className === LEGACY_FORMATTER) {
    if (isKafka4) {
      process.note(`Kafka 4 has no class of this name. Use --formatter ${FORMATTER}.`);
      throw new UsageError(className);
    }
    process.err(
      `WARNING: ${className} is deprecated and will be removed in the next major release. Please use ${FORMATTER} instead`,
    );
    return (record) => formatCommit(record, legacyText);
  }
  if (className !== FORMATTER) return null;
  // Kafka writes no line breaks, but a session's screen shows only complete lines until the command ends.
  const end = host.isInteractive ? '\n' : '';
  return (record) =>
    formatCommit(record, (key, value) => {
      const keyJson = `{"${isKafka4 ? 'type' : 'version'}":${storedVersion(key)},"data":${storedJson('OffsetCommitKey', key)}}`;
      const valueJson =
        value === null
          ? 'null'
          : `{"version":${storedVersion(value)},"data":${storedJson('OffsetCommitValue', value)}}`;
      return `{"key":${keyJson},"value":${valueJson}}${end}`;
    });
}

/** Returns the text of an offset commit, or an empty string for any other record. */
function formatCommit(record: ConsumedRecord, format: Format): string {
  const [key, value] = [recordBytes(record, 'key'), recordBytes(record, 'value')];
  try {
    if (key === null) return '';
    if (key.length < 2) throw new FormatError('java.nio.BufferUnderflowException');
    const version = storedVersion(key);
    return version < 0 || version > MAX_COMMIT_KEY_VERSION ? '' : format(key, value);
  } catch (error) {
    throw error instanceof DecodeError ? new FormatError(`java.lang.RuntimeException: ${error.message}`) : error;
  }
}

function legacyText(key: Uint8Array, value: Uint8Array | null): string {
  const { group, topic, partition } = decodeStored(offsetCommitKeyCodec, key);
  const name = `[${group},${topic},${partition}]`;
  if (value === null) return `${name}::NULL\n`;
  const { offset, leaderEpoch, metadata, commitTimestamp, expireTimestamp } = decodeStored(
    offsetCommitValueCodec,
    value,
  );
  const epoch = leaderEpoch < 0 ? 'Optional.empty' : `Optional[${leaderEpoch}]`;
  const expiry = expireTimestamp < 0 ? 'None' : `Some(${expireTimestamp})`;
  return `${name}::OffsetAndMetadata(offset=${offset}, leaderEpoch=${epoch}, metadata=${metadata}, commitTimestamp=${commitTimestamp}, expireTimestamp=${expiry})\n`;
}
