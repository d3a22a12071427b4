import { parsePartitionName } from '../../../engine/kernel/partition-name.ts';
import type { CarriedRecords, MessageContent, StoryMessage } from '../../../projection/story/story-view.ts';
import type { IconName } from '../../components/icons.ts';
import type { Dictionary } from '../../i18n/en.ts';

type Strings = Dictionary['story']['messages'];

/** What is written on a message. */
export interface MessageLabel {
  readonly text: string;
  readonly icon?: IconName;
  readonly cargo?: Cargo;
  /** The numbers of the partitions that it moves. */
  readonly tokens?: readonly string[];
  /** The offsets that it commits. */
  readonly bookmarks?: readonly string[];
}

/** The record inside a message, or the range of a batch. */
export interface Cargo {
  readonly offset: string;
  readonly text: string;
  readonly isMine: boolean;
  /** The number of other records in the batch, if `text` shows one of them. */
  readonly moreCount: number;
}

/** More tokens or bookmarks than this are counted instead. */
const MAX_TOKENS = 4;

export function labelOf(message: StoryMessage, strings: Strings, cargoText?: string): MessageLabel {
  if (message.error !== null && message.content.kind !== 'rejoin') return { text: message.error };
  const label = contentLabel(message, strings);
  // The record of a request that has arrived is in the log.
  if (message.state !== 'travelling') return { text: label.text };
  return cargoText === undefined
    ? label
    : { ...label, cargo: { offset: '', text: cargoText, isMine: false, moreCount: 0 } };
}

/** Adds the leader epoch of a follower's last record to the label of its Fetch, while that travels. */
export function withLastEpoch(label: MessageLabel, { content, state }: StoryMessage, strings: Strings): MessageLabel {
  return content.kind === 'fetch' && content.lastEpoch !== undefined && state === 'travelling'
    ? { ...label, text: `${label.text}, ${strings.lastEpoch(content.lastEpoch)}` }
    : label;
}

/** Keeps only the text of the user's message, and only the offset of any other record that has one. */
export function briefLabel(label: MessageLabel): MessageLabel {
  const { cargo } = label;
  if (cargo === undefined || cargo.offset === '') return label;
  return { ...label, cargo: cargo.isMine ? { ...cargo, offset: '' } : { ...cargo, text: '' } };
}

/** Returns a label as plain text. */
export function labelText({ text, cargo, tokens = [], bookmarks = [] }: MessageLabel): string {
  const more = cargo === undefined || cargo.moreCount === 0 ? '' : `+${cargo.moreCount}`;
  return [text, cargo?.offset, cargo?.text, more, tokens.join(', '), bookmarks.join(', ')].filter(Boolean).join(' ');
}

/** Returns the colour of a message's link. */
export function toneOf({ api, content }: StoryMessage): 'produce' | 'fetch' | 'control' {
  if (api === 'Produce') return 'produce';
  if (api === 'Fetch' && content.link === 'metadata') return 'fetch';
  return content.link === 'records' && content.kind !== 'marker' ? 'fetch' : 'control';
}

function contentLabel({ api, content, isResponse }: StoryMessage, strings: Strings): MessageLabel {
  switch (content.kind) {
    case 'produce':
      return { text: strings.produce, cargo: cargoOf(content.records, strings) };
    case 'acknowledgment':
      return { text: strings.acknowledged, icon: 'check' };
    case 'fetch':
      return { text: content.offset === null ? api : strings.fetch(content.offset) };
    case 'fetched':
      return content.records === null
        ? { text: strings.empty }
        : { text: strings.fetched, cargo: cargoOf(content.records, strings) };
    case 'diverged':
      return { text: strings.diverged(content.epoch, content.offset) };
    case 'redirect':
      return { text: strings.redirect(content.brokerId) };
    case 'shareAcknowledge':
      return { text: strings.shareAcknowledge[content.type] };
    case 'marker':
    case 'endTransaction':
      return { text: strings[content.kind](content.isCommit) };
    case 'bootstrap':
    case 'connect':
      return { text: isResponse ? strings.response(api) : strings[content.kind](content.address) };
    case 'leadersAt':
      return content.addresses.length === 0
        ? { text: strings.noLeader }
        : { text: strings.leadersAt(content.addresses), icon: 'crown' };
    case 'leaderIs':
      return { text: strings.leader(content.leader), icon: 'crown' };
    case 'partitionCount':
      return { text: strings.partitionCount(content.count) };
    case 'heartbeat':
      return { text: strings.heartbeat, icon: 'heart' };
    case 'alterIsr':
      return {
        text: content.added.length > 0 ? strings.addToIsr(content.added) : strings.removeFromIsr(content.removed),
      };
    case 'partitionState':
      return stateLabel(api, content, strings);
    case 'newLeaders':
      return { text: strings.newLeaders(content.elections.length) };
    case 'assign':
      return withTokens(strings.assign(content.partitions.length), content.partitions, strings, '');
    case 'join':
      return { text: strings.join };
    case 'revoke':
    case 'release':
      return withTokens(strings[content.kind], content.partitions, strings);
    case 'commit':
    case 'committedOffsets': {
      const text = content.kind === 'commit' ? api : strings.resume;
      const { offsets } = content;
      return offsets.length > MAX_TOKENS
        ? { text: `${text}: ${strings.partitionCount(offsets.length)}` }
        : {
            text,
            bookmarks: offsets
              .toSorted((a, b) => numberOf(a.key) - numberOf(b.key))
              .map(({ offset }) => String(offset)),
          };
    }
    case 'controlPlane':
    case 'other':
      return { text: isResponse ? strings.response(api) : api };
    default:
      return { text: strings[content.kind] };
  }
}

function stateLabel(
  api: string,
  { leader, isr, isNewLeader }: Extract<MessageContent, { kind: 'partitionState' }>,
  strings: Strings,
): MessageLabel {
  const state = leader < 0 ? strings.noLeader : isNewLeader ? strings.leader(leader) : strings.isr(isr);
  if (api === 'LeaderAndIsr') return { text: `${api} · ${state}` };
  if (api !== 'Fetch' && api !== 'AlterPartition') return { text: strings.store(state) };
  return isNewLeader && leader >= 0 ? { text: state, icon: 'crown' } : { text: state };
}

function withTokens(text: string, keys: readonly string[], strings: Strings, beforeCount = `${text} `): MessageLabel {
  return keys.length > MAX_TOKENS
    ? { text: beforeCount + strings.partitionCount(keys.length) }
    : {
        text,
        tokens: keys
          .map(numberOf)
          .sort((a, b) => a - b)
          .map(String),
      };
}

function numberOf(key: string): number {
  return parsePartitionName(key).partition;
}

function cargoOf({ count, firstOffset, lastOffset, shown }: CarriedRecords, strings: Strings): Cargo {
  if (shown !== null && (shown.isFollowed || count === 1))
    return {
      offset: String(shown.offset ?? ''),
      text: shown.control ?? shown.value ?? strings.tombstone,
      isMine: shown.isMine,
      moreCount: count - 1,
    };
  const range = firstOffset === lastOffset ? String(firstOffset ?? '') : `${firstOffset}–${lastOffset}`;
  return { offset: range, text: range === '' ? strings.records(count) : '', isMine: false, moreCount: 0 };
}
