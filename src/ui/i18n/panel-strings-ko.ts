import { clusterKo } from './cluster-ko.ts';
import { diskKo } from './disk-ko.ts';
import { diskReportsKo } from './disk-reports-ko.ts';
import { producerKo } from './producer-ko.ts';
import { producerReportsKo } from './producer-reports-ko.ts';
import { controllersKo } from './controllers-ko.ts';
import { controllersReportsKo } from './controllers-reports-ko.ts';
import { clientsKo } from './clients-ko.ts';
import { loadKo } from './load-ko.ts';
import { loadChartsKo } from './charts-under-load-ko.ts';
import { machinesMenuKo } from './machines-menu-ko.ts';
import { quotaKo } from './quota-ko.ts';
import { codeKo } from './code-ko.ts';
import { codecComparisonKo } from './codec-comparison-ko.ts';
import { configsKo } from './configs-ko.ts';
import { controllerKo } from './controller-ko.ts';
import { courseKo } from './course-ko.ts';
import { fieldsKo } from './fields-ko.ts';
import { metricsKo } from './metrics-ko.ts';
import { znodesKo } from './znodes-ko.ts';
import type { PanelStrings } from './panel-strings-en.ts';
import { metadataKo } from './metadata-ko.ts';
import { learnersKo } from './learners-ko.ts';
import { teachingKo } from './teaching-ko.ts';
import { scriptKo } from './script-ko.ts';
import { allowedLossKo, invariantsKo, oldBugLossKo } from './invariants-ko.ts';
import { breakItKo } from './break-it-ko.ts';
import { configMeaningsKo } from './config-meanings-ko.ts';
import { gifKo } from './gif-ko.ts';
import { glossaryKo } from './glossary-ko.ts';
import { shareGroupsKo } from './share-groups-ko.ts';
import { listingKo } from './listing-ko.ts';
import { overviewKo } from './overview-ko.ts';
import { stageMenuKo } from './stage-menu-ko.ts';
import { logsKo } from './logs-ko.ts';
import { debriefKo, onCallKo } from './on-call-ko.ts';
import { repairVerdictKo } from './repair-verdict-ko.ts';
import { networkKo } from './network-ko.ts';
import { plainLogKo } from './plain-log-ko.ts';
import { lessonEndKo } from './lesson-end-ko.ts';

/** The Korean translation of the English strings of the same name. */
export const panelStringsKo: PanelStrings = {
  breakIt: breakItKo,
  configMeanings: configMeaningsKo,
  definitions: glossaryKo,
  invariants: { claims: invariantsKo, allowedLoss: allowedLossKo, oldBugLoss: oldBugLossKo },
  shareGroups: shareGroupsKo,
  cluster: clusterKo,
  disk: diskKo,
  diskReports: diskReportsKo,
  producer: producerKo,
  producerReports: producerReportsKo,
  controllers: controllersKo,
  controllersReports: controllersReportsKo,
  clients: clientsKo,
  stageMenu: stageMenuKo,
  inspector: overviewKo,
  load: loadKo,
  loadCharts: loadChartsKo,
  machinesMenu: machinesMenuKo,
  quota: quotaKo,
  code: codeKo,
  codecComparison: codecComparisonKo,
  configs: configsKo,
  controller: controllerKo,
  course: courseKo,
  fields: fieldsKo,
  gif: gifKo,
  metadata: metadataKo,
  metrics: metricsKo,
  teaching: teachingKo,
  learners: learnersKo,
  script: scriptKo,
  znodes: znodesKo,
  logs: logsKo,
  plainLog: plainLogKo,
  lessonEnd: lessonEndKo,
  network: networkKo,
  onCall: onCallKo,
  debrief: debriefKo,
  repairVerdict: repairVerdictKo,
  listing: listingKo,
};
