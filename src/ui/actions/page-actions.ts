import type { Playground } from '../../app/playground.ts';
import { hasDetails, offeredLevels, showLevel } from '../../app/store/levels.ts';
import { showView } from '../../app/store/panels.ts';
import { changePreferences, setUiState, type PlaygroundState } from '../../app/store/playground-store.ts';
import { isBreakItOpen, isTimeAdvancing } from '../../app/store/selectors.ts';
import { LANGUAGE_NAMES, nextLanguage } from '../../engine/kernel/language.ts';
import { SPEEDS } from '../../runtime/api/session.ts';
import type { Level } from '../../scenario/links/view-state.ts';
import { openHelp } from '../components/HelpLink.tsx';
import { sendCommands } from '../menus/use-send.ts';
import { isTransportOff, nextEvent, restartRun } from './playback-actions.ts';
import { goToLevel, toggleInspector } from './navigation.ts';
import { opens, ownsRun, type PageAction } from './page-action.ts';

const hasBranches: PageAction['isAvailable'] = (_, can) => can.seek && can.manageRun;

/** In the Script panel, Undo and Redo act on the draft, whatever the branches of the run are. */
const isEditingDraft = ({ uiState }: PlaygroundState): boolean => uiState.draftStartUs !== null;

const isInPast = ({ phase }: PlaygroundState): boolean => phase === 'history' || phase === 'replaying';

/** A draft has one history, and a lesson branches only during its task. */
function canDropLaterActions(state: PlaygroundState): boolean {
  const { uiState, time, view } = state;
  const canBranch = uiState.lesson === null ? !isEditingDraft(state) : uiState.isDuringTask;
  return isInPast(state) && canBranch && time.lastActionUs !== null && time.lastActionUs >= view.nowUs;
}

export const TIME_ACTIONS = {
  play: {
    icon: (state) => (isTimeAdvancing(state) ? 'pause' : 'play'),
    label: ({ timeline, served }, state, can) =>
      (can.manageRun ? timeline : served)[isTimeAdvancing(state) ? 'pause' : 'play'],
    key: ' ',
    isOff: isTransportOff,
    alsoIn: 'embed',
    press: ({ store, session }) => (isTimeAdvancing(store.getState()) ? session.pause() : session.play()),
  },
  next: {
    icon: 'next',
    label: ({ story }) => story.pace.nextEvent,
    key: 'n',
    isOff: (state, can) => isTransportOff(state) || (!can.manageRun && state.phase === 'playing'),
    alsoIn: 'embed',
    press: nextEvent,
  },
  previous: {
    icon: 'previous',
    label: ({ timeline }) => timeline.previous,
    key: 'p',
    isAvailable: (_, can) => can.seek,
    isOff: isTransportOff,
    alsoIn: 'embed',
    press: ({ session }) => session.seekToPreviousStep(),
  },
  toPresent: {
    icon: 'next',
    label: ({ time }) => time.toPresent,
    isAvailable: isInPast,
    press: ({ session }) => session.returnToLive(),
  },
  branchHere: {
    icon: 'branch',
    label: ({ time }) => time.branchHere,
    isAvailable: (state, can) => can.manageRun && canDropLaterActions(state),
    press: ({ session }) => session.play('branch'),
  },
  // Play returns a served cluster to the present, so its past has an action of its own.
  replay: {
    icon: 'play',
    label: ({ time }) => time.replayHistory,
    isAvailable: ({ phase }, can) => !can.manageRun && phase === 'history',
    press: ({ session }) => session.replayHistory(),
  },
  undo: {
    icon: 'undo',
    label: ({ time }) => time.undo,
    key: 'Mod+Z',
    isAvailable: hasBranches,
    isOff: (state) => isTransportOff(state) || !(isEditingDraft(state) || state.time.canUndo),
    alsoIn: 'embed',
    press: ({ session }) => session.undo(),
  },
  redo: {
    icon: 'redo',
    label: ({ time }) => time.redo,
    key: 'Mod+Shift+Z',
    isAvailable: hasBranches,
    isOff: (state) => isTransportOff(state) || !(isEditingDraft(state) || state.time.canRedo),
    alsoIn: 'embed',
    press: ({ session }) => session.redo(),
  },
  startOver: {
    icon: 'restart',
    label: ({ time }) => time.startOver,
    isAvailable: ownsRun,
    isOff: isTransportOff,
    press: restartRun,
  },
  slower: speedStep('slower', ',', -1),
  faster: speedStep('faster', '.', 1),
} satisfies Record<string, PageAction>;

function speedStep(name: 'slower' | 'faster', key: string, by: 1 | -1): PageAction {
  const press = ({ store, session }: Playground): void => {
    const speed = SPEEDS[SPEEDS.findIndex((one) => one === store.getState().status?.speed) + by];
    if (speed !== undefined) session.setSpeed(speed);
  };
  const label: PageAction['label'] = ({ shortcuts }) => shortcuts[name];
  return { icon: 'clock', label, key, isAvailable: ownsRun, isOff: isTransportOff, alsoIn: 'embed', press };
}

export const CLUSTER_ACTIONS = {
  createTopic: {
    icon: 'plus',
    label: ({ header }) => `${header.addTopic}…`,
    does: 'admin',
    press: opens('createTopic'),
  },
  addProducer: {
    icon: 'plus',
    label: ({ header }) => `${header.addProducer}…`,
    does: 'clients',
    press: opens('addProducer'),
  },
  addConsumer: {
    icon: 'plus',
    label: ({ header }) => `${header.addConsumer}…`,
    does: 'clients',
    press: opens('addConsumer'),
  },
  cutPower: {
    icon: 'power',
    label: ({ runs }) => runs.cutPower,
    does: 'power',
    press: (playground) => sendCommands(playground, [{ type: 'siteReload', flushSequences: {} }]),
  },
} satisfies Record<string, PageAction>;

