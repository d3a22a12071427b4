import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { isDefaultCluster } from '../../app/store/selectors.ts';
import { unreachable } from '../../engine/kernel/assert.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';
import type { Command } from '../../engine/world/command.ts';
import { isFault } from '../../projection/event-classes.ts';
import { memoize } from '../../projection/memoize.ts';
import { nextExperiment, type Experiment } from '../../projection/story/narration/next-experiment.ts';
import { restoreLinkCommand, type LinkEnds } from '../../projection/configs/link-speed.ts';
import type { EventView, LinkView } from '../../projection/view.ts';
import { shownRows } from '../../app/store/cluster-rows.ts';
import { addMember, addPartition, toggleSlow } from '../menus/topic-commands.ts';
import { narratedPartition } from './narration-input.ts';

/** Returns the types of the user's commands that have taken effect by the displayed time. */
function commandsSoFar({ time, view }: PlaygroundState): readonly Command['type'][] {
  return time.userCommands.flatMap(({ type, atUs }) => (atUs < view.nowUs ? [type] : []));
}

const hasFault = memoize((events: readonly EventView[]) => events.some(isFault));

/** Returns what the user has done to the cluster of a first visit, up to the displayed time. */
export function progressOf(state: PlaygroundState): 'untouched' | 'sent' | 'changed' {
  const tried = commandsSoFar(state);
  if (!isDefaultCluster(state) || tried.some((type) => type !== 'produce') || hasFault(state.view.events))
    return 'changed';
  return tried.length === 0 ? 'untouched' : 'sent';
}

/** Returns the experiment to suggest, if the user is exploring on their own. */
export function suggestionOf(state: PlaygroundState): Experiment | null {
  const { view, uiState, status } = state;
  const [partition, tried, stage] = [narratedPartition(state), commandsSoFar(state), uiState.level];
  const isGuided = uiState.lesson !== null || uiState.draftStartUs !== null || status?.host === 'served';
  if (partition === null || isGuided) return null;
  // The first screen suggests to kill the leader, and a Cluster of one row to add another. Elsewhere, the user takes the first step.
  const isInvited =
    stage === 'cluster' ? shownRows(state).length === 1 : stage === 'replicas' && progressOf(state) !== 'changed';
  return tried.length === 0 && !isInvited ? null : nextExperiment({ view, stage, partition, tried });
}

export function commandsOf({ kind, subject }: Experiment, state: PlaygroundState): readonly Command[] {
  const { view } = state;
  const links = (holds: (link: LinkView) => boolean): LinkEnds[] =>
    view.links.filter(holds).map(({ a, b }) => ({ from: a, to: b }));
  if (kind === 'restoreLinks') return links(({ cut }) => cut !== 'no').map((link) => ({ type: 'healLink', ...link }));
  if (kind === 'removeDelays') return links(({ slow }) => slow).map((link) => restoreLinkCommand(view, link));
  if (kind !== 'holdFollowers') return [commandOf(kind, subject, state)];
  const followers = (narratedPartition(state)?.isr ?? []).map(brokerHost).filter((host) => host !== subject);
  return followers.map((to) => ({ type: 'cutLink', from: subject, to }));
}

type OfOneCommand = Exclude<Experiment['kind'], 'restoreLinks' | 'removeDelays' | 'holdFollowers'>;

function commandOf(kind: OfOneCommand, subject: string, state: PlaygroundState): Command {
  switch (kind) {
    case 'restoreZone': {
      const isOff = state.view.zones.some((zone) => zone.rack === subject && zone.isOff);
      return { type: 'zone', rack: subject, action: isOff ? 'start' : 'reconnect' };
    }
    case 'restart':
      return { type: 'start', machine: subject };
    case 'resume':
      return { type: 'resumeProcess', machine: subject };
    case 'killHeldLeader':
    case 'killLeader':
    case 'killConsumer':
      return { type: 'killProcess', machine: subject };
    case 'stopConsumer':
      return { type: 'stopProcess', machine: subject };
    case 'loseAcknowledgment':
      return { type: 'injectFault', clientId: subject, api: 'Produce', action: 'dropResponse' };
    case 'addPartition':
      return addPartition(state, subject);
    case 'addConsumer':
      return addMember(state.view, narratedPartition(state)?.topic ?? '', subject);
    case 'slowConsumer':
      return toggleSlow({ host: subject, isSlow: false });
    default:
      return unreachable(kind);
  }
}
