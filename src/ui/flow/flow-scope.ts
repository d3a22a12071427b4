import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { focusKey } from '../../app/store/selectors.ts';
import { dedicatedServers } from '../../projection/lookup.ts';
import type { Selected } from '../../scenario/links/view-state.ts';
import { hostsOf, partitionsOf } from '../subject/subjects.ts';

/** The messages that the flow of a thing includes. */
export interface FlowScope {
  /** The one partition, or null for all. */
  readonly focus: string | null;
  readonly hidden: readonly string[];
  /** One of these hosts is at an end of every message. Null allows any. */
  readonly involving: readonly string[] | null;
  readonly separatesServers: boolean;
}

/** Returns which messages belong to a thing. A topic is shown one partition at a time, and a message among the focused partition's. */
export function flowScope(state: PlaygroundState, subject: Selected | null): FlowScope {
  const { view } = state;
  const { hidden, separatesServers, allPartitions } = state.uiState.flow;
  const everything = { focus: null, hidden, involving: null, separatesServers };
  if (subject === null) return everything;
  if (subject.kind === 'message') return { ...everything, focus: allPartitions ? null : focusKey(state) };
  if (subject.kind === 'partition') return { ...everything, focus: subject.key };
  if (subject.kind === 'topic') {
    const keys = partitionsOf(view, subject).map(({ key }) => key);
    return { ...everything, focus: keys.find((key) => key === focusKey(state)) ?? keys[0] ?? null };
  }
  const involving = hostsOf(view, subject) ?? [];
  const servers = dedicatedServers(view);
  const { brokers, producers, consumers, externals, admins } = view;
  const hosts = [...brokers, ...servers, ...producers, ...consumers, ...externals, ...admins].map(({ host }) => host);
  const hasServer = servers.some(({ host }) => involving.includes(host));
  return {
    focus: null,
    hidden: (subject.kind === 'link' ? hosts : hidden).filter((host) => !involving.includes(host)),
    involving,
    separatesServers: subject.kind === 'link' || hasServer || separatesServers,
  };
}

/** Returns whose messages the flow shows in place of the stage, or null for all. */
export function expandedFlowSubject(state: PlaygroundState): Selected | null {
  const { flowOf, flow } = state.uiState;
  const key = flow.allPartitions ? null : focusKey(state);
  return flowOf ?? (key === null ? null : { kind: 'partition', key });
}
