import { lazyComponent } from '../../components/lazy-component.tsx';

export const NetworkStage = lazyComponent(async () => (await import('../network/NetworkStage.tsx')).NetworkStage);

export const LogStage = lazyComponent(async () => (await import('../log/LogStage.tsx')).LogStage);
