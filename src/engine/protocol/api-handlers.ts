/**
 * Every API that the engine has codecs for, with the part of a server process that handles it. The code generator,
 * request routing and the ApiVersions response all read this table. A request for an `unserved` API closes its
 * connection.
 */
export const API_HANDLERS = {
  Produce: 'broker',
  Fetch: 'broker',
  ListOffsets: 'broker',
  Metadata: 'broker',
  OffsetForLeaderEpoch: 'broker',
  ApiVersions: 'broker',
  FindCoordinator: 'broker',
  InitProducerId: 'broker',
  DescribeCluster: 'broker',
  DescribeTopicPartitions: 'broker',
  DeleteRecords: 'broker',
  DescribeLogDirs: 'broker',
  AlterReplicaLogDirs: 'broker',
  DescribeProducers: 'broker',
  ListConfigResources: 'brokerAdapter',
  DescribeAcls: 'broker',
  CreateAcls: 'broker',
  DeleteAcls: 'broker',
  AddPartitionsToTxn: 'broker',
  AddOffsetsToTxn: 'broker',
  TxnOffsetCommit: 'broker',
  EndTxn: 'broker',
  WriteTxnMarkers: 'broker',
  JoinGroup: 'groupCoordinator',
  SyncGroup: 'groupCoordinator',
  Heartbeat: 'groupCoordinator',
  LeaveGroup: 'groupCoordinator',
  OffsetCommit: 'groupCoordinator',
  OffsetFetch: 'groupCoordinator',
  OffsetDelete: 'groupCoordinator',
  ListGroups: 'groupCoordinator',
  DescribeGroups: 'groupCoordinator',
  DeleteGroups: 'broker',
  ConsumerGroupHeartbeat: 'groupCoordinator',
  ConsumerGroupDescribe: 'groupCoordinator',
  LeaderAndIsr: 'brokerAdapter',
  StopReplica: 'brokerAdapter',
  UpdateMetadata: 'brokerAdapter',
  IncrementalAlterConfigs: 'brokerAdapter',
  AlterConfigs: 'brokerAdapter',
  DescribeConfigs: 'brokerAdapter',
  DescribeClientQuotas: 'brokerAdapter',
  AlterClientQuotas: 'brokerAdapter',
  CreateTopics: 'topicAdmin',
  CreatePartitions: 'topicAdmin',
  DeleteTopics: 'topicAdmin',
  AlterPartition: 'controller',
  ControlledShutdown: 'controller',
  ElectLeaders: 'controller',
  AlterPartitionReassignments: 'controller',
  ListPartitionReassignments: 'controller',
  AllocateProducerIds: 'controller',
  Vote: 'raft',
  BeginQuorumEpoch: 'raft',
  EndQuorumEpoch: 'raft',
  FetchSnapshot: 'raft',
  DescribeQuorum: 'raft',
  AddRaftVoter: 'raft',
  RemoveRaftVoter: 'raft',
  UpdateRaftVoter: 'unserved',
  BrokerRegistration: 'quorumController',
  BrokerHeartbeat: 'quorumController',
  ControllerRegistration: 'quorumController',
  UnregisterBroker: 'quorumController',
  UnregisterController: 'quorumController',
  AssignReplicasToDirs: 'quorumController',
  UpdateFeatures: 'quorumController',
  Envelope: 'quorumController',
  DescribeTransactions: 'broker',
  ListTransactions: 'broker',

  ShareGroupHeartbeat: 'shareGroups',
  ShareGroupDescribe: 'shareGroups',
  ShareFetch: 'shareGroups',
  ShareAcknowledge: 'shareGroups',
  DescribeShareGroupOffsets: 'shareGroups',
  AlterShareGroupOffsets: 'shareGroups',
  DeleteShareGroupOffsets: 'shareGroups',
  InitializeShareGroupState: 'shareCoordinator',
  ReadShareGroupState: 'shareCoordinator',
  WriteShareGroupState: 'shareCoordinator',
  DeleteShareGroupState: 'shareCoordinator',
  ReadShareGroupStateSummary: 'shareCoordinator',
} as const;

type ApiHandlers = typeof API_HANDLERS;

/** The names of the APIs that one part handles. */
export type ApiOf<Handler extends ApiHandlers[keyof ApiHandlers]> = {
  [Api in keyof ApiHandlers]: ApiHandlers[Api] extends Handler ? Api : never;
}[keyof ApiHandlers];

/**
 * Returns whether a request is for this part. It narrows the request, so that the part's switch can be exhaustive and an
 * API without a handler does not compile.
 */
export function isHandledBy<
  Frame extends { readonly api: keyof ApiHandlers },
  Handler extends ApiHandlers[keyof ApiHandlers],
>(frame: Frame, handler: Handler): frame is Extract<Frame, { readonly api: ApiOf<Handler> }> {
  return API_HANDLERS[frame.api] === handler;
}

/** Returns whether an API belongs to share groups, which need Kafka 4. */
export function isShareApi(api: keyof ApiHandlers): boolean {
  return API_HANDLERS[api] === 'shareGroups' || API_HANDLERS[api] === 'shareCoordinator';
}
