import { lazyPart } from '../../components/lazy-part.tsx';

/** The components in this file are not needed for the first paint, so each is a lazy chunk. */
export const Flow = lazyPart(async () => (await import('../../flow/Flow.tsx')).Flow);
export const WhyPanel = lazyPart(async () => (await import('../why/WhyPanel.tsx')).WhyPanel);
export const EventsPanel = lazyPart(async () => (await import('../EventsPanel.tsx')).EventsPanel);
export const DetailsPanel = lazyPart(async () => (await import('../DetailsPanel.tsx')).DetailsPanel);
export const ClientsPanel = lazyPart(async () => (await import('../clients/ClientsPanel.tsx')).ClientsPanel);
export const MetricsPanel = lazyPart(async () => (await import('../metrics/MetricsPanel.tsx')).MetricsPanel);
export const ZnodesPanel = lazyPart(async () => (await import('../znodes/ZnodesPanel.tsx')).ZnodesPanel);
export const ControllerPanel = lazyPart(
  async () => (await import('../controller/ControllerPanel.tsx')).ControllerPanel,
);
export const ConfigsPanel = lazyPart(async () => (await import('../ConfigsPanel.tsx')).ConfigsPanel);
export const FilesPanel = lazyPart(async () => (await import('../files/FilesPanel.tsx')).FilesPanel);
export const StatesPanel = lazyPart(async () => (await import('../states/StatesPanel.tsx')).StatesPanel);
