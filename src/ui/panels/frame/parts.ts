import { lazyComponent } from '../../components/lazy-component.tsx';

/** The components in this file are not needed for the first paint, so each is a lazy chunk. */
export const InspectorTabs = lazyComponent(async () => (await import('../inspector/InspectorTabs.tsx')).InspectorTabs);
export const ExpandedFlow = lazyComponent(async () => (await import('../../flow/ExpandedFlow.tsx')).ExpandedFlow);
export const WhyPanel = lazyComponent(async () => (await import('../why/WhyPanel.tsx')).WhyPanel);
export const StepsPanel = lazyComponent(async () => (await import('../StepsPanel.tsx')).StepsPanel);
export const FilesPanel = lazyComponent(async () => (await import('../files/FilesPanel.tsx')).FilesPanel);
