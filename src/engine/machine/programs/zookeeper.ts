import { assert } from '../../kernel/assert.ts';
import { zooKeeperServer } from '../../control-plane/zookeeper/ensemble/server.ts';
import { kafkaServer } from '../../process/kafka-server.ts';
import { lift, withoutCommand, type Programs } from '../process-kinds.ts';

/** The programs of the servers in ZooKeeper mode: the ensemble's members and the brokers. */
export const ZOOKEEPER_PROGRAMS: Programs = {
  initProcess: (spec, start, context) => {
    if (spec.kind === 'kafka') return lift('kafka', kafkaServer.init({ ...start, config: spec.config }, context));
    assert(spec.kind === 'zooKeeper', 'a ZooKeeper server on this machine');
    return lift('zooKeeper', zooKeeperServer.init({ ...start, config: spec.config }, context));
  },
  stepProcess: (process, input, context) => {
    if (process.kind === 'kafka') return lift('kafka', kafkaServer.step(process.state, withoutCommand(input), context));
    assert(process.kind === 'zooKeeper', 'a ZooKeeper server on this machine');
    return lift('zooKeeper', zooKeeperServer.step(process.state, withoutCommand(input), context));
  },
};
