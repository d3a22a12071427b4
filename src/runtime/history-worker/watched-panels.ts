import type { World } from '../../engine/world/world-state.ts';
import type { ClientsWatch } from '../../projection/clients/panel-view.ts';
import { projectClients, type ClientsSnapshot } from '../../projection/clients/project-clients.ts';
import type { ControllersWatch } from '../../projection/controller/controller-view.ts';
import { projectControllers, type ControllersSnapshot } from '../../projection/controller/project-controllers.ts';
import { filesSignature, projectFiles, readFilesOf, type FilesWatch } from '../../projection/disk/files-view.ts';
import { rulesOf, withCloseUp } from '../../projection/story/close-ups/with-close-up.ts';
import { metricsSince } from '../../projection/metrics/metrics-since.ts';
import { projectZnodes, type ZnodesSnapshot } from '../../projection/znodes/project-znodes.ts';
import { flowPanel } from './flow-panel.ts';
import type { FromViewPort } from '../api/messages.ts';
import type { MetadataLogWatch, MetadataLogView } from '../../projection/metadata-log/metadata-log-view.ts';
import { projectMetadataLog } from '../../projection/metadata-log/project-metadata-log.ts';
import type { Recorded } from '../history/recorded-run.ts';
import type { BranchView } from '../history/branch-view.ts';
import { explain } from '../../projection/why/explain.ts';
import type { PanelMessage } from './panel-messages.ts';

/** Sends updates to the open panels when their content changes. Closed panels cost nothing. */
export interface WatchedPanels {
  /** Handles a panel's message. */
  readonly take: (message: PanelMessage, world: World | null) => void;
  readonly show: (world: World) => void;
  /** Resets the state last sent to the panels, for use when the run changes. */
  readonly forget: () => void;
  /** Resends the metric series in full, because a seek may remove samples. */
  readonly resetSamples: () => void;
  readonly withCloseUp: typeof withCloseUp;
  readonly rulesOf: typeof rulesOf;
}

export function watchedPanels(post: (message: FromViewPort) => void, branch: () => BranchView): WatchedPanels {
  const flow = flowPanel(post, branch);
  const recorded = (): Recorded => branch().written();
  let files: { readonly watch: FilesWatch; readonly shown: string | null } | null = null;
  let znodes: { readonly host: string; readonly image: ZnodesSnapshot | null } | null = null;
  let controllers: { readonly watch: ControllersWatch; readonly image: ControllersSnapshot | null } | null = null;
  let metadataLog: { readonly watch: MetadataLogWatch; readonly view?: MetadataLogView | null } | null = null;
  let clients: { readonly watch: ClientsWatch; readonly image: ClientsSnapshot | null } | null = null;
  let metrics: { readonly series: readonly string[]; readonly known: number } | null = null;

  const showFiles = (world: World): void => {
    if (files === null) return;
    const view = projectFiles(world, files.watch);
    const shown = filesSignature(view);
    if (shown === files.shown) return;
    files = { ...files, shown };
    post({ type: 'files', view });
  };
  const showZnodes = (world: World): void => {
    if (znodes === null) return;
    const projected = projectZnodes(world, znodes.host, znodes.image);
    if (projected === null) return;
    znodes = { host: znodes.host, image: projected.image };
    if (projected.delta !== null) post({ type: 'znodes', delta: projected.delta });
  };
  const showControllers = (world: World): void => {
    if (controllers === null) return;
    const image = projectControllers(world, controllers.watch.focus, controllers.image);
    if (image.view !== controllers.image?.view) post({ type: 'controllers', view: image.view });
    controllers = { ...controllers, image };
  };
  const showMetadataLog = (world: World): void => {
    if (metadataLog === null) return;
    const view = projectMetadataLog(world, metadataLog.watch);
    if (view !== metadataLog.view) post({ type: 'metadataLog', view });
    metadataLog = { ...metadataLog, view };
  };
  const showClients = (world: World): void => {
    if (clients === null) return;
    const image = projectClients(world, recorded(), clients.watch, clients.image);
    if (image.view !== clients.image?.view) post({ type: 'clients', view: image.view });
    clients = { ...clients, image };
  };
  const showMetrics = (): void => {
    const delta =
      metrics === null
        ? null
        : metricsSince(recorded().metrics.soFar(), metrics.series, metrics.known, recorded().untilUs);
    if (metrics === null || delta === null) return;
    metrics = { ...metrics, known: delta.from + delta.timesUs.length };
    post({ type: 'metrics', delta });
  };
  const resetSamples = (): void => {
    if (metrics !== null) metrics = { ...metrics, known: 0 };
  };
  return {
    take: (message, world) => {
      switch (message.type) {
        case 'watchFiles':
          files = message.watch === null ? null : { watch: message.watch, shown: null };
          return world === null ? undefined : showFiles(world);
        case 'watchZnodes':
          znodes = message.host === null ? null : { host: message.host, image: null };
          return world === null ? undefined : showZnodes(world);
        case 'watchControllers':
          controllers = message.watch === null ? null : { watch: message.watch, image: null };
          return world === null ? undefined : showControllers(world);
        case 'watchMetadataLog':
          metadataLog = message.watch === null ? null : { watch: message.watch };
          return world === null ? undefined : showMetadataLog(world);
        case 'watchClients':
          clients = message.watch === null ? null : { watch: message.watch, image: null };
          return world === null ? undefined : showClients(world);
        case 'watchMetrics':
          metrics = message.series === null ? null : { series: message.series, known: 0 };
          return world === null ? undefined : showMetrics();
        case 'watchFlow':
        case 'openMessage':
          return flow.take(message, world);
        case 'askWhy':
          return post({
            type: 'whyAnswered',
            request: message.request,
            answer: world === null ? null : explain(branch().explanationContext(), message.question),
          });
        case 'readFiles': {
          const contents = world === null ? [] : readFilesOf(world, message.host, message.prefix);
          return post({ type: 'fileContents', request: message.request, contents });
        }
      }
    },
    show: (world) => {
      showFiles(world);
      showZnodes(world);
      showControllers(world);
      showMetadataLog(world);
      showClients(world);
      showMetrics();
      flow.show(world);
    },
    forget: () => {
      flow.forget();
      if (files !== null) files = { ...files, shown: null };
      if (znodes !== null) znodes = { ...znodes, image: null };
      if (controllers !== null) controllers = { ...controllers, image: null };
      if (metadataLog !== null) metadataLog = { watch: metadataLog.watch };
      if (clients !== null) clients = { ...clients, image: null };
      resetSamples();
    },
    resetSamples,
    withCloseUp,
    rulesOf,
  };
}
