import type { FileContent } from '../../projection/disk/files-view.ts';
import type { BrokerView } from '../../projection/view.ts';
import { UsageError, type ToolOptions } from '../commands/tool-options.ts';
import { ToolError, type ToolStep, expectResult, listBrokerIds, requestEach, stackTrace } from '../commands/tool.ts';
import { runDumpLog } from '../dump-log/dump-log.ts';
import { parseDumpOptions } from '../dump-log/dump-options.ts';
import type { ExitStatus } from '../output.ts';
import { checkAdminConfigs, runRequests, waitForPropagation } from './admin-tools.ts';
import { machineOfPath, missingOnDisk } from './disk-paths.ts';
import { resolvePath } from './files.ts';
import { compileGlob } from './patterns.ts';
import { ShellError, type Process } from './process.ts';
import { resolveLogDirs } from '../../engine/broker/contract/log-dirs.ts';
import { METADATA_TOPIC } from '../../engine/log/file-names.ts';

/** Returns the files of a partition in one of a broker's log directories. */
function readPartition(
  { host }: Process,
  broker: Pick<BrokerView, 'host' | 'logDirs'>,
  dir: string,
  key: string,
): Promise<readonly FileContent[]> {
  const prefix = resolveLogDirs({ 'log.dirs': broker.logDirs.join(',') }).find(({ path }) => path === dir)?.prefix;
  return host.readFiles(broker.host, `${prefix ?? ''}${key}/`);
}

/** Implements kafka-log-dirs.sh (LogDirsCommand). */
export async function logDirs(options: ToolOptions, process: Process): Promise<ExitStatus> {
  options.require('describe');
  checkAdminConfigs(options, process);
  await waitForPropagation(process);
  try {
    await runRequests(process, printLogDirs(options, process));
    return 0;
  } catch (error) {
    if (!(error instanceof ToolError)) throw error;
    for (const line of stackTrace(error)) process.err(line);
    return 1;
  }
}

function* printLogDirs(options: ToolOptions, process: Process): ToolStep<void> {
  const listed = (name: string): readonly string[] => (options.one(name) ?? '').split(',').filter((one) => one !== '');
  const [ids, topics] = [listed('broker-list'), listed('topic-list')];
  const live = yield* listBrokerIds();
  const missing = ids.filter((id) => !live.map(String).includes(id));
  if (missing.length > 0)
    throw new UsageError(
      `ERROR: The given brokers do not exist from --broker-list: ${missing.join(',')}. Current existent brokers: ${live.join(',')}`,
    );
  process.out('Querying brokers for log directories information');
  const wanted = live.filter((id) => ids.length === 0 || ids.includes(String(id)));
  const responses = yield* requestEach(wanted, (broker) => ({ type: 'describeLogDirs', broker }));
  const brokers = responses.map(([broker, response]) => ({
    broker,
    logDirs: expectResult('logDirs', response).logDirs.map(({ path, error, replicas }) => ({
      partitions: replicas
        .filter(({ topic }) => topics.length === 0 || topics.includes(topic))
        .map((one) => ({
          partition: `${one.topic}-${one.partition}`,
          size: one.sizeBytes,
          offsetLag: 0,
          isFuture: false,
        })),
      error: error === null ? null : `org.apache.kafka.common.errors.${error}`,
      logDir: path,
    })),
  }));
  process.out(`Received log directory information from brokers ${wanted.join(',')}`);
  process.out(JSON.stringify({ brokers, version: 1 }));
}

/** Implements kafka-dump-log.sh on the simulated disks. */
export async function dumpLog({ args }: ToolOptions, process: Process): Promise<ExitStatus> {
  const options = parseDumpOptions(args);
  await waitForPropagation(process);
  const contents = new Map<string, Uint8Array>();
  const files: string[] = [];
  for (const path of options.files) {
    const [, folder = '', name = ''] = /^(.*\/)?([^/]*)$/.exec(path) ?? [];
    const found = await readFolder(process, folder);
    const names = found.map((file) => file.path.replace(/^.*\//, ''));
    for (const [i, { bytes }] of found.entries()) contents.set(`${folder}${names[i]}`, bytes);
    const pattern = compileGlob(name);
    const matches = names.filter((one) => pattern.test(one));
    if (matches.length === 0) throw new ShellError(`${path}: no such file. The folder has ${names.join(', ')}.`);
    files.push(...matches.map((one) => folder + one));
  }
  const read = (path: string): Uint8Array => {
    const bytes = contents.get(path);
    if (bytes === undefined) throw new ShellError(`${path}: no such file`);
    return bytes;
  };
  const source = { read, check: read, resolve: (path: string) => path };
  return runDumpLog({ ...options, files }, process, await process.host.loadCodecs(), source);
}

/**
 * Returns the files of the partition that a folder is named after. The machine is the one in a prefix such as `b2:`, or
 * the one that `docker exec` named, or else the partition's leader. The active controller leads the metadata log.
 */
async function readFolder(process: Process, folder: string): Promise<readonly FileContent[]> {
  const view = process.host.view();
  const [, prefix, key = ''] =
    /^(?:([\w.-]+):)?(?:.*\/)?([^/]+)\/$/.exec(`${resolvePath(process.state.folder, folder)}/`) ?? [];
  const named = machineOfPath(process, folder, prefix);
  const isMetadata = view.run.mode === 'kraft' && key === `${METADATA_TOPIC}-0`;
  const leader = isMetadata ? view.metadata.controller : view.partitions.find((row) => row.key === key)?.leader;
  // A machine that is only a controller has a single log dir.
  const controllers = isMetadata
    ? view.quorum.servers.map(({ host, serverId }) => ({ host, brokerId: serverId, logDirs: ['/metadata'] }))
    : [];
  const brokers = [...controllers, ...view.brokers]
    .filter(({ host }) => named === null || host === named)
    .toSorted((a, b) => Number(b.brokerId === leader) - Number(a.brokerId === leader));
  for (const broker of key === '' ? [] : brokers) {
    for (const dir of broker.logDirs) {
      const files = await readPartition(process, broker, dir, key);
      if (files.length > 0) return files;
    }
  }
  const hint = missingOnDisk(process, folder) ?? 'A path looks like b1:orders-0/00000000000000000000.log.';
  throw new ShellError(
    `${folder === '' ? '.' : folder}: no such partition folder on ${named ?? 'any broker'}. ${hint}`,
  );
}
