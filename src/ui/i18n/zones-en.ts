/** English strings for availability zones. */
export const zonesEn = {
  title: 'Zones',
  name: (rack: string) => `Zone ${rack}`,
  layouts: { oneZone: 'One', threeZones: 'Three', twoZones: 'Two', tieBreaker: 'Two and a tie-breaker' },
  actions: { powerOff: 'Power off', start: 'Power on', isolate: 'Isolate', reconnect: 'Reconnect' },
  command: {
    powerOff: (rack: string) => `Power off zone ${rack}`,
    start: (rack: string) => `Power on zone ${rack}`,
    isolate: (rack: string) => `Isolate zone ${rack}`,
    reconnect: (rack: string) => `Reconnect zone ${rack}`,
  },
  noReplica: 'no replica',
  fetchesFrom: (brokerId: number) => `fetches from broker ${brokerId}`,
  traffic: 'Cross-zone traffic',
  trafficHint: 'The record batches that crossed zones, averaged over five seconds. Request headers are not counted.',
  kinds: { replication: 'Replication', producers: 'Producers', consumers: 'Consumers' },
};
