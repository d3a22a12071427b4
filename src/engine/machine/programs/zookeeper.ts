import { assert } from '../../kernel/assert.ts';
import { zooKeeperServer } from '../../control-plane/zookeeper/ensemble/server.ts';
import { lift, withoutCommand, type Programs } from '../process-kinds.ts';

/** The programs of a ZooKeeper machine. */
export const ZOOKEEPER_PROGRAMS: Programs = {
  initProcess: (spec, start, context) => {
    assert(spec.kind === 'zooKeeper', 'a ZooKeeper server on this machine');
    return lift('zooKeeper', zooKeeperServer.init({ ...start, config: spec.config }, context));
  },
  stepProcess: (process, input, context) => {
    assert(process.kind === 'zooKeeper', 'a ZooKeeper server on this machine');
    return lift('zooKeeper', zooKeeperServer.step(process.state, withoutCommand(input), context));
  },
};
