import type { Playground } from '../../app/playground.ts';
import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { inspectConfig, ownerOfConfigs } from '../../app/store/selection.ts';
import { focusPartition, isInvestigating } from '../../app/store/selectors.ts';
import { configRows, type ConfigSubject } from '../../projection/configs/config-rows.ts';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';
import { nameOf } from '../panels/configs/subject-names.ts';
import type { PaletteAction } from './action.ts';

/** Words by which people look for a config, other than its name. */
const KEYWORDS: Readonly<Record<string, string>> = {
  'min.insync.replicas': 'min isr',
  'segment.bytes': 'segment size',
};

/**
 * Returns an action for each config, which opens it for editing. Simulated configs come first. A client's config is left
 * out if `others` already leads to its own control.
 */
export function configActions(
  { store }: Playground,
  strings: PanelDictionary,
  others: readonly PaletteAction[],
): readonly PaletteAction[] {
  const state = store.getState();
  if (isInvestigating(state)) return [];
  const { view } = state;
  const texts = new Set(others.map(({ text }) => text));
  return likelySubjects(state)
    .flatMap((subject) => configRows(view, subject).map((row) => ({ subject, row })))
    .filter(({ subject, row }) => subject.kind !== 'client' || !texts.has(`${row.name}…`))
    .toSorted((a, b) => Number(b.row.obeyed) - Number(a.row.obeyed))
    .map(({ subject, row: { name, value, obeyed } }) => {
      const about = nameOf(subject, strings.configs);
      return {
        id: `${about} config ${name}`,
        about,
        icon: 'gear',
        text: `${name}…`,
        hint: obeyed ? (value ?? '') : strings.stageMenu.notSimulated,
        also: KEYWORDS[name] ?? '',
        keys: [],
        press: () => inspectConfig(store, ownerOfConfigs(view, subject), name),
      };
    });
}

interface Client {
  readonly host: string;
  readonly topic: string;
  readonly group?: string | null;
}

/** Returns one topic, producer and consumer, and one broker or all. Each is the selected one, or else related to it or to the focus. */
function likelySubjects(state: PlaygroundState): readonly ConfigSubject[] {
  const { view } = state;
  const { selected } = state.uiState;
  const host = selected?.kind === 'machine' ? selected.host : null;
  const group = selected?.kind === 'group' ? selected.group : undefined;
  const isSelected = (row: Client): boolean => row.host === host || (group !== undefined && row.group === group);
  const topic =
    selected?.kind === 'topic'
      ? selected.topic
      : ([...view.producers, ...view.consumers].find(isSelected) ?? focusPartition(state))?.topic;
  const clients = [view.producers, view.consumers].flatMap(
    (rows: readonly Client[]) => rows.find(isSelected) ?? rows.find((row) => row.topic === topic) ?? rows.slice(0, 1),
  );
  const broker = view.brokers.find((row) => row.host === host);
  return [
    ...(topic === undefined ? [] : [{ kind: 'topic', topic } as const]),
    ...clients.map((client) => ({ kind: 'client', name: client.host }) as const),
    broker === undefined ? { kind: 'cluster' } : { kind: 'broker', brokerId: broker.brokerId },
  ];
}
