import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';
import { voterCountOf } from '../../projection/view.ts';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';
import { machineActions } from '../menus/machine-actions.ts';
import type { Offer } from './close-up-report.ts';

/** Offers to kill the controller of a healthy cluster, and after that to isolate it. */
export function controllerFaultOffer(
  { view, uiState, time, status }: PlaygroundState,
  strings: PanelDictionary['controllers']['offers'],
): Offer | null {
  const { quorum, brokers, links, metadata, run } = view;
  const isGuided = uiState.lesson !== null || uiState.draftStartUs !== null || status?.host === 'served';
  const isHealthy =
    quorum.inQuorumCount === voterCountOf(quorum) &&
    links.length === 0 &&
    brokers.every(({ brokerId, process }) => process === 'running' && metadata.liveBrokers.includes(brokerId));
  if (isGuided || !isHealthy || uiState.comparesFailovers || metadata.controller === null) return null;
  const host =
    run.mode === 'kraft'
      ? quorum.servers.find(({ serverId }) => serverId === metadata.controller)?.host
      : brokerHost(metadata.controller);
  const hasTried = (type: string): boolean =>
    time.userCommands.some((one) => one.type === type && one.atUs < view.nowUs);
  const fault = !hasTried('killProcess') ? 'kill' : hasTried('cutLink') ? null : 'isolate';
  if (fault === null || host === undefined) return null;
  return {
    text: strings[fault],
    commands: (state) => machineActions(state.view, host).find(({ id }) => id === fault)?.commands ?? [],
  };
}
