import { assert } from '../../kernel/assert.ts';
import { kafkaServer } from '../../process/kafka-server.ts';
import { lift, withoutCommand, type Programs } from '../process-kinds.ts';

/** The programs of a broker machine. */
export const BROKER_PROGRAMS: Programs = {
  initProcess: (spec, start, context) => {
    assert(spec.kind === 'kafka', 'a broker on this machine');
    return lift('kafka', kafkaServer.init({ ...start, config: spec.config }, context));
  },
  stepProcess: (process, input, context) => {
    assert(process.kind === 'kafka', 'a broker on this machine');
    return lift('kafka', kafkaServer.step(process.state, withoutCommand(input), context));
  },
};
