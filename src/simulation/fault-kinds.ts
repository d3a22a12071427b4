import { isAboutProcessing, type Guarantee } from '../engine/world/claim.ts';

export const SERVER_FAULT_KINDS = ['kill', 'cut', 'pause', 'power', 'disk', 'controller'] as const;

/** The faults that a search may use. Each is undone later in the schedule. */
export const FAULT_KINDS = [...SERVER_FAULT_KINDS, 'client', 'zone'] as const;

export type FaultKind = (typeof FAULT_KINDS)[number];

export const DEFAULT_FAULT_KINDS: readonly FaultKind[] = ['kill', 'cut', 'pause', 'client'];

/** Returns the faults that apply. Only a search for a processing guarantee has consumers and processors to fail. */
export function faultsFor(guarantees: readonly Guarantee[], faults: readonly FaultKind[]): readonly FaultKind[] {
  return faults.filter((kind) => kind !== 'client' || guarantees.some(isAboutProcessing));
}