export const STAGE_ACTIONS = {
  cluster: levelAction('cluster', 'c'),
  partitions: levelAction('partitions', 't'),
  replicas: levelAction('replicas', 'r'),
  disk: levelAction('disk', 'k'),
  producer: levelAction('producer', 'o'),
  controllers: levelAction('controllers', 'q'),
  details: {
    icon: 'eye',
    label: ({ levels }) => levels.details,
    key: 'd',
    isAvailable: (state) => state.view.network === null && offeredLevels(state).includes('replicas'),
    press: ({ store }) => {
      const state = store.getState();
      const { level, showsDetails } = state.uiState;
      showLevel(
        store,
        hasDetails(state) ? { level, showsDetails: !showsDetails } : { level: 'replicas', showsDetails: true },
      );
    },
  },
  inspector: { icon: 'panel', label: ({ panel }) => panel.label, key: 'i', press: toggleInspector },
  flow: {
    icon: 'layers',
    label: ({ shortcuts }) => shortcuts.flow,
    key: 'f',
    press: ({ store }) => showView(store, store.getState().uiState.view === 'flow' ? 'stage' : 'flow'),
  },
} satisfies Record<string, PageAction>;

function levelAction(level: Level, key: string): PageAction {
  return {
    icon: 'layers',
    label: ({ levels }, { view }) =>
      level === 'replicas' && view.network !== null ? levels.network : levels.names[level],
    key,
    isAvailable: (state) => offeredLevels(state).includes(level),
    press: ({ store }) => goToLevel(store, level),
  };
}

export const GENERAL_ACTIONS = {
  palette: {
    icon: 'search',
    label: ({ palette }) => palette.title,
    key: 'Mod+K',
    alsoIn: 'investigation',
    press: opens('palette'),
  },
  terminal: {
    icon: 'terminal',
    label: ({ terminal }) => terminal.title,
    press: ({ store }) => setUiState(store, { isTerminalOpen: true }),
  },
  lessons: {
    icon: 'cap',
    label: ({ header }) => header.course,
    isAvailable: ownsRun,
    alsoIn: 'investigation',
    press: opens('lessons'),
  },
  newCluster: {
    icon: 'plus',
    label: ({ runs }) => runs.newCluster,
    isAvailable: ownsRun,
    alsoIn: 'investigation',
    press: opens('newCluster'),
  },
  recentRuns: { icon: 'clock', label: ({ runs }) => runs.title, isAvailable: ownsRun, press: opens('recentRuns') },
  breakIt: {
    icon: 'bolt',
    label: ({ header }) => header.breakIt,
    press: ({ store }) => setUiState(store, { dialog: isBreakItOpen(store.getState()) ? null : 'breakIt' }),
  },
  glossary: {
    icon: 'book',
    label: ({ glossary }) => glossary.title,
    key: 'g',
    alsoIn: 'investigation',
    press: opens('glossary'),
  },
  help: {
    icon: 'help',
    label: ({ header }) => header.help,
    alsoIn: 'investigation',
    press: ({ store }) => openHelp(store.getState().preferences.language),
  },
  shortcuts: { icon: 'info', label: ({ shortcuts }) => shortcuts.title, key: '?', press: opens('shortcuts') },
  theme: {
    icon: ({ preferences }) => (preferences.theme === 'dark' ? 'sun' : 'moon'),
    label: ({ theme }, { preferences }) => (preferences.theme === 'dark' ? theme.toLight : theme.toDark),
    alsoIn: 'investigation',
    press: ({ store }) =>
      changePreferences(store, { theme: store.getState().preferences.theme === 'dark' ? 'light' : 'dark' }),
  },
  projector: {
    icon: 'eye',
    label: ({ theme }, { preferences }) =>
      preferences.projector === true ? theme.withoutProjector : theme.toProjector,
    alsoIn: 'investigation',
    press: ({ store }) => changePreferences(store, { projector: store.getState().preferences.projector !== true }),
  },
  language: {
    icon: 'globe',
    label: (_, { preferences }) => LANGUAGE_NAMES[nextLanguage(preferences.language)],
    alsoIn: 'investigation',
    press: ({ store }) => changePreferences(store, { language: nextLanguage(store.getState().preferences.language) }),
  },
  share: {
    icon: 'share',
    label: ({ header }) => header.share,
    isAvailable: ownsRun,
    alsoIn: 'investigation',
    press: opens('share'),
  },
  save: { icon: 'save', label: ({ header }) => header.save, isAvailable: ownsRun, press: opens('save') },
  gif: { icon: 'play', label: ({ header }) => header.gif, isAvailable: ownsRun, press: opens('gif') },
  open: {
    icon: 'open',
    label: ({ header }) => header.open,
    isAvailable: ownsRun,
    press: ({ store }) => setUiState(store, { dialog: 'open', given: '', givenFiles: [] }),
  },
  branches: {
    icon: 'branch',
    label: (strings, { time }) =>
      time.branches.length > 1 ? strings.time.branchCount(time.branches.length) : strings.time.branches,
    isAvailable: hasBranches,
    isOff: isTransportOff,
    press: opens('branches'),
  },
  teaching: { icon: 'pencil', label: ({ lessons }) => lessons.own, isAvailable: ownsRun, press: opens('teaching') },
} satisfies Record<string, PageAction>;

/** The actions that have a button, an item in the More menu or a key. The rest are in `searched-actions.ts`, which loads later. */
export const PAGE_ACTIONS = { ...TIME_ACTIONS, ...CLUSTER_ACTIONS, ...STAGE_ACTIONS, ...GENERAL_ACTIONS };

export type PageActionId = keyof typeof PAGE_ACTIONS;
