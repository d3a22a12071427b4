import { type Programs, withoutCommand, type ProcessStep } from '../process-kinds.ts';
import { assert } from '../../kernel/assert.ts';
import { kraftServer } from '../../process/kraft/kraft-server.ts';
import type { Step } from '../../kernel/machine-contract.ts';
import type { KRaftServerState, KRaftServerEffect } from '../../process/kraft/kraft-state.ts';

/** The programs of a machine in KRaft mode. */
export const KRAFT_PROGRAMS: Programs = {
  initProcess: (spec, start, context) => {
    assert(spec.kind === 'kraft', 'a KRaft server on this machine');
    return liftKRaft(kraftServer.init({ ...start, config: spec.config }, context));
  },
  stepProcess: (process, input, context) => {
    assert(process.kind === 'kraft', 'a KRaft server on this machine');
    return liftKRaft(kraftServer.step(process.state, withoutCommand(input), context));
  },
};

function liftKRaft({ state, effects }: Step<KRaftServerState | null, KRaftServerEffect>): ProcessStep {
  return { state: state === null ? null : { kind: 'kraft', state }, effects };
}
