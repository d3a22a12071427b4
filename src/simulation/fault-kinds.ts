/** The faults that a search may use. Each is undone later in the schedule. */
export const FAULT_KINDS = ['kill', 'cut', 'pause', 'power', 'disk', 'controller'] as const;

export type FaultKind = (typeof FAULT_KINDS)[number];

export const DEFAULT_FAULT_KINDS: readonly FaultKind[] = ['kill', 'cut', 'pause'];
