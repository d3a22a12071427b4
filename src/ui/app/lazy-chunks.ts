import { preloadStrings } from '../i18n/dictionary.ts';
import { CourseMap } from '../course/lazy-chunks.ts';
import { LessonPanel, WriteLesson } from '../lessons/lazy-chunks.ts';
import * as contents from '../panels/inspector/lazy-contents.ts';
import * as panels from '../panels/frame/parts.ts';
import { lazyComponent } from '../components/lazy-component.tsx';
import { ShareLesson, TeachingDialog } from '../teaching/lazy-chunks.ts';
import { ClusterStage, PartitionsStage } from '../stage/frame/levels.ts';
import { CodePanel } from '../code/lazy-chunks.ts';
import { LANGUAGES } from '../../engine/kernel/language.ts';
import { Investigation } from '../on-call/lazy-chunks.ts';

export const StageMenu = lazyComponent(async () => (await import('../menus/StageMenu.tsx')).StageMenu);
export const Dialogs = lazyComponent(async () => (await import('./Dialogs.tsx')).Dialogs);
export const BreakItView = lazyComponent(async () => (await import('../break-it/BreakItView.tsx')).BreakItView);
export const TerminalPanel = lazyComponent(async () => (await import('../terminal/TerminalPanel.tsx')).TerminalPanel);

const PRELOAD_ORDER = [
  PartitionsStage,
  ClusterStage,
  StageMenu,
  Dialogs,
  ...Object.values(panels),
  ...Object.values(contents),
  CourseMap,
  LessonPanel,
  WriteLesson,
  TerminalPanel,
  BreakItView,
  ShareLesson,
  TeachingDialog,
  CodePanel,
  Investigation,
];

/** Preloads the lazy chunks one at a time, each after `rest` resolves. */
export async function preloadChunks(rest: () => Promise<void> = () => Promise.resolve()): Promise<void> {
  for (const load of [
    ...PRELOAD_ORDER.map((part) => part.preload),
    ...LANGUAGES.map((language) => () => preloadStrings(language)),
  ]) {
    await rest();
    await load();
  }
}
