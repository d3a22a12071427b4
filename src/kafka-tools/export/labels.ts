/** The Compose labels that carry what Kafka has no config for, so that an import can restore it. */
export const LABELS = { zone: 'highwater.zone', name: 'highwater.name' } as const;
