import { fetchWords } from '../i18n/dictionary.ts';
import { LessonMap, LessonPanel, WriteLesson } from '../lessons/parts.ts';
import { lazyPart } from './lazy-part.tsx';

/** Parts of the page that the first picture does without: each is a script of its own. */
export const Flow = lazyPart(async () => (await import('../flow/Flow.tsx')).Flow);
export const WhyPanel = lazyPart(async () => (await import('../panels/why/WhyPanel.tsx')).WhyPanel);
export const EventsPanel = lazyPart(async () => (await import('../panels/EventsPanel.tsx')).EventsPanel);
export const DetailsPanel = lazyPart(async () => (await import('../panels/DetailsPanel.tsx')).DetailsPanel);
export const ClientsPanel = lazyPart(async () => (await import('../panels/clients/ClientsPanel.tsx')).ClientsPanel);
export const MetricsPanel = lazyPart(async () => (await import('../panels/metrics/MetricsPanel.tsx')).MetricsPanel);
export const ZnodesPanel = lazyPart(async () => (await import('../panels/znodes/ZnodesPanel.tsx')).ZnodesPanel);
export const ControllerPanel = lazyPart(
  async () => (await import('../panels/controller/ControllerPanel.tsx')).ControllerPanel,
);
export const ConfigsPanel = lazyPart(async () => (await import('../panels/ConfigsPanel.tsx')).ConfigsPanel);
export const FilesPanel = lazyPart(async () => (await import('../panels/files/FilesPanel.tsx')).FilesPanel);
export const StatesPanel = lazyPart(async () => (await import('../panels/states/StatesPanel.tsx')).StatesPanel);
export const StageMenu = lazyPart(async () => (await import('../menus/StageMenu.tsx')).StageMenu);
export const Dialogs = lazyPart(async () => (await import('../dialogs/Dialogs.tsx')).Dialogs);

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

/** Fetches what the first picture did without, one after the other, each when `rest` says so: pressed for later, it is there at once. */
export async function loadParts(rest: () => Promise<void> = () => Promise.resolve()): Promise<void> {
  for (const load of [...IN_ORDER.map((part) => part.load), () => fetchWords('en'), () => fetchWords('ko')]) {
    await rest();
    await load();
  }
}
