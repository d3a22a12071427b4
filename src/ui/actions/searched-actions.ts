import { SPEEDS } from '../../runtime/api/session.ts';
import type { Dictionary } from '../i18n/en.ts';
import { addBroker } from '../menus/additions.ts';
import { offersComparison, openComparison } from '../menus/open-comparison.ts';
import { opens, ownsRun, type PageAction } from './page-action.ts';
import { CLUSTER_ACTIONS, GENERAL_ACTIONS, STAGE_ACTIONS, TIME_ACTIONS } from './page-actions.ts';

type Section = keyof Pick<Dictionary['palette'], 'time' | 'cluster' | 'stage' | 'page'>;

/** Every page action by the heading under which the action search lists it, including those that only the search offers. */
export const SEARCHED_ACTIONS: Readonly<Record<Section, Readonly<Record<string, PageAction>>>> = {
  time: TIME_ACTIONS,
  cluster: {
    addBroker: {
      icon: 'plus',
      label: ({ header }) => header.addBroker,
      does: 'admin',
      press: (playground) => addBroker(playground),
    },
    ...CLUSTER_ACTIONS,
    quorum: {
      icon: 'search',
      label: ({ why }) => why.quorum,
      press: (playground) => playground.requestExplanation({ kind: 'quorum' }),
    },
  },
  stage: STAGE_ACTIONS,
  page: {
    ...GENERAL_ACTIONS,
    compareCodecs: {
      icon: 'layers',
      label: ({ codecs }) => codecs.title,
      isAvailable: offersComparison,
      press: ({ store }) => openComparison(store),
    },
    writeLesson: {
      icon: 'pencil',
      label: ({ lessons }) => lessons.write,
      isAvailable: ownsRun,
      press: opens('writeLesson'),
    },
  },
};

export const SPEED_ACTIONS: Readonly<Record<string, PageAction>> = Object.fromEntries(
  SPEEDS.map((speed): [string, PageAction] => [
    `speed${speed}`,
    {
      icon: 'clock',
      label: ({ palette }) => palette.speed(String(speed)),
      isAvailable: ownsRun,
      press: ({ session }) => session.setSpeed(speed),
    },
  ]),
);
