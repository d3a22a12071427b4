import { pluralize } from '../../projection/words-en.ts';

/** English strings for choosing the control plane, and those that only KRaft mode uses. */
export const controlPlaneEn = {
  names: { zookeeper: 'ZooKeeper', kraft: 'KRaft' },
  versions: { zookeeper: 'Kafka 3.9, ZooKeeper', kraft: 'Kafka 4.4, KRaft' },
  label: 'Version',
  switchTo: (version: string) => `Switch to ${version}`,
  switchHint: 'restarts',
  quorum: 'Controller quorum',
  controllers: 'Controllers',
  controller: (id: number) => `Controller ${id}`,
  quorumSize: (controllers: number, failures: number) =>
    failures === 0
      ? 'One controller stores the metadata. If it fails, no leader can be elected.'
      : `${controllers} controllers store the metadata and tolerate ${pluralize(failures, 'failure')}.`,
  showLevel: 'Show the controllers',
  observer: 'observer',
  electing: 'electing',
  epoch: 'Epoch',
  logEndOffset: 'Log end offset',
  registration: 'Registration',
  registrations: { unregistered: 'unregistered', fenced: 'fenced', unfenced: 'unfenced' },
  metadataOffset: 'Metadata offset',
  stale: (offset: string) => `${offset} · stale`,
  inElr: 'in ELR',
};
