import { clusterEn } from './cluster-en.ts';
import { diskEn } from './disk-en.ts';
import { diskReportsEn } from './disk-reports-en.ts';
import { producerEn } from './producer-en.ts';
import { producerReportsEn } from './producer-reports-en.ts';
import { controllersEn } from './controllers-en.ts';
import { controllersReportsEn } from './controllers-reports-en.ts';
import { clientsEn } from './clients-en.ts';
import { loadEn } from './load-en.ts';
import { loadChartsEn } from './charts-under-load-en.ts';
import { machinesMenuEn } from './machines-menu-en.ts';
import { quotaEn } from './quota-en.ts';
import { codeEn } from './code-en.ts';
import { codecComparisonEn } from './codec-comparison-en.ts';
import { configsEn } from './configs-en.ts';
import { controllerEn } from './controller-en.ts';
import { courseEn } from './course-en.ts';
import { fieldsEn } from './fields-en.ts';
import { metricsEn } from './metrics-en.ts';
import { znodesEn } from './znodes-en.ts';
import type { Dictionary, Widened } from './en.ts';
import { metadataEn } from './metadata-en.ts';
import { learnersEn } from './learners-en.ts';
import { teachingEn } from './teaching-en.ts';
import { scriptEn } from './script-en.ts';
import { allowedLossEn, invariantsEn, oldBugLossEn } from './invariants-en.ts';
import { breakItEn } from './break-it-en.ts';
import { configMeaningsEn } from './config-meanings-en.ts';
import { gifEn } from './gif-en.ts';
import { glossaryEn } from './glossary-en.ts';
import { shareGroupsEn } from './share-groups-en.ts';
import { listingEn } from './listing-en.ts';
import { overviewEn } from './overview-en.ts';
import { stageMenuEn } from './stage-menu-en.ts';
import { logsEn } from './logs-en.ts';
import { debriefEn, onCallEn } from './on-call-en.ts';
import { repairVerdictEn } from './repair-verdict-en.ts';
import { networkEn } from './network-en.ts';
import { plainLogEn } from './plain-log-en.ts';
import { lessonEndEn } from './lesson-end-en.ts';

/** The English strings that only lazily loaded panels use. */
export const panelStringsEn = {
  breakIt: breakItEn,
  configMeanings: configMeaningsEn,
  definitions: glossaryEn,
  invariants: { claims: invariantsEn, allowedLoss: allowedLossEn, oldBugLoss: oldBugLossEn },
  shareGroups: shareGroupsEn,
  cluster: clusterEn,
  disk: diskEn,
  diskReports: diskReportsEn,
  producer: producerEn,
  producerReports: producerReportsEn,
  controllers: controllersEn,
  controllersReports: controllersReportsEn,
  clients: clientsEn,
  stageMenu: stageMenuEn,
  inspector: overviewEn,
  load: loadEn,
  loadCharts: loadChartsEn,
  machinesMenu: machinesMenuEn,
  quota: quotaEn,
  code: codeEn,
  codecComparison: codecComparisonEn,
  configs: configsEn,
  controller: controllerEn,
  course: courseEn,
  fields: fieldsEn,
  gif: gifEn,
  metadata: metadataEn,
  metrics: metricsEn,
  teaching: teachingEn,
  learners: learnersEn,
  script: scriptEn,
  znodes: znodesEn,
  logs: logsEn,
  plainLog: plainLogEn,
  lessonEnd: lessonEndEn,
  network: networkEn,
  onCall: onCallEn,
  debrief: debriefEn,
  repairVerdict: repairVerdictEn,
  listing: listingEn,
};

export type PanelStrings = Widened<typeof panelStringsEn>;

/** All strings available to a lazily loaded panel. */
export type PanelDictionary = Dictionary & PanelStrings;
