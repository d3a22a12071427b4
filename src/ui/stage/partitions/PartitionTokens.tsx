import { parsePartitionName } from '../../../engine/kernel/partition-name.ts';
import { useStrings } from '../../context/playground-context.tsx';

const MAX_TOKENS = 4;

interface PartitionTokensProps {
  readonly keys: readonly string[];
  readonly hasNoun: boolean;
  /** The tokens that are travelling in a message leave only their number here. */
  readonly away?: readonly string[];
}

/** Draws a token for each partition, or one token with their number if there are many. */
export function PartitionTokens({ keys, hasNoun, away }: PartitionTokensProps) {
  const { partitions } = useStrings().stage;
  const tokens = keys
    .map((key) => ({ key, number: parsePartitionName(key).partition }))
    .sort((a, b) => a.number - b.number);
  return keys.length > MAX_TOKENS ? (
    <b className="partition-token" title={tokens.map(({ number }) => number).join(', ')}>
      {partitions.count(keys.length)}
    </b>
  ) : (
    <span className="partition-tokens">
      {hasNoun ? partitions.beforeTokens(keys.length) : null}
      {tokens.flatMap(({ key, number }) => [
        ' ',
        <b key={key} className={away?.includes(key) === true ? 'partition-token plain' : 'partition-token'}>
          {number}
        </b>,
      ])}
    </span>
  );
}
