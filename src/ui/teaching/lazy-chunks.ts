import { lazyComponent } from '../components/lazy-component.tsx';

export const ScriptPanel = lazyComponent(async () => (await import('../script/ScriptPanel.tsx')).ScriptPanel);
export const ShareDraft = lazyComponent(async () => (await import('../script/ShareDraft.tsx')).ShareDraft);
export const ShareLesson = lazyComponent(async () => (await import('./ShareLesson.tsx')).ShareLesson);
export const TeachingDialog = lazyComponent(async () => (await import('./TeachingDialog.tsx')).TeachingDialog);
export const HandInDialog = lazyComponent(async () => (await import('./HandInDialog.tsx')).HandInDialog);
export const LearnersDialog = lazyComponent(async () => (await import('./LearnersDialog.tsx')).LearnersDialog);
