import { kafkaServer } from '../../process/kafka-server.ts';
import { lift, withoutCommand, type Programs } from '../process-kinds.ts';
import { KRAFT_PROGRAMS } from './controller.ts';

/** The programs of a broker machine in either mode. */
export const BROKER_PROGRAMS: Programs = {
  initProcess: (spec, start, context) => {
    if (spec.kind !== 'kafka') return KRAFT_PROGRAMS.initProcess(spec, start, context);
    return lift('kafka', kafkaServer.init({ ...start, config: spec.config }, context));
  },
  stepProcess: (process, input, context) => {
    if (process.kind !== 'kafka') return KRAFT_PROGRAMS.stepProcess(process, input, context);
    return lift('kafka', kafkaServer.step(process.state, withoutCommand(input), context));
  },
};
