import type { PlaygroundState } from '../../../app/store/playground-store.ts';
import type { ShownClient } from '../../../scenario/links/view-state.ts';

/** `producer producer-1`, `group payments`, `consumer consumer-3` (one without a group), a line each. */
export function clientNames({ view }: PlaygroundState): string {
  const groups = new Set([
    ...view.groups.map((row) => row.groupId),
    ...view.consumers.flatMap((row) => (row.group === null ? [] : [row.group])),
  ]);
  return [
    ...view.producers.map((row) => `producer ${row.host}`),
    ...[...groups].toSorted().map((id) => `group ${id}`),
    ...view.consumers.flatMap((row) => (row.group === null ? [`consumer ${row.host}`] : [])),
  ].join('\n');
}

export function nameOf(client: ShownClient): string {
  return client.kind === 'group' ? `group ${client.group}` : `${client.kind} ${client.host}`;
}

/** The one that was picked, or that was selected on the stage (a consumer stands for its group), or the first there is. */
export function shownClient(state: PlaygroundState): string {
  const names = clientNames(state).split('\n');
  const { shown } = state.look.clients;
  if (shown !== null && names.includes(nameOf(shown))) return nameOf(shown);
  const { selected } = state.look;
  const host = selected?.kind === 'machine' ? selected.host : null;
  const group = state.view.consumers.find((row) => row.host === host)?.group ?? null;
  return (
    names.find((name) => name === `producer ${host}` || name === `consumer ${host}` || name === `group ${group}`) ??
    names[0] ??
    ''
  );
}
