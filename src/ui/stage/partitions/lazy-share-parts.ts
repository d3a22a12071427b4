import { lazyComponent } from '../../components/lazy-component.tsx';

/** The parts of the Partitions level that only a share group needs. */
export const ShareGroupCard = lazyComponent(async () => (await import('./ShareGroupCard.tsx')).ShareGroupCard);
export const ShareStates = lazyComponent(async () => (await import('./ShareStates.tsx')).ShareStates);
export const ShareLegend = lazyComponent(async () => (await import('./ShareStates.tsx')).ShareLegend);
export const Deliveries = lazyComponent(async () => (await import('./Deliveries.tsx')).Deliveries);
