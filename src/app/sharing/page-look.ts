import { openPanels, withPanel } from '../store/panels.ts';
import {
  changeLook,
  changePreferences,
  type Look,
  type PlaygroundState,
  type PlaygroundStore,
} from '../store/playground-store.ts';
import type { TimeStatus } from '../../runtime/api/time.ts';
import { LINK_LIMITS, type SharedBranch, type SharedLook } from '../../scenario/links/shared-run.ts';

/** Where the reader looks now, as a link carries it. A file from outside stays at home. */
export function lookOf(state: PlaygroundState): SharedLook {
  const { look, preferences, why } = state;
  const { chosenPartition, selected, view, files, znodes, clients } = look;
  // One panel fits into a link: what was opened below the stage was opened beside what always stands there.
  const panel = look.lower ?? look.tab;
  return {
    language: preferences.language,
    ...(chosenPartition === null ? {} : { partition: chosenPartition }),
    ...(selected === null ? {} : { selected }),
    // Every page opens with the lens.
    ...(panel === 'lens' ? {} : { panel }),
    // A phone shows one part: the panel, unless a view is named.
    ...(view === 'stage' && (panel === 'lens' || look.phonePart !== 'stage') ? {} : { view }),
    ...(panel === 'clients' && clients.shown !== null ? { client: clients.shown } : {}),
    ...(panel === 'znodes' && (znodes.host !== null || znodes.path !== null) ? { znode: znodes } : {}),
    // Files may take the place of the panel with its answer.
    ...(why === null || openPanels(look).beside === 'files' ? {} : { why: why.question }),
    ...(files === null || files.dropped !== null
      ? {}
      : { file: { host: files.host, path: files.path, from: files.from } }),
  };
}

/** Looks where a link says. What it does not say stays as it is. A question is answered when the run stands: see `askWhatIsOpen`. */
export function takeLook(store: PlaygroundStore, shared: SharedLook): void {
  const { language, partition, selected, panel, view, client, znode, why, file } = shared;
  if (language !== undefined) changePreferences(store, { language });
  if (why !== undefined) store.setState({ why: { question: why, isAnswered: false, answer: null } });
  const { look } = store.getState();
  const change: Partial<Look> = {
    ...(panel === undefined ? {} : { ...withPanel(look, panel), phonePart: panel }),
    ...(partition === undefined ? {} : { chosenPartition: partition }),
    ...(selected === undefined ? {} : { selected }),
    ...(view === undefined ? {} : { view, phonePart: view }),
    ...(client === undefined ? {} : { clients: { shown: client, record: null } }),
    ...(znode === undefined ? {} : { znodes: znode }),
    ...(file === undefined ? {} : { phonePart: 'files', files: { ...file, dropped: null } }),
  };
  changeLook(store, change);
}

/** The branch that is open, for a link; null for the run as it was opened. One that nobody has named goes by its number. */
export function branchOf({ branches, openBranch }: TimeStatus): SharedBranch | null {
  const open = branches.find((branch) => branch.id === openBranch);
  return open === undefined || open.parent === null
    ? null
    : {
        name: open.name === '' ? String(open.id) : open.name.slice(0, LINK_LIMITS.branchNameChars),
        forkUs: open.forkUs,
      };
}
