import type { ActionCommand } from '../../issued-commands.ts';
import type { ActionStory, CommandOf } from './action-story.ts';
import * as admin from './admin-stories.ts';
import * as client from './client-stories.ts';
import * as link from './link-stories.ts';
import * as machine from './machine-stories.ts';

/** The story of every command that changes something. A new command does not compile until it is listed here. */
export const ACTION_STORIES: { readonly [Type in ActionCommand['type']]: ActionStory<CommandOf<Type>> } = {
  killProcess: machine.processStory,
  stopProcess: machine.processStory,
  pauseProcess: machine.processStory,
  resumeProcess: machine.processStory,
  powerOff: machine.processStory,
  start: machine.processStory,
  zone: machine.zoneStory,
  siteReload: machine.siteStory,
  fillDisk: machine.diskFaultStory,
  failDisk: machine.diskFaultStory,
  freeDisk: machine.diskRepairStory,
  healDisk: machine.diskRepairStory,
  replaceDisk: machine.replaceDiskStory,
  slowDisk: machine.slowDiskStory,
  corruptPage: machine.corruptPageStory,
  addBroker: machine.addBrokerStory,
  addProducer: machine.addClientStory,
  addConsumer: machine.addClientStory,
  addProcessor: machine.addClientStory,
  addShareConsumer: machine.addClientStory,
  addApplication: machine.addClientStory,
  removeClient: machine.removeClientStory,
  configureNetwork: machine.configureNetworkStory,

  cutLink: link.cutLinkStory,
  healLink: link.healLinkStory,
  slowLink: link.slowLinkStory,
  injectFault: link.injectFaultStory,

  produce: client.produceStory,
  alterProducer: client.alterProducerStory,
  beginTransaction: client.transactionStory,
  commitTransaction: client.transactionStory,
  abortTransaction: client.transactionStory,
  sendOffsetsToTransaction: client.transactionStory,
  pauseConsumer: client.pauseConsumerStory,
  resumeConsumer: client.pauseConsumerStory,
  alterConsumer: client.alterConsumerStory,
  seek: client.seekStory,
  crashAtLine: client.crashAtLineStory,

  createTopic: admin.createTopicStory,
  createPartitions: admin.createPartitionsStory,
  deleteTopic: admin.deleteTopicStory,
  alterConfig: admin.alterConfigStory,
  alterClientQuotas: admin.alterClientQuotasStory,
  alterPartitionReassignments: admin.reassignStory,
  electLeaders: admin.electLeadersStory,
  fetchRecords: admin.fetchRecordsStory,
  deleteRecords: admin.deleteRecordsStory,
  resetOffsets: admin.resetOffsetsStory,
  deleteGroup: admin.groupStory,
  alterShareGroupOffsets: admin.groupStory,
  deleteShareGroupOffsets: admin.groupStory,
  updateFeatures: admin.updateFeaturesStory,
  unregisterBroker: admin.unregisterBrokerStory,
  addRaftVoter: admin.voterStory,
  removeRaftVoter: admin.voterStory,
};
