import { unreachable } from '../../kernel/assert.ts';
import { msToUs } from '../../kernel/units.ts';
import { isValidOrder } from '../../protocol/database-messages.ts';
import { isDue, setVariables, wakeAfter, type Calls } from './application-state.ts';
import { WAIT_MS, type ThreadEffect } from './statements.ts';

/** The statements that need nothing but the application's own thread. */
export const THREAD_CALLS: Calls<ThreadEffect> = {
  start(work, { call }) {
    const { variables, isRepeating, config } = work.state;
    switch (call) {
      case 'nothing':
      case 'forever':
        return 'next';
      case 'continue':
      case 'break':
        return call;
      case 'continueIfEmpty':
        return variables.records.length === 0 ? 'continue' : 'next';
      case 'forRecords': {
        const recordIndex = isRepeating ? variables.recordIndex + 1 : 0;
        setVariables(work, { recordIndex });
        return recordIndex < variables.records.length ? 'next' : 'skipBlock';
      }
      case 'readOrder':
        setVariables(work, { order: variables.records[variables.recordIndex]?.value ?? '' });
        return 'next';
      case 'validate':
        return isValidOrder(variables.order)
          ? 'next'
          : { error: 'InvalidOrderException', message: `Invalid order: ${variables.order}` };
      case 'work':
      case 'sleep':
        wakeAfter(work, msToUs(call === 'work' ? config.spec.workMs : WAIT_MS));
        return 'blocked';
      default:
        return unreachable(call);
    }
  },

  resume: (work) => (isDue(work) ? 'next' : 'blocked'),
};
