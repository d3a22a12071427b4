import type { ControlMessage, ZnodeOperation } from '../../../../projection/quorum/control-message.ts';
import { offsetRange } from '../../../../projection/narration/format.ts';
import type { StoryMessage } from '../../../../projection/story/story-view.ts';
import type { PanelDictionary } from '../../../i18n/panel-strings-en.ts';
import type { MessageLabel } from '../../motion/message-label.ts';

type Strings = PanelDictionary['controllers']['messages'];

export function controlMessageOf({ content }: StoryMessage): ControlMessage {
  return content.kind === 'controlPlane' ? content.message : { type: 'named' };
}

/** Returns what is written on a message of the control plane. `mineFrom` is the offset of the user's change. */
export function controlLabelOf(shown: StoryMessage, strings: Strings, mineFrom: number | null = null): MessageLabel {
  const message = controlMessageOf(shown);
  const { api, isResponse, state } = shown;
  switch (message.type) {
    case 'vote':
      return { text: (message.isPreVote ? strings.preVote : strings.vote)(message.candidateId) };
    case 'voted':
      return {
        text: strings[message.isPreVote ? 'preVoted' : 'voted'][message.isGranted ? 'granted' : 'rejected'],
        icon: message.isGranted ? 'check' : 'cross',
      };
    case 'beginEpoch':
    case 'endEpoch':
      return { text: strings[message.type](message.leaderId, message.epoch) };
    case 'redirect':
      return { text: message.leaderId < 0 ? strings.notActive : strings.beginEpoch(message.leaderId, message.epoch) };
    case 'fetch':
    case 'highWatermark':
      return { text: strings[message.type](message.offset) };
    case 'fetched': {
      const { from, end, record } = message;
      const isMine = mineFrom !== null && from <= mineFrom && mineFrom < end;
      const cargo = { offset: offsetRange(from, end), text: strings.cargo[record] ?? '', isMine, moreCount: 0 };
      return { text: strings.fetched, ...(state === 'travelling' ? { cargo } : {}) };
    }
    case 'diverged':
      return { text: strings.diverged(message.epoch, message.offset) };
    case 'needsSnapshot':
    case 'fetchSnapshot':
      return { text: strings[message.type] };
    case 'snapshot':
      return { text: strings.snapshot(offsetRange(0, message.endOffset)) };
    case 'change':
      return { text: strings.changes[message.api] ?? message.api };
    case 'watch':
      return { text: strings.watch[message.event === 'deleted' ? 'deleted' : 'changed'](message.path), icon: 'eye' };
    case 'operation':
      return { text: operationText(message.operation, strings) };
    case 'result':
      return resultLabel(message, strings);
    case 'instruction':
      return { text: instructionText(api, message, strings) };
    case 'named':
      return { text: isResponse ? strings.response(api) : (strings.requests[api] ?? api) };
    default:
      return { text: strings[message.type] };
  }
}

function operationText({ purpose, path, count, state }: ZnodeOperation, strings: Strings): string {
  if (purpose === 'claim' || purpose === 'register') return strings.create(path);
  if (purpose === 'load') return strings.load(count);
  if (purpose === 'read') return strings.read(path);
  if (state !== null) return strings.writeState(strings.state(state.leader, state.isr));
  return count > 1 ? strings.writeMany(count) : path.endsWith('/state') ? strings.writeOne : strings.write(path);
}

function resultLabel(
  { operation, outcome }: Extract<ControlMessage, { type: 'result' }>,
  strings: Strings,
): MessageLabel {
  if (outcome === 'fenced') return { text: strings.fenced };
  if (operation.purpose === 'claim')
    return outcome === 'ok' ? { text: strings.created, icon: 'check' } : { text: strings.notCreated };
  return { text: strings.answered(operation.index + 1, operation.count) };
}

function instructionText(
  api: string,
  { epoch, isStale, state }: Extract<ControlMessage, { type: 'instruction' }>,
  strings: Strings,
): string {
  if (isStale) return `${api} · ${strings.controllerEpoch(epoch)}`;
  return state === null ? api : `${api} · ${strings.state(state.leader, state.isr)}`;
}
