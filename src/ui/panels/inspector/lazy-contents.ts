import { lazyComponent } from '../../components/lazy-component.tsx';

/** Each of the Inspector's larger contents is a lazy chunk. */
export const Flow = lazyComponent(async () => (await import('../../flow/Flow.tsx')).Flow);
export const ClientsPanel = lazyComponent(async () => (await import('../clients/ClientsPanel.tsx')).ClientsPanel);
export const ConfigsPanel = lazyComponent(async () => (await import('../ConfigsPanel.tsx')).ConfigsPanel);
export const MetricsPanel = lazyComponent(async () => (await import('../metrics/MetricsPanel.tsx')).MetricsPanel);
export const ZnodesPanel = lazyComponent(async () => (await import('../znodes/ZnodesPanel.tsx')).ZnodesPanel);
export const ControllerPanel = lazyComponent(
  async () => (await import('../controller/ControllerPanel.tsx')).ControllerPanel,
);
export const ListingPanel = lazyComponent(async () => (await import('../ListingPanel.tsx')).ListingPanel);
export const LogsPanel = lazyComponent(async () => (await import('../LogsPanel.tsx')).LogsPanel);
export const StatesPanel = lazyComponent(async () => (await import('../states/StatesPanel.tsx')).StatesPanel);
