import { showPanel } from '../../../../app/store/panels.ts';
import { setUiState } from '../../../../app/store/playground-store.ts';
import { focusPartition } from '../../../../app/store/selectors.ts';
import { takeoversIn } from '../../../../projection/quorum/takeovers.ts';
import { ActionMenu, type MenuAction } from '../../../components/ActionMenu.tsx';
import { Icon } from '../../../components/Icon.tsx';
import { usePage, usePanelStrings, usePlayground } from '../../../context/playground-context.tsx';
import { newTopic } from '../../../menus/addition-commands.ts';
import { sendAddition } from '../../../menus/send-addition.ts';
import { sendCommands } from '../../../menus/use-send.ts';
import { openLevel } from '../../shared/open-level.ts';

const DAY_MS = 86_400_000;

/** Offers a new topic, and a change of a config that deletes no record. */
export function ChangeMetadata() {
  const { playground } = usePage();
  const strings = usePanelStrings().controllers.change;
  const hasDialogs = usePlayground(({ uiState }) => !uiState.isBareEmbed);
  const topic = usePlayground((state) => focusPartition(state)?.topic);
  const days = usePlayground(({ view }) =>
    view.topics.find((row) => row.topic === topic)?.configs['retention.ms'] === String(30 * DAY_MS) ? 14 : 30,
  );
  const newTopics: MenuAction[] = [
    { text: strings.newTopic, does: 'admin', press: () => sendAddition(playground, ({ view }) => [newTopic(view)]) },
    { text: strings.chosenTopic, does: 'admin', press: () => setUiState(playground.store, { dialog: 'createTopic' }) },
  ];
  const configs = (topic === undefined ? [] : [topic]).map((name): MenuAction => {
    const command = { type: 'alterConfig', topic: name, set: { 'retention.ms': String(days * DAY_MS) } } as const;
    return { text: strings.retention(name, days), does: command, press: () => sendCommands(playground, [command]) };
  });
  return (
    <ActionMenu className="btn change-metadata" actions={[...newTopics.slice(0, hasDialogs ? 2 : 1), ...configs]}>
      <span>{strings.button}</span>
      <Icon name="chevronDown" size={10} />
    </ActionMenu>
  );
}

/** The ways out of the close-up: to the comparison of failovers, and to the Inspector's list of everything. */
export function ControlLinks({ panel }: { readonly panel: 'metadata' | 'znodes' }) {
  const { store } = usePage().playground;
  const { failovers, all } = usePanelStrings().controllers;
  const hasFailovers = usePlayground(
    ({ view, status }) => takeoversIn(view.events, status?.served?.historyStartUs).length > 1,
  );
  const hasInspector = usePlayground(({ uiState }) => !uiState.isBareEmbed);
  return (
    <span className="control-links">
      {hasFailovers ? (
        <button
          type="button"
          onClick={({ currentTarget }) =>
            openLevel(store, { level: 'controllers', comparesFailovers: true }, currentTarget)
          }
        >
          {failovers.open}
          <Icon name="chevronRight" size={10} />
        </button>
      ) : null}
      {hasInspector ? (
        <button type="button" onClick={() => showPanel(store, panel, { kind: 'quorum' })}>
          {all[panel]}
          <Icon name="chevronRight" size={10} />
        </button>
      ) : null}
    </span>
  );
}
