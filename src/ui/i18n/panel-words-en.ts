import { clientsEn } from './clients-en.ts';
import { configsEn } from './configs-en.ts';
import { controllerEn } from './controller-en.ts';
import { fieldsEn } from './fields-en.ts';
import { metricsEn } from './metrics-en.ts';
import { znodesEn } from './znodes-en.ts';
import type { Dictionary, Widened } from './en.ts';

/** The words that only panels need whose scripts come after the first picture, in English. */
export const panelWordsEn = {
  clients: clientsEn,
  configs: configsEn,
  controller: controllerEn,
  fields: fieldsEn,
  metrics: metricsEn,
  znodes: znodesEn,
};

export type PanelWords = Widened<typeof panelWordsEn>;

/** All that such a panel can say. */
export type PanelDictionary = Dictionary & PanelWords;
