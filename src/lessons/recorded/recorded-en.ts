/** The events of a timeline that was recorded from Kafka. */
export const recordedEn = {
  signals: {
    KILL: (host) => `${host} killed (SIGKILL)`,
    TERM: (host) => `${host} begins a graceful shutdown (SIGTERM)`,
    STOP: (host) => `${host} paused (SIGSTOP)`,
    CONT: (host) => `${host} resumed (SIGCONT)`,
  } as Readonly<Record<string, (host: string) => string>>,
  zooKeeper: (id: string) => `ZooKeeper server ${id}`,
  broker: (id: string) => `Broker ${id}`,
  started: (host: string) => `${host} started`,
  partitionCount: (topic: string, count: string) => `Partition count of ${topic} set to ${count}`,
  reassignment: (topic: string, ids: string) => `Reassignment of ${topic}-0 to brokers ${ids} requested`,
  election: (type: string, result: string) => `${type} election: ${result}`,
  acknowledged: (value: string, offset: string) => `Record “${value}” acknowledged at offset ${offset}`,
  rejected: (subject: string, error: string) => `${subject} rejected: ${error}`,
  read: (values: string) => `Record values read by a consumer: ${values}`,
  deleted: (path: string) => `${path} deleted`,
  registered: (ids: string) => `Registered brokers: ${ids}`,
  controller: (id: string) => `Broker ${id} is the controller`,
  noLeader: (key: string, epoch: string, isr: string) =>
    `Partition ${key}: no leader, leader epoch ${epoch}, ISR ${isr}`,
  leader: (key: string, id: string, epoch: string, isr: string) =>
    `Partition ${key}: leader is broker ${id}, leader epoch ${epoch}, ISR ${isr}`,
};
