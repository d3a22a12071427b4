import type { Playground } from '../../app/playground.ts';
import { showPanel } from '../../app/store/panels.ts';
import { changePreferences, setUiState, type Preferences } from '../../app/store/playground-store.ts';
import type { DialogName } from '../../app/store/menus-and-dialogs.ts';
import { isInvestigating } from '../../app/store/selectors.ts';
import { showLevel } from '../../app/store/levels.ts';
import { offeredLevels } from './LevelBar.tsx';
import { Icon } from '../components/Icon.tsx';
import { ActionMenu, type MenuAction } from '../components/MenuButton.tsx';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import type { Dictionary } from '../i18n/en.ts';
import { sendCommands } from '../menus/use-send.ts';
import { isTransportOff, restartRun } from '../timeline/playback-actions.ts';
import { LANGUAGE_NAMES, nextLanguage } from '../../engine/kernel/language.ts';
import { openHelp } from '../components/HelpLink.tsx';

interface MoreMenuProps {
  /** Adds the actions that have their own buttons in the wide layout. */
  readonly isPhone?: boolean;
}

/** The header's menu of all actions that have no button of their own. */
export function MoreMenu({ isPhone = false }: MoreMenuProps) {
  const { playground } = usePage();
  const strings = useStrings();
  const preferences = usePlayground((state) => state.preferences);
  const level = usePlayground((state) => state.uiState.level);
  const levels = usePlayground(offeredLevels);
  const isOnCall = usePlayground(isInvestigating);
  const history = useHistoryActions();
  const checks = useChecksAction();
  const { store } = playground;
  const opens = (dialog: DialogName) => (): void => setUiState(store, { dialog });
  const { header, runs } = strings;
  const ifManaged = (...actions: MenuAction[]): MenuAction[] => (playground.session.can.manageRun ? actions : []);
  const searches: readonly MenuAction[] = [
    { icon: 'search', text: strings.palette.title, press: opens('palette') },
    { icon: 'book', text: strings.glossary.title, press: opens('glossary') },
    { icon: 'help', text: header.help, press: () => openHelp(preferences.language) },
  ];
  const groups: readonly (readonly MenuAction[])[] = [
    ...(isPhone
      ? [
          levels.map((name) => ({
            text: strings.levels.names[name],
            isChosen: name === level,
            press: () => showLevel(store, { level: name }),
          })),
          [
            ...ifManaged(
              { icon: 'cap', text: header.course, press: opens('lessons') },
              { icon: 'plus', text: runs.newCluster, press: opens('newCluster') },
            ),
            { icon: 'bolt', text: header.breakIt, press: opens('breakIt') },
            {
              icon: 'terminal',
              text: strings.terminal.title,
              press: () => setUiState(store, { isTerminalOpen: true }),
            },
            ...ifManaged({
              icon: 'restart',
              text: strings.time.startOver,
              press: () => restartRun(playground, strings),
            }),
          ] as const,
        ]
      : []),
    appearanceActions(playground, strings, preferences),
    ifManaged(
      { icon: 'clock', text: runs.title, press: opens('recentRuns') },
      {
        icon: 'open',
        text: header.open,
        press: () => setUiState(store, { dialog: 'open', given: '', givenFiles: [] }),
      },
      { icon: 'save', text: header.save, press: opens('save') },
      { icon: 'play', text: header.gif, press: opens('gif') },
      { icon: 'pencil', text: strings.lessons.own, press: opens('teaching') },
    ),
    [
      { icon: 'plus', text: header.addTopic, does: 'admin', press: opens('createTopic') },
      { icon: 'plus', text: header.addProducer, does: 'clients', press: opens('addProducer') },
      { icon: 'plus', text: header.addConsumer, does: 'clients', press: opens('addConsumer') },
      {
        icon: 'power',
        text: runs.cutPower,
        does: 'power',
        press: () => sendCommands(playground, [{ type: 'siteReload', flushSequences: {} }]),
      },
    ],
    isPhone ? history.filter(({ isOff }) => isOff !== true) : [],
    [
      { icon: 'list', text: header.eventLog, press: () => showPanel(store, 'events') },
      { icon: 'caption', text: strings.panel.tabs.logs, press: () => showPanel(store, 'logs') },
      checks,
      ...searches,
      { icon: 'info', text: strings.shortcuts.title, press: opens('shortcuts') },
    ],
  ];
  const onCallGroups: typeof groups = [
    [{ icon: 'cap', text: header.course, press: opens('lessons') }],
    appearanceActions(playground, strings, preferences),
    searches,
  ];
  const actions = (isOnCall ? onCallGroups : groups).flatMap((group) =>
    group.map((action, i) => (i === 0 ? { heading: '', ...action } : action)),
  );
  return (
    <ActionMenu className="btn icon more-menu" label={header.more} actions={actions}>
      <Icon name="dots" size={17} />
    </ActionMenu>
  );
}

function useHistoryActions(): readonly MenuAction[] {
  const { session, store } = usePage().playground;
  const strings = useStrings().time;
  const canUndo = usePlayground((state) => state.time.canUndo);
  const canRedo = usePlayground((state) => state.time.canRedo);
  const branchCount = usePlayground((state) => state.time.branches.length);
  const isOff = usePlayground(isTransportOff);
  if (!session.can.seek || !session.can.manageRun) return [];
  return [
    { icon: 'undo', text: strings.undo, isOff: isOff || !canUndo, press: () => session.undo() },
    { icon: 'redo', text: strings.redo, isOff: isOff || !canRedo, press: () => session.redo() },
    {
      icon: 'branch',
      text: strings.branchCount(branchCount),
      isOff: isOff || branchCount <= 1,
      press: () => setUiState(store, { dialog: 'branches' }),
    },
  ];
}

function useChecksAction(): MenuAction {
  const { store } = usePage().playground;
  const strings = useStrings().header;
  const all = usePlayground(({ view }) => view.invariants.length);
  const holding = usePlayground(({ view }) => view.invariants.filter((row) => row.holds).length);
  return {
    icon: 'shield',
    text: strings.invariantsHold(holding, all),
    isOff: all === 0,
    press: () => showPanel(store, 'configs'),
  };
}

function appearanceActions(
  { store }: Playground,
  strings: Dictionary,
  { theme, language, projector }: Preferences,
): readonly MenuAction[] {
  const otherLanguage = nextLanguage(language);
  return [
    {
      icon: theme === 'dark' ? 'sun' : 'moon',
      text: theme === 'dark' ? strings.theme.toLight : strings.theme.toDark,
      press: () => changePreferences(store, { theme: theme === 'dark' ? 'light' : 'dark' }),
    },
    {
      icon: 'eye',
      text: projector === true ? strings.theme.withoutProjector : strings.theme.toProjector,
      press: () => changePreferences(store, { projector: projector !== true }),
    },
    {
      icon: 'globe',
      text: LANGUAGE_NAMES[otherLanguage],
      lang: otherLanguage,
      press: () => changePreferences(store, { language: otherLanguage }),
    },
  ];
}
