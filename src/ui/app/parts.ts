import { fetchWords } from '../i18n/dictionary.ts';
import { LessonMap, LessonPanel, WriteLesson } from '../lessons/parts.ts';
import {
  Flow,
  WhyPanel,
  EventsPanel,
  DetailsPanel,
  ClientsPanel,
  MetricsPanel,
  ZnodesPanel,
  ControllerPanel,
  ConfigsPanel,
  FilesPanel,
  StatesPanel,
} from '../panels/frame/parts.ts';
import { lazyPart } from '../components/lazy-part.tsx';

export const StageMenu = lazyPart(async () => (await import('../menus/StageMenu.tsx')).StageMenu);
export const Dialogs = lazyPart(async () => (await import('./Dialogs.tsx')).Dialogs);

const IN_ORDER = [
  StageMenu,
  Flow,
  WhyPanel,
  EventsPanel,
  DetailsPanel,
  Dialogs,
  ClientsPanel,
  FilesPanel,
  ConfigsPanel,
  MetricsPanel,
  ZnodesPanel,
  ControllerPanel,
  LessonMap,
  LessonPanel,
  WriteLesson,
  StatesPanel,
];

/** Preloads the lazy chunks one at a time, each after `rest` resolves. */
export async function loadParts(rest: () => Promise<void> = () => Promise.resolve()): Promise<void> {
  for (const load of [...IN_ORDER.map((part) => part.load), () => fetchWords('en'), () => fetchWords('ko')]) {
    await rest();
    await load();
  }
}
